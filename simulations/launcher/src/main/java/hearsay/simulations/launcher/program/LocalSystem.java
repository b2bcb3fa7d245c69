package hearsay.simulations.launcher.program;

import hearsay.simulations.console.CommandFailedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Operations on the local machine that several commands need.
public final class LocalSystem {

    private LocalSystem() {}

    /// Returns the `java` program of the running JVM.
    public static String javaExecutable() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    public static Optional<Path> findOnPath(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":", -1))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// Runs a short command with the given standard input, and returns its output.
    ///
    /// @throws CommandFailedException if the command fails
    public static String run(List<String> command, String input) {
        try {
            Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
            try (var in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            var output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() == 0) return output;
            throw new CommandFailedException(
                    String.join(" ", command) + " failed: " + output.strip());
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Cannot run " + command.getFirst() + ": " + e.getMessage());
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        }
    }

    /// Replaces a file atomically, so that another command never reads half of it.
    public static void replaceAtomically(Path file, List<String> lines) {
        Path tempFile = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.write(tempFile, lines);
            Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw CommandFailedException.cannotWrite(file, e);
        }
    }

    public static void deleteRecursively(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList())
                Files.deleteIfExists(file);
        }
    }

    /// Removes a shutdown hook, unless the JVM is already shutting down and running it.
    public static void removeShutdownHook(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The hook does the cleanup.
        }
    }
}
