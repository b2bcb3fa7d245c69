package hearsay.simulations.testkit.embedded;

import hearsay.client.connection.Reply;
import hearsay.node.fault.CommandLog;
import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.testkit.embedded.GroupEventLog.Line;
import hearsay.simulations.testkit.group.CommandLines;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The latest commands of a group's clients, and of the test's own `call`s, as lines for the event
/// log. Thread-safe.
final class RecentCommands {

    private static final int KEPT_COMMANDS = 1_000;
    private static final int KEPT_CALLS = 100;

    /// Clients poll the topology, as Lettuce does on each node, so a report has few such commands.
    private static final int REPORTED_ROUTINE_COMMANDS = 10;

    private final CommandLog log;
    private final GroupClock clock;
    private final Deque<AtomicReference<Line>> calls = new ArrayDeque<>();

    RecentCommands(CommandLog log, GroupClock clock) {
        this.log = log;
        this.clock = clock;
    }

    /// Forgets all commands, and records further ones.
    void restart() {
        log.keepRecent(KEPT_COMMANDS);
        synchronized (calls) {
            calls.clear();
        }
    }

    /// Stops recording the commands of clients, so that nodes need not inspect them.
    void ignoreClients() {
        log.keepRecent(0);
    }

    Reply recordCall(int port, List<String> args, Supplier<Reply> send) {
        clock.passCommands();
        long nanos = clock.nanos();
        String source = Integer.toString(port);
        var line =
                new AtomicReference<>(new Line(0, nanos, source, CommandLines.ofCall(args, null)));
        synchronized (calls) {
            if (calls.size() == KEPT_CALLS) calls.removeFirst();
            calls.add(line);
        }
        Reply reply = send.get();
        line.set(new Line(0, nanos, source, CommandLines.ofCall(args, reply)));
        return reply;
    }

    /// Returns the commands within an interval, whose start is exclusive.
    List<Line> between(long fromNanos, long toNanos) {
        LongPredicate isInside = nanos -> nanos > fromNanos && nanos <= toNanos;
        return Stream.concat(
                        log.recent().stream()
                                .filter(command -> isInside.test(nanosOf(command)))
                                .map(RecentCommands::lineOf),
                        calls().filter(line -> isInside.test(line.nanos())))
                .toList();
    }

    /// Returns all commands, except for the older routine ones.
    List<Line> forReport() {
        var lines = new ArrayList<Line>();
        int routineCount = 0;
        for (var command : log.recent().reversed())
            if (!CommandLines.isRoutine(command) || ++routineCount <= REPORTED_ROUTINE_COMMANDS)
                lines.add(lineOf(command));
        return Stream.concat(lines.reversed().stream(), calls()).toList();
    }

    private Stream<Line> calls() {
        synchronized (calls) {
            return calls.stream().map(line -> Objects.requireNonNull(line.get())).toList().stream();
        }
    }

    private static long nanosOf(LoggedCommand command) {
        return GroupClock.nanosOfCommand(command.timeMillis());
    }

    private static Line lineOf(LoggedCommand command) {
        return new Line(
                0, nanosOf(command), Integer.toString(command.node()), CommandLines.of(command));
    }
}
