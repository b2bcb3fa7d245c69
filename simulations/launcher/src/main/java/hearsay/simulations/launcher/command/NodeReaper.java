package hearsay.simulations.launcher.command;

import hearsay.simulations.launcher.process.PrivateNetwork;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.process.Signal;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.Installation;
import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Kills the nodes of an experiment whose own process was killed before it could clean up.
///
/// A shell waits on a pipe from the experiment, and exits if it reads a line. If the pipe closes
/// without one, the experiment has died, and the shell runs [#main].
public final class NodeReaper {

    private static final long EXIT_TIMEOUT_SECONDS = 5;

    private final Process shell;

    NodeReaper(Path directory) throws IOException {
        // A test runner may kill its whole process group, which the nodes have left.
        List<String> command = new ArrayList<>(ProcessDirectory.DETACH_PREFIX);
        command.addAll(List.of("sh", "-c", "read -r line || exec \"$@\"", "hearsay-reaper"));
        command.addAll(
                List.of(
                        LocalSystem.javaExecutable(),
                        "-Xmx32m",
                        "-cp",
                        Installation.launcherClassPath()));
        command.addAll(List.of(NodeReaper.class.getName(), directory.toRealPath().toString()));
        shell =
                new ProcessBuilder(command)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
    }

    /// @param arguments the experiment's directory
    public static void main(String[] arguments) {
        Path directory = Path.of(arguments[0]);
        killNodes(directory);
        ProcessHandle.allProcesses()
                .filter(process -> writesNodeLog(process, directory))
                .forEach(Signal.KILL::to);
    }

    /// Recognizes, on Linux, the processes that the state file lacks: the children of a node, and a
    /// node that had only just been started.
    private static boolean writesNodeLog(ProcessHandle process, Path directory) {
        try {
            Path output = Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/fd/1"));
            return output.startsWith(directory)
                    && output.equals(new ProcessDirectory(output.resolveSibling("")).log());
        } catch (IOException _) {
            return false;
        }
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
        } catch (IOException _) {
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
        } catch (IOException _) {
            // The next cluster with a private network removes the leftovers.
        }
    }

    void cancel() {
        try (var pipe = shell.getOutputStream()) {
            pipe.write('\n');
        } catch (IOException _) {
            // The shell has already exited.
        }
    }
}
