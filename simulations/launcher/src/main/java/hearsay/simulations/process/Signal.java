package hearsay.simulations.process;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.program.LocalSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Signals for node processes. They are sent only to processes verified by
/// [LaunchedMember#process].
public enum Signal {
    /// Requests a graceful shutdown.
    TERM,
    /// Terminates the process immediately, without running any more of its code.
    KILL,
    /// Pauses the process: it keeps its connections but does not respond.
    STOP,
    /// Resumes a paused process.
    CONT;

    public void to(ProcessHandle process) {
        switch (this) {
            case TERM -> process.destroy();
            case KILL -> process.destroyForcibly();
            // The shell has kill built in. Slim container images lack the program of that name.
            case STOP, CONT -> run("/bin/sh", "-c", "kill -" + name() + " " + process.pid());
        }
    }

    /// Returns whether a process is paused by SIGSTOP.
    public static boolean isStopped(ProcessHandle process) {
        Path stat = Path.of("/proc", Long.toString(process.pid()), "stat");
        try {
            String state;
            if (Files.exists(stat)) {
                String line = Files.readString(stat);
                state = line.substring(line.lastIndexOf(')') + 2);
            } else {
                state = run("ps", "-o", "state=", "-p", Long.toString(process.pid())).strip();
            }
            return state.startsWith("T");
        } catch (IOException e) {
            return false;
        } catch (CommandFailedException e) {
            // ps fails for a process that has just exited.
            if (process.isAlive()) throw e;
            return false;
        }
    }

    private static String run(String... command) {
        return LocalSystem.run(List.of(command), "");
    }
}
