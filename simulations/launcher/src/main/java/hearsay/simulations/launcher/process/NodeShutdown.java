package hearsay.simulations.launcher.process;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

/// Stops nodes without losing their data. It waits for their final snapshots however long these
/// take, and never kills a node: one that cannot save keeps running.
///
/// Each node gets a single SHUTDOWN. No write can come between its snapshot and its exit, and it
/// finishes by itself if the launcher is killed. All nodes get it at once, and a node that saves
/// neither votes nor stands for election, so the shutdown causes no failover.
public final class NodeShutdown {

    /// The condition under which a node writes a final snapshot.
    public enum Saving {
        /// Also without save points. Masters do not wait for replicas, which stop too.
        ALWAYS("SHUTDOWN", "SAVE", "NOW"),
        /// Only with save points. A master first lets its replicas catch up, as after SIGTERM.
        AS_CONFIGURED("SHUTDOWN");

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
        private final List<String> command;

        Saving(String... command) {
            this.command = List.of(command);
        }
    }

    /// The outcome of asking one node to stop.
    private sealed interface Outcome {}

    /// @param hasAnswered false if the node was already exiting, or has never served
    private record Stopped(boolean hasAnswered) implements Outcome {}

    /// The node does not offer SHUTDOWN to the launcher.
    private record NeedsSignal() implements Outcome {}

    private record Refused(String reason) implements Outcome {}

    /// The time for a process that has just been started to open its port.
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(60);

    /// The time for a process to exit, or to begin its shutdown after SIGTERM.
    private static final Duration REACTION_TIME = Duration.ofSeconds(5);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(20);
    private static final Duration BUSY_DISK_INTERVAL = Duration.ofMillis(250);

    private final Path directory;
    private final StateFile state;
    private final Saving saving;
    private final PrintWriter out;

    public NodeShutdown(Path directory, StateFile state, Saving saving, PrintWriter out) {
        this.directory = directory;
        this.state = state;
        this.saving = saving;
        this.out = out;
    }

    /// Stops the Sentinels and then the other nodes, and waits until their processes have exited.
    ///
    /// @param members all nodes of each process that is to stop
    /// @throws CommandFailedException if a node keeps running, or was killed before it had saved
    public void stop(List<LaunchedMember> members) throws IOException, InterruptedException {
        new NodeTerminator(directory, out)
                .stop(members.stream().filter(member -> member.kind().isSentinel()).toList());
        List<LaunchedMember> nodes =
                members.stream().filter(member -> member.process().isPresent()).toList();
        List<Callable<List<String>>> tasks = new ArrayList<>();
        for (LaunchedMember first : LaunchedMember.onePerProcess(nodes))
            tasks.add(() -> stopProcess(nodes.stream().filter(first::sharesProcessWith).toList()));
        List<String> problems;
        try (var _ = new WaitProgress(out, () -> describeWait(nodes))) {
            problems =
                    ParallelTasks.run(tasks.size(), tasks).stream().flatMap(List::stream).toList();
        }
        if (!problems.isEmpty()) throw new CommandFailedException(String.join("\n", problems));
    }

    private String describeWait(List<LaunchedMember> nodes) {
        List<LaunchedMember> running =
                nodes.stream().filter(node -> node.process().isPresent()).toList();
        long bytes = running.stream().mapToLong(node -> node.data(directory).pendingBytes()).sum();
        return "Waiting for %s to save and exit: %s written"
                .formatted(
                        running.stream()
                                .map(node -> Integer.toString(node.port()))
                                .collect(Collectors.joining(", ")),
                        ByteSizes.format(bytes));
    }

