package hearsay.simulations.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/// Checks where a command will write, before it starts its work.
public final class OutputPath {

    private OutputPath() {}

    /// Returns why files cannot be created in this directory, which need not exist yet.
    public static Optional<String> findWriteProblem(Path directory) {
        Path existing = directory.toAbsolutePath();
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
            Path parent = existing.getParent();
            if (parent == null) break;
            existing = parent;
        }
        if (!Files.isDirectory(existing)) return Optional.of(existing + " is not a directory");
        try {
            // Permissions alone do not show a read-only or virtual file system.
            Files.delete(Files.createTempFile(existing, ".hearsay", ".tmp"));
            return Optional.empty();
        } catch (IOException _) {
            return Optional.of(existing + " is not writable");
        }
    }

    public static boolean isSameFile(Path output, Path input) {
        try {
            return Files.exists(output) && Files.isSameFile(output, input);
        } catch (IOException _) {
            return false;
        }
    }
}
