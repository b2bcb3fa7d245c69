package hearsay.tiers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/// Finds the files that releases have stored, in `simulations/stored`. They never change, so a test
/// that lets Hearsay write to them works on a copy.
public final class StoredData {

    private static final String FOLDER = "simulations/stored";

    private StoredData() {}

    /// @param name a file or a folder, such as `clusters/6dde047e`
    public static Path path(String name) {
        Path checkout = Path.of("").toAbsolutePath();
        while (!Files.isDirectory(checkout.resolve(FOLDER)))
            checkout = Objects.requireNonNull(checkout.getParent(), FOLDER + " is missing");
        Path path = checkout.resolve(FOLDER).resolve(name);
        if (!Files.exists(path)) throw new IllegalArgumentException(path + " does not exist");
        return path;
    }

    /// Copies a file, or a folder with its contents, and returns `target`.
    public static Path copy(String name, Path target) throws IOException {
        Path source = path(name);
        try (var files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = target.resolve(source.relativize(file));
                Files.createDirectories(copy.resolveSibling(""));
                // Files.copy would keep the permissions of a read-only checkout.
                Files.write(copy, Files.readAllBytes(file));
            }
        }
        return target;
    }
}
