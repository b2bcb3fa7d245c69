package hearsay.simulations.launcher.command;

import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.program.NodeJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Removes the AOT caches of releases that have been deleted or replaced. Nothing else would ever
/// remove them from the user's cache directory.
final class AotCacheCleaner {

    /// The file that records which release directory the caches next to it belong to.
    private static final String RELEASE_FILE = "release";

    private AotCacheCleaner() {}

    /// Removes stale caches before new ones are recorded.
    ///
    /// @param directory the directory for the new caches; its siblings belong to other releases
    static void removeStale(Path directory) throws IOException {
        Path home = Path.of(System.getProperty(NodeJvm.HOME_PROPERTY, "")).toAbsolutePath();
        // A checkout keeps its caches next to its jars and deletes them together.
        if (directory.startsWith(home)) return;
        List<Path> siblings;
        try (Stream<Path> children = Files.list(directory.toAbsolutePath().getParent())) {
            siblings = children.filter(sibling -> !sibling.equals(directory)).toList();
        }
        for (Path sibling : siblings) {
            Path release = sibling.resolve(RELEASE_FILE);
            if (!Files.exists(release)) continue;
            Path releaseHome = Path.of(Files.readString(release).strip());
            if (releaseHome.equals(home) || !Files.exists(releaseHome))
                new ProcessDirectory(sibling).clear(true);
        }
        Files.writeString(directory.resolve(RELEASE_FILE), home + "\n");
    }
}
