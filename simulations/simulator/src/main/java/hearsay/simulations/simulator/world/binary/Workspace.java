package hearsay.simulations.simulator.world.binary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/// The private temporary directory of one process of a real server.
///
/// @param root a path without symbolic links
public record Workspace(Path root) {

    /// The path under which a server knows its [#dataDirectory]; see preload.h.
    static final Path ALIAS = Path.of("/proc/self/cwd");

    private static final String PREFIX = "hearsay-server-";

    static Workspace create() {
        try {
            return new Workspace(Files.createTempDirectory(PREFIX).toRealPath());
        } catch (IOException e) {
            throw new ServerException("A temporary directory could not be created: " + e);
        }
    }

    /// Returns the server's working directory.
    public Path dataDirectory() {
        return root.resolve("data");
    }

    void delete() {
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) Files.delete(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
