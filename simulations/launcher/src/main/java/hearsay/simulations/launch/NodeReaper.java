package hearsay.simulations.launch;

import hearsay.simulations.process.PrivateNetwork;
import hearsay.simulations.process.Signal;
import hearsay.simulations.process.StateFile;
import hearsay.simulations.program.LocalSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/// Kills the nodes of an experiment whose own process was killed before it could clean up.
///
/// A shell waits on a pipe from the experiment, and exits if it reads a line. If the pipe closes
/// without one, the experiment has died, and the shell runs [#main].
public final class NodeReaper {

    private static final long EXIT_TIMEOUT_SECONDS = 5;

    private final Process shell;

    NodeReaper(Path directory) throws IOException {
        String java = LocalSystem.javaExecutable();
        shell =
                new ProcessBuilder(
                                "sh",
                                "-c",
                                "read -r line || exec \"$@\"",
                                "hearsay-reaper",
                                java,
                                "-Xmx32m",
                                "-cp",
                                System.getProperty("java.class.path"),
                                NodeReaper.class.getName(),
                                directory.toString())
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
    }

    /// @param arguments the experiment's directory
    public static void main(String[] arguments) {
        killNodes(Path.of(arguments[0]));
    }

    /// Kills the nodes, waits until they have released their ports, and deletes their files.
    static void discard(Path directory) {
        var processes =
                StateFile.read(directory).stream()
                        .flatMap(state -> state.members().stream())
                        .flatMap(member -> member.process().stream())
                        .toList();
        killNodes(directory);
        for (var process : processes)
            process.onExit()
                    .completeOnTimeout(process, EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .join();
        try {
            LocalSystem.deleteRecursively(directory);
        } catch (IOException e) {
            // A child that writes a snapshot may still be using the temporary directory.
        }
    }

    static void killNodes(Path directory) {
        StateFile.read(directory)
                .ifPresent(state ->
                        state.members()
                                .forEach(member -> member.process().ifPresent(Signal.KILL::to)));
        try {
            PrivateNetwork.deleteFrom(directory);
        } catch (IOException e) {
            // The next cluster with a private network removes the leftovers.
        }
    }

    void cancel() {
        try (var pipe = shell.getOutputStream()) {
            pipe.write('\n');
        } catch (IOException e) {
            // The shell has already exited, because it also received the Ctrl-C.
        }
    }
}