    /// Returns a sentence for each node that has not stopped in order.
    private List<String> stopProcess(List<LaunchedMember> nodes)
            throws IOException, InterruptedException {
        LaunchedMember first = nodes.getFirst();
        first.process().filter(Signal::isStopped).ifPresent(Signal.CONT::to);
        List<Callable<Outcome>> requests = new ArrayList<>();
        for (LaunchedMember node : nodes) requests.add(() -> request(node));
        List<Outcome> outcomes = ParallelTasks.run(nodes.size(), requests);

        List<String> problems = new ArrayList<>();
        for (int i = 0; i < nodes.size(); i++)
            if (outcomes.get(i) instanceof Refused(String reason))
                problems.add(stillRunning(nodes.get(i), reason));
        if (!problems.isEmpty()) return problems;

        int signalled = outcomes.indexOf(new NeedsSignal());
        if (signalled >= 0) first.process().ifPresent(Signal.TERM::to);
        while (!NodeTerminator.awaitExit(List.of(first), REACTION_TIME).isEmpty())
            if (signalled >= 0 && isServing(nodes.get(signalled)))
                return List.of(
                        stillRunning(nodes.get(signalled), saveFailure(nodes.get(signalled))));

        for (int i = 0; i < nodes.size(); i++)
            if (!outcomes.get(i).equals(new Stopped(false))
                    && nodes.get(i).data(directory).hasCrashed())
                problems.add(
                        "Node %s was killed or has crashed while it was saving."
                                .formatted(nodes.get(i).port()));
        return problems;
    }

    private static String stillRunning(LaunchedMember node, String reason) {
        return "Node %s keeps running with its data, because %s".formatted(node.port(), reason);
    }

