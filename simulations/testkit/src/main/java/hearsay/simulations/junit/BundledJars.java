package hearsay.simulations.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The jars from which the test kit launches JVMs. They are stored inside its own jar, and are
/// unpacked into the user's cache directory, because an AOT cache works only for unchanged files.
final class BundledJars {
    private static final ClassLoader LOADER = BundledJars.class.getClassLoader();
    private static final String BUNDLE = "META-INF/hearsay/processes/";
    private static final String DIRECTORY_PREFIX = "testkit-";
    private static final Duration MAX_UNUSED_TIME = Duration.ofDays(7);

    private BundledJars() {}

    /// Returns the directory with node.jar, or null if the jars are not bundled.
    static @Nullable Path unpack() {
        URL marker = LOADER.getResource(BUNDLE + "jvm.options");
        if (marker == null) return null;
        Path caches = cacheDirectory();
        try {
            var files = list(marker);
            var digest = UUID.nameUUIDFromBytes(files.toString().getBytes(StandardCharsets.UTF_8));
            Path home = caches.resolve(DIRECTORY_PREFIX + digest);
            if (!Files.isDirectory(home)) {
                copy(files.keySet(), Files.createDirectories(caches), home);
                removeUnused(caches);
            }
            Files.setLastModifiedTime(home, FileTime.from(Instant.now()));
            return home;
        } catch (IOException | URISyntaxException e) {
            throw new IllegalStateException(
                    "Cannot unpack the nodes' jars into %s (%s). Set XDG_CACHE_HOME to a writable directory."
                            .formatted(caches, e),
                    e);
        }
    }

    private static Path cacheDirectory() {
        String configured = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path base =
                configured.startsWith("/")
                        ? Path.of(configured)
                        : Path.of(System.getProperty("user.home", ""), ".cache");
        return base.resolve("hearsay").toAbsolutePath();
    }

    /// Returns the name of each file, with a number that changes with its content.
    private static SortedMap<String, Long> list(URL marker) throws IOException, URISyntaxException {
        SortedMap<String, Long> files = new TreeMap<>();
        if (marker.openConnection() instanceof JarURLConnection connection) {
            for (var entry : Collections.list(connection.getJarFile().entries()))
                if (entry.getName().startsWith(BUNDLE) && !entry.isDirectory())
                    files.put(entry.getName().substring(BUNDLE.length()), entry.getCrc());
            return files;
        }
        Path root = Path.of(marker.toURI()).resolveSibling("");
        try (var tree = Files.walk(root)) {
            for (Path file : tree.filter(Files::isRegularFile).toList())
                files.put(
                        root.relativize(file).toString(),
                        Files.getLastModifiedTime(file).toMillis());
        }
        return files;
    }

    /// The directory appears atomically, because several test JVMs may unpack it at once.
    private static void copy(Iterable<String> names, Path caches, Path home) throws IOException {
        Path draft = Files.createTempDirectory(caches, DIRECTORY_PREFIX);
        try {
            Files.createDirectory(draft.resolve("lib"));
            for (String name : names) {
                try (var content =
                        Objects.requireNonNull(LOADER.getResourceAsStream(BUNDLE + name))) {
                    Files.copy(content, draft.resolve(name));
                }
            }
            Files.move(draft, home, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            delete(draft);
            if (!Files.isDirectory(home)) throw e;
        }
    }

    /// Removes the jars and caches of other versions that no test has used for a while.
    private static void removeUnused(Path caches) {
        Instant limit = Instant.now().minus(MAX_UNUSED_TIME);
        try (var homes = Files.newDirectoryStream(caches, DIRECTORY_PREFIX + "*")) {
            for (Path home : homes)
                if (Files.getLastModifiedTime(home).toInstant().isBefore(limit)) delete(home);
        } catch (IOException | UncheckedIOException e) {
            // Another test JVM may be removing them too.
        }
    }

    private static void delete(Path directory) throws IOException {
        try (var tree = Files.walk(directory)) {
            for (Path file : tree.sorted(Comparator.reverseOrder()).toList())
                Files.deleteIfExists(file);
        }
    }
}
