package hearsay.simulations.launcher.process;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.launcher.program.RespConnection.ErrorReplyException;
import java.io.EOFException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Stops nodes whose data is not needed, escalating from SHUTDOWN NOSAVE to SIGTERM to SIGKILL.
/// [NodeShutdown] stops those whose data is.
public final class NodeTerminator {

    private static final int TIMEOUT_SECONDS = 5;
    private static final int REPLY_TIMEOUT_MILLIS = 1000;
    private static final int POLL_MILLIS = 20;
    private static final int EXIT_POLL_MILLIS = 2;

    private final Path directory;
    private final PrintWriter out;

    private List<LaunchedMember> allMembers = List.of();

    public NodeTerminator(Path directory, PrintWriter out) {
        this.directory = directory;
        this.out = out;
    }

    /// Keeps the cluster's other nodes running, even if they share a JVM with a node that is
    /// stopped.
    ///
    /// @param members all members of the cluster
    public NodeTerminator keepingOthersRunning(List<LaunchedMember> members) {
        allMembers = members;
        return this;
    }

    /// Stops the given nodes and waits until none of them is running.
    public void stop(List<LaunchedMember> members) throws InterruptedException {
        List<LaunchedMember> remaining = new ArrayList<>();
        for (LaunchedMember member : members) {
            if (member.process().isEmpty()) continue;
            if (sharesJvmWithSurvivor(member, members)) stopInSharedJvm(member);
            else remaining.add(member);
        }
        List<LaunchedMember> toSignal = new ArrayList<>();
        for (LaunchedMember member : remaining) if (!sendShutdown(member)) toSignal.add(member);
        for (LaunchedMember member : LaunchedMember.onePerProcess(toSignal))
            member.process().ifPresent(NodeTerminator::terminate);
        remaining = awaitExit(LaunchedMember.onePerProcess(remaining));
        for (LaunchedMember member : remaining) {
            out.println(
                    "Node %s ignored SHUTDOWN; sending SIGTERM to pid %s"
                            .formatted(member.port(), member.pid()));
            member.process().ifPresent(Signal.TERM::to);
        }
        remaining = awaitExit(remaining);
        for (LaunchedMember member : remaining) {
            out.println(
                    "Node %s ignored SIGTERM; sending SIGKILL to pid %s"
                            .formatted(member.port(), member.pid()));
            member.process().ifPresent(Signal.KILL::to);
        }
        remaining = awaitExit(remaining);
        if (!remaining.isEmpty())
            throw new CommandFailedException(
                    "Still running: " + remaining.stream().map(m -> "pid " + m.pid()).toList());
    }

    /// Returns whether the node shares its JVM with a node that must keep running.
    private boolean sharesJvmWithSurvivor(LaunchedMember member, List<LaunchedMember> members) {
        return allMembers.stream()
                .anyMatch(other -> member.sharesProcessWith(other) && !members.contains(other));
    }

    /// Stops a node whose JVM keeps running, so only its closed port shows that it has stopped.
    private void stopInSharedJvm(LaunchedMember member) throws InterruptedException {
        var _ = sendShutdown(member);
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (isListening(member)) {
            if (System.nanoTime() > deadlineNanos)
                throw new CommandFailedException(
                        "Node %s does not exit, and a signal would also stop the other nodes in its JVM."
                                .formatted(member.port()));
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    static boolean isListening(LaunchedMember member) {
        try (var connection = new Socket(member.host(), member.port())) {
            return connection.isConnected();
        } catch (IOException _) {
            return false;
        }
    }

    public static void kill(LaunchedMember member) throws InterruptedException {
        Optional<ProcessHandle> process = member.process();
        process.ifPresent(Signal.KILL::to);
        if (!awaitExit(List.of(member)).isEmpty())
            throw new CommandFailedException(
                    "Process " + member.pid() + " still runs after SIGKILL.");
    }

    private static void terminate(ProcessHandle process) {
        if (Signal.isStopped(process)) Signal.CONT.to(process);
        Signal.TERM.to(process);
    }

    /// Sends SHUTDOWN and returns whether the node accepted it.
    private boolean sendShutdown(LaunchedMember member) {
        Optional<ProcessHandle> process = member.process();
        if (process.isEmpty()) return true;
        if (Signal.isStopped(process.get())) Signal.CONT.to(process.get());
        try (RespConnection node = member.connect(directory, REPLY_TIMEOUT_MILLIS)) {
            // NOW: do not wait for replicas, which are stopping too.
            node.call("SHUTDOWN", "NOSAVE", "NOW");
            return true;
        } catch (EOFException _) {
            // A successful SHUTDOWN closes the connection without a reply.
            return true;
        } catch (ErrorReplyException e) {
            out.println("Node %s refused SHUTDOWN: %s".formatted(member.port(), e.getMessage()));
            return false;
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns whether a process that its parent has not reaped yet has closed its files. Its main
    /// thread is a zombie before that, while the other threads still exit.
    private static boolean hasReleasedPorts(LaunchedMember member) {
        String[] threads = Path.of("/proc", Long.toString(member.pid()), "task").toFile().list();
        return threads != null && threads.length == 1 && member.process().isEmpty();
    }

    private static List<LaunchedMember> awaitExit(List<LaunchedMember> members)
            throws InterruptedException {
        return awaitExit(members, Duration.ofSeconds(TIMEOUT_SECONDS));
    }

    /// Returns the members whose process still runs after the timeout.
    static List<LaunchedMember> awaitExit(List<LaunchedMember> members, Duration timeout)
            throws InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        List<LaunchedMember> remaining = new ArrayList<>();
        for (LaunchedMember member : members) {
            Optional<ProcessHandle> process = member.process();
            // ProcessHandle.onExit would check a process that is not a child only every 300 ms.
            while (process.filter(ProcessHandle::isAlive).isPresent()
                    && !hasReleasedPorts(member)) {
                if (System.nanoTime() - deadlineNanos > 0) {
                    remaining.add(member);
                    break;
                }
                TimeUnit.MILLISECONDS.sleep(EXIT_POLL_MILLIS);
            }
        }
        return remaining;
    }
}
