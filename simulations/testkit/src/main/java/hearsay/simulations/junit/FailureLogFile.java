package hearsay.simulations.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes the full event log of a failed test to the Maven or Gradle build directory, so that the
/// stack trace needs only its end.
final class FailureLogFile {

    private static final List<String> BUILD_DIRECTORIES = List.of("target", "build");

    private FailureLogFile() {}

    /// @param test the test's class and method name
    /// @return the file, or null if there is no writable build directory
    static @Nullable Path write(String test, String eventLog) {
        for (var directory : BUILD_DIRECTORIES) {
            if (!Files.isDirectory(Path.of(directory))) continue;
            var file = Path.of(directory, "hearsay", fileNameOf(test) + ".txt");
            try {
                Files.createDirectories(file.toAbsolutePath().getParent());
                return Files.writeString(file, eventLog);
            } catch (IOException _) {
                return null; // Do not mask the test failure.
            }
        }
        return null;
    }

    /// Copies the logs of separate processes, and adds their location to the test's failure.
    static void keepProcessLogs(String test, Nodes nodes, Throwable failure) {
        if (!nodes.hasOwnProcesses()) return;
        try {
            var build =
                    BUILD_DIRECTORIES.stream().map(Path::of).filter(Files::isDirectory).findFirst();
            Path parent =
                    build.isPresent()
                            ? build.get().resolve("hearsay")
                            : Files.createTempDirectory("hearsay-logs");
            Path directory = parent.resolve(fileNameOf(test));
            nodes.saveLogs(directory);
            failure.addSuppressed(
                    new AttachedEventLog("the logs of the processes are in " + directory));
        } catch (IOException e) {
            failure.addSuppressed(e);
        }
    }

    private static String fileNameOf(String test) {
        return test.replaceAll("[^\\w.$-]+", "_");
    }
}
