package hearsay.simulations.clients.judge;

import hearsay.node.fault.LoggedCommand;
import hearsay.node.fault.LoggedCommand.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Replays a command log, to find the state of its connection in which each command arrived.
public final class ConnectionStates {

    /// @param openedAt the time of the connection's first command
    record State(long openedAt, String database, boolean isInTransaction, boolean isWatching) {

        State after(LoggedCommand entry) {
            boolean isExecuted =
                    entry.outcome() == Outcome.EXECUTED && !entry.reply().startsWith("ERR");
            return switch (entry.command()) {
                case "select" ->
                        isExecuted
                                ? new State(
                                        openedAt,
                                        entry.args().getLast(),
                                        isInTransaction,
                                        isWatching)
                                : this;
                case "multi" ->
                        new State(openedAt, database, isInTransaction || isExecuted, isWatching);
                case "watch" ->
                        new State(openedAt, database, isInTransaction, isWatching || isExecuted);
                case "unwatch" -> new State(openedAt, database, isInTransaction, false);
                case "exec", "discard" -> new State(openedAt, database, false, false);
                case "reset" -> new State(openedAt, "0", false, false);
                default -> this;
            };
        }
    }

    private final Map<Long, State> statesBySequence = new HashMap<>();
    private final List<LoggedCommand> firstCommands = new ArrayList<>();

    public ConnectionStates(List<LoggedCommand> log) {
        var current = new HashMap<String, State>();
        for (LoggedCommand entry : log) {
            String connection = connectionOf(entry);
            State state = current.get(connection);
            if (state == null) {
                state = new State(entry.timeMillis(), "0", false, false);
                firstCommands.add(entry);
            }
            statesBySequence.put(entry.sequence(), state);
            current.put(connection, state.after(entry));
        }
    }

    /// Returns a name that is unique in the log. A node's own numbers start again when it restarts.
    public static String connectionOf(LoggedCommand entry) {
        return entry.node() + "/" + entry.connection() + "/" + entry.address();
    }

    /// Returns the first command of each connection.
    public List<LoggedCommand> firstCommands() {
        return firstCommands;
    }

    State before(LoggedCommand entry) {
        return Objects.requireNonNull(statesBySequence.get(entry.sequence()));
    }
}
