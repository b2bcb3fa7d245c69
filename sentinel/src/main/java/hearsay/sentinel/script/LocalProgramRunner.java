package hearsay.sentinel.script;

import hearsay.node.disk.FileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Runs programs as processes on this machine. They inherit the Sentinel's environment and standard
/// output.
///
/// @param directory the `dir` setting: their working directory, against which relative program
///   paths are resolved
public record LocalProgramRunner(Path directory) implements ProgramRunner {

    /// A process killed by a signal has this value plus the signal number as its exit value.
    private static final int SIGNAL_EXIT_BASE = 128;

    @Override
    public RunningProgram start(List<String> argv, Consumer<ExitStatus> onExit) throws IOException {
        var process = newProcessBuilder(argv).inheritIO().start();
        var _ =
                process.onExit()
                        .thenAccept(exited -> onExit.accept(toExitStatus(exited.exitValue())));
        return new RunningProgram() {
            @Override
            public long pid() {
                return process.pid();
            }

            @Override
            public void kill() {
                process.destroyForcibly();
            }
        };
    }

    private ProcessBuilder newProcessBuilder(List<String> argv) {
        var command = new ArrayList<>(argv);
        // A bare name would be looked up in the PATH, which Redis does not do.
        if (!argv.getFirst().contains("/")) command.set(0, "./" + argv.getFirst());
        var builder = new ProcessBuilder(command);
        // Without a locale, the JVM cannot change to a directory with a non-ASCII name, but a child
        // can inherit it.
        if (!directory.equals(FileNames.workingDirectory())) builder.directory(directory.toFile());
        return builder;
    }

    private static ExitStatus toExitStatus(int value) {
        return value > SIGNAL_EXIT_BASE
                ? new ExitStatus(0, value - SIGNAL_EXIT_BASE)
                : new ExitStatus(value, 0);
    }
}
