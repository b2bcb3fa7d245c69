package hearsay.simulations.launcher.process;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Signals for node processes. They are sent only to processes verified by
/// [LaunchedMember#process].
public enum Signal {
    /// Requests a graceful shutdown.
    TERM,
    /// Terminates the process immediately, without running any more of its code.
    KILL,
    /// Pauses the process: it keeps its connections but does not respond. Sending returns when all
    /// its threads have stopped.
    STOP,
    /// Resumes a paused process.
    CONT;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(1);

    public void to(ProcessHandle process) {
        switch (this) {
            case TERM -> process.destroy();
            case KILL -> process.destroyForcibly();
            case STOP -> {
                sendWithShell(process);
                awaitStopped(process);
            }
            case CONT -> sendWithShell(process);
        }
    }

    /// The shell has kill built in. Slim container images lack the program of that name.
    private void sendWithShell(ProcessHandle process) {
        run("/bin/sh", "-c", "kill -" + name() + " " + process.pid());
    }

    /// Linux gives SIGSTOP to one thread, which stops the others when it is next scheduled. Until
    /// then they still answer clients.
    private static void awaitStopped(ProcessHandle process) {
        long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
        while (hasActiveThread(process)) {
            if (System.nanoTime() - deadline > 0) {
                CONT.to(process);
                throw new CommandFailedException(
                        "Process %d did not pause within %d s. Check whether another program resumes it, or whether the machine is overloaded."
                                .formatted(process.pid(), STOP_TIMEOUT.toSeconds()));
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /// Returns false if the process has exited, or if the system has no `/proc`.
    private static boolean hasActiveThread(ProcessHandle process) {
        try (var threads = Files.list(directoryOf(process).resolve("task"))) {
            return threads.anyMatch(Signal::isActive);
        } catch (IOException | UncheckedIOException _) {
            return false;
        }
    }

    /// Returns whether a thread runs, sleeps or waits for a disk.
    private static boolean isActive(Path thread) {
        try {
            char state = stateOf(thread);
            return state == 'R' || state == 'S' || state == 'D';
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns whether a process is paused by SIGSTOP.
    public static boolean isStopped(ProcessHandle process) {
        Path directory = directoryOf(process);
        try {
            if (Files.exists(directory)) return stateOf(directory) == 'T';
            String state = run("ps", "-o", "state=", "-p", Long.toString(process.pid()));
            return state.strip().startsWith("T");
        } catch (IOException _) {
            return false;
        } catch (CommandFailedException e) {
            // ps fails for a process that has just exited.
            if (process.isAlive()) throw e;
            return false;
        }
    }

    private static Path directoryOf(ProcessHandle process) {
        return Path.of("/proc", Long.toString(process.pid()));
    }

    private static char stateOf(Path task) throws IOException {
        // The kernel may cut the name of a thread within a character.
        String line = Files.readString(task.resolve("stat"), StandardCharsets.ISO_8859_1);
        return line.charAt(line.lastIndexOf(')') + 2);
    }

    private static String run(String... command) {
        return LocalSystem.run(List.of(command), "");
    }
}
