package hearsay.simulations.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The jars of the nodes, the simulator and the launcher. They are stored inside the test kit's
/// jar, where neither compilers nor class path scanners see them. Each is unpacked into the user's
/// cache directory when it is first needed, and stays there, because an AOT cache works only for
/// unchanged files.
final class BundledJars {
    private static final ClassLoader LOADER = BundledJars.class.getClassLoader();
    private static final String BUNDLE = "META-INF/hearsay/jars/";
    private static final String DIRECTORY_PREFIX = "testkit-";
    private static final Duration MAX_UNUSED_TIME = Duration.ofDays(7);

    /// The time of all unpacked files. An AOT cache survives if another JVM unpacks one again.
    private static final FileTime FILE_TIME = FileTime.from(1_577_836_800, TimeUnit.SECONDS);

    /// The common pool belongs to the user's tests, which may keep it busy.
    private static final Executor NEW_THREAD = task -> new Thread(task, "hearsay-unpack").start();

    private final SortedMap<String, Content> files;
    private final Path home;

    /// @param version a number that changes with the content
    private record Content(long size, long version) {}

    private BundledJars(SortedMap<String, Content> files, Path home) {
        this.files = files;
        this.home = home;
    }

    /// Returns null if the jars are not bundled.
    static @Nullable BundledJars find() {
        URL marker = LOADER.getResource(BUNDLE + "jvm.options");
        if (marker == null) return null;
        try {
            var files = list(marker);
            return new BundledJars(files, createHome(files));
        } catch (IOException | URISyntaxException e) {
            throw cannotUnpack(cacheDirectory(), e);
        }
    }

    /// Returns the directory with node.jar.
    Path home() {
        return home;
    }

    /// Unpacks the files that are missing or incomplete, in parallel.
    ///
    /// @param isNeeded selects by a name such as `lib/asm-9.11.jar`
    /// @return the selected jars
    List<Path> unpack(Predicate<String> isNeeded) {
        List<Path> jars = new ArrayList<>();
        List<CompletableFuture<Void>> copies = new ArrayList<>();
        for (var file : files.entrySet()) {
            String name = file.getKey();
            if (!isNeeded.test(name)) continue;
            Path target = home.resolve(name);
            if (target.toFile().length() != file.getValue().size())
                copies.add(CompletableFuture.runAsync(() -> copy(name, target), NEW_THREAD));
            if (name.endsWith(".jar")) jars.add(target);
        }
        try {
            copies.forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            throw cannotUnpack(home, Objects.requireNonNullElse(e.getCause(), e));
        }
        return jars;
    }

    private static Path createHome(SortedMap<String, Content> files) throws IOException {
        long hash = 0;
        for (var file : files.entrySet())
            hash = (hash * 31 + file.getKey().hashCode()) * 31 + file.getValue().version();
        Path home = cacheDirectory().resolve(DIRECTORY_PREFIX + Long.toHexString(hash));
        try {
            boolean isNew = !Files.isDirectory(home);
            Files.createDirectories(home);
            Files.setLastModifiedTime(home, FileTime.from(Instant.now()));
            if (isNew) removeUnused(cacheDirectory());
            return home;
        } catch (IOException _) {
            return createTemporaryHome();
        }
    }

    /// Build sandboxes and containers often have no writable home directory.
    private static Path createTemporaryHome() throws IOException {
        Path home = Files.createTempDirectory("hearsay-" + DIRECTORY_PREFIX);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(home), "hearsay-jars"));
        return home;
    }

    private static IllegalStateException cannotUnpack(Path directory, Throwable cause) {
        return new IllegalStateException(
                "Cannot unpack the nodes' jars into %s (%s). Set XDG_CACHE_HOME to a writable directory."
                        .formatted(directory, cause),
                cause);
    }

    private static Path cacheDirectory() {
        String configured = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        Path base =
                configured.startsWith("/")
                        ? Path.of(configured)
                        : Path.of(System.getProperty("user.home", ""), ".cache");
        return base.resolve("hearsay").toAbsolutePath();
    }

    private static SortedMap<String, Content> list(URL marker)
            throws IOException, URISyntaxException {
        SortedMap<String, Content> files = new TreeMap<>();
        if (marker.openConnection() instanceof JarURLConnection connection) {
            for (var entry : Collections.list(connection.getJarFile().entries()))
                if (entry.getName().startsWith(BUNDLE) && !entry.isDirectory())
                    files.put(
                            entry.getName().substring(BUNDLE.length()),
                            new Content(entry.getSize(), entry.getCrc()));
            return files;
        }
        Path root = Path.of(marker.toURI()).resolveSibling("");
        try (var tree = Files.walk(root)) {
            for (Path file : tree.filter(Files::isRegularFile).toList())
                files.put(
                        root.relativize(file).toString(),
                        new Content(Files.size(file), Files.getLastModifiedTime(file).toMillis()));
        }
        return files;
    }

    /// The file appears atomically, because several test JVMs may unpack it at once.
    private void copy(String name, Path target) {
        Path draft = home.resolve(Long.toHexString(ThreadLocalRandom.current().nextLong()));
        try (var content = Objects.requireNonNull(LOADER.getResourceAsStream(BUNDLE + name))) {
            Files.createDirectories(home.resolve("lib"));
            Files.copy(content, draft);
            Files.setLastModifiedTime(draft, FILE_TIME);
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            delete(draft);
            throw new UncheckedIOException(e);
        }
    }

    /// Removes the jars and caches of other versions that no test has used for a while.
    private static void removeUnused(Path caches) {
        Instant limit = Instant.now().minus(MAX_UNUSED_TIME);
        try (var homes = Files.newDirectoryStream(caches, DIRECTORY_PREFIX + "*")) {
            for (Path home : homes)
                if (Files.getLastModifiedTime(home).toInstant().isBefore(limit)) delete(home);
        } catch (IOException | UncheckedIOException _) {
            // Another test JVM may be removing them too.
        }
    }

    private static void delete(Path root) {
        try (var tree = Files.walk(root)) {
            for (Path file : tree.sorted(Comparator.reverseOrder()).toList())
                Files.deleteIfExists(file);
        } catch (IOException | UncheckedIOException _) {
            // The remaining files only take up space.
        }
    }
}
