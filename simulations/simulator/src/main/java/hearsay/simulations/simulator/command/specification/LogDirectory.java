package hearsay.simulations.simulator.command.specification;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A new directory for the logs of one command's failed tests. It is created at the first failure.
final class LogDirectory {

    private static final int MAX_NAME_LENGTH = 100;

    private final Path parent;
    private @Nullable Path root;
    private int count;

    /// @param report a file that the command writes. The logs go beside it, so that CI can keep
    ///   both
    LogDirectory(Optional<Path> report) {
        parent =
                report.map(Path::toAbsolutePath)
                        .filter(file -> !file.startsWith("/dev"))
                        .map(Path::getParent)
                        .orElse(Path.of(System.getProperty("java.io.tmpdir")));
    }

    /// Writes the logs of a run into a subdirectory, and returns the files.
    List<Path> save(String name, RunEvidence evidence) throws IOException {
        if (root == null)
            root = Files.createTempDirectory(Files.createDirectories(parent), "hearsay-logs-");
        count++;
        String safeName = count + "-" + name.replaceAll("[^\\w.]+", "-").replaceAll("-$", "");
        Path directory =
                root.resolve(safeName.substring(0, Math.min(safeName.length(), MAX_NAME_LENGTH)));
        return evidence.writeLogs(Files.createDirectory(directory));
    }
}