    /// Repeats the request while the node is starting, or writes a file that it must complete.
    private Outcome request(LaunchedMember node) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + CONNECT_TIMEOUT.toNanos();
        boolean hasAnswered = false;
        while (node.process().isPresent()) {
            boolean isConnected = false;
            // Without a timeout, because a node that saves or is stalled answers nothing.
            try (RespConnection connection = node.connect(directory, 0)) {
                Map<String, String> info = connection.callForFields("INFO");
                isConnected = true;
                hasAnswered = true;
                recordRole(node, info);
                recordAofSetting(node, connection);
                Optional<Outcome> outcome = shutDown(node, connection, info);
                if (outcome.isPresent()) return outcome.get();
                Thread.sleep(BUSY_DISK_INTERVAL);
            } catch (ErrorReplyException e) {
                return onRejection(String.valueOf(e.getMessage()));
            } catch (IOException e) {
                // A successful SHUTDOWN closes the connection, and then the port.
                if (hasAnswered && !isConnected) break;
                boolean isOverdue = System.nanoTime() - deadlineNanos > 0;
                if (!isConnected && isOverdue && !mayBeExiting(node))
                    return new Refused("it cannot be reached (%s).".formatted(e.getMessage()));
                Thread.sleep(RETRY_INTERVAL);
            }
        }
        return new Stopped(hasAnswered);
    }

    /// Returns whether the node's process waits only for the snapshots of its other nodes, or is
    /// about to exit.
    private boolean mayBeExiting(LaunchedMember node) throws InterruptedException {
        return state.members().stream()
                        .filter(other -> other.sharesProcessWith(node) && !other.equals(node))
                        .anyMatch(NodeTerminator::isListening)
                || NodeTerminator.awaitExit(List.of(node), REACTION_TIME).isEmpty();
    }

    /// @return empty to try again
    /// @throws IOException if the node has closed the connection, as it does when it exits
    private Optional<Outcome> shutDown(
            LaunchedMember node, RespConnection connection, Map<String, String> info)
            throws IOException {
        try {
            connection.call(saving.command.toArray(String[]::new));
            return Optional.empty();
        } catch (ErrorReplyException e) {
            String error = String.valueOf(e.getMessage());
            if (error.matches("(?s)(ERR unknown command|ERR syntax|NOPERM).*"))
                return saveForSignal(node, connection);
            if (!error.startsWith("ERR Errors trying")) throw e;
            // A node refuses to exit until it has written its first AOF.
            if (isRewritingAof(info) || isRewritingAof(connection.callForFields("INFO")))
                return Optional.empty();
            return Optional.of(new Refused(saveFailure(node)));
        }
    }

    private static boolean isRewritingAof(Map<String, String> info) {
        return "1".equals(info.get("aof_rewrite_in_progress"));
    }

    /// SIGTERM saves only with save points.
    private Optional<Outcome> saveForSignal(LaunchedMember node, RespConnection connection)
            throws IOException {
        try {
            if (saving == Saving.ALWAYS) connection.call("SAVE");
            return Optional.of(new NeedsSignal());
        } catch (ErrorReplyException e) {
            String error = String.valueOf(e.getMessage());
            if (error.matches("(?s)(LOADING|ERR Background save already).*"))
                return Optional.empty();
            if (!error.matches("(?s)(ERR unknown command|NOPERM).*"))
                return Optional.of(new Refused(saveFailure(node)));
            return Optional.of(
                    node.data(directory).isPersistent()
                            ? new NeedsSignal()
                            : new Refused(
                                    "it has no save points, and allows neither SHUTDOWN nor SAVE."));
        }
    }

    private Outcome onRejection(String error) {
        if (!error.matches("(?s)(NOAUTH|WRONGPASS|NOPERM).*"))
            return new Refused("it replied: " + error);
        return saving == Saving.AS_CONFIGURED
                ? new NeedsSignal()
                : new Refused("it refuses the login. Give a valid one with --user and --pass.");
    }

    private String saveFailure(LaunchedMember node) {
        return "it cannot save. Its log, %s, has the cause.".formatted(filesOf(node).log());
    }

    /// Returns whether a node answers and is not shutting down.
    private boolean isServing(LaunchedMember node) {
        try (RespConnection connection = node.connect(directory, 0)) {
            return !connection.callForFields("INFO").containsKey("shutdown_in_milliseconds");
        } catch (ErrorReplyException _) {
            // Without a login, only the log shows that the node has given up.
            return filesOf(node).logTail(0).lines().toList().reversed().stream()
                    .takeWhile(line -> !line.contains("Received SIGTERM"))
                    .anyMatch(line -> line.contains("Errors trying to shut down"));
        } catch (IOException _) {
            return false;
        }
    }

    /// Writes the node's master into its redis.conf, because REPLICAOF does not outlast a restart.
    /// A cluster has the roles in nodes.conf, and a managed primary assigns them itself.
    private synchronized void recordRole(LaunchedMember node, Map<String, String> info) {
        if (state.isClusterMode() || PrimaryProcess.of(directory).isPresent()) return;
        String masterPort = info.getOrDefault("master_port", "");
        if (masterPort.isEmpty()) {
            record(node, "replicaof", List.of());
            return;
        }
        record(node, "replicaof", List.of(info.getOrDefault("master_host", ""), masterPort));
        // A master that has crashed may still name this node, from before they changed roles.
        for (LaunchedMember master : state.members())
            if (masterPort.equals(Integer.toString(master.port()))
                    && filesOf(master)
                            .readDirective(master.kind(), "replicaof")
                            .contains(Integer.toString(node.port())))
                record(master, "replicaof", List.of());
    }

    /// After `CONFIG SET appendonly no`, the next start would prefer the outdated AOF to the final
    /// snapshot.
    private void recordAofSetting(LaunchedMember node, RespConnection connection)
            throws IOException {
        if (!node.data(directory).loadsAof()) return;
        try {
            if (connection.callForList("CONFIG", "GET", "appendonly").contains("no"))
                record(node, "appendonly", List.of("no"));
        } catch (ErrorReplyException _) {
            // CONFIG is disabled, so the setting has not changed.
        }
    }

    private void record(LaunchedMember node, String directive, List<String> arguments) {
        ProcessDirectory files = filesOf(node);
        try {
            if (!files.readDirective(node.kind(), directive).equals(arguments))
                files.set(node.kind(), directive, arguments);
        } catch (IOException e) {
            throw CommandFailedException.cannotWrite(files.configFile(), e);
        }
    }

    private ProcessDirectory filesOf(LaunchedMember node) {
        return new ProcessDirectory(node.directory(directory));
    }
}
