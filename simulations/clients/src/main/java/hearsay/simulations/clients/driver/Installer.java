package hearsay.simulations.clients.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.clients.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Installs a driver's files and library into a directory of the cache, once for each version.
public final class Installer {

    /// The exit code with which an install script reports a missing runtime: EX_UNAVAILABLE.
    private static final int UNAVAILABLE = 69;

    private static final long TIMEOUT_MINUTES = 15;
    private static final int SHOWN_LINES = 15;

    /// Matches the files that are not compiled, so that changing them needs no new installation.
    private static final Pattern SCRIPT = Pattern.compile(".*\\.(mjs|js|py|rb|php)");

    /// Thrown if a driver cannot run on this machine. The message says what to do.
    public static final class UnavailableException extends Exception {
        private static final long serialVersionUID = 1L;

        UnavailableException(String message) {
            super(message);
        }
    }

    private final Path cache;
    private final Consumer<String> progress;

    public Installer(Path cache, Consumer<String> progress) {
        this.cache = cache.toAbsolutePath();
        this.progress = progress;
    }

    public static Path defaultCache() {
        String xdg = System.getenv().getOrDefault("XDG_CACHE_HOME", "");
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        return (xdg.startsWith("/") ? Path.of(xdg) : Path.of(home, ".cache"))
                .resolve("hearsay/clients");
    }

    public static boolean isOnPath(String program) {
        if (program.contains("/")) return Files.isExecutable(Path.of(program));
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    /// A driver without files and install script runs in the current directory.
    public Driver install(Manifest manifest) throws UnavailableException, InterruptedException {
        for (var need : manifest.needs())
            if (need.anyOf().stream().noneMatch(Installer::isOnPath))
                throw new UnavailableException(
                        "%s is not on the PATH; install %s"
                                .formatted(String.join(" or ", need.anyOf()), need.advice()));
        boolean compilesJava = (manifest.install() + manifest.files()).contains("$JAVAC");
        if (compilesJava && Driver.findJdk().isEmpty())
            throw new UnavailableException(
                    "javac is not on the PATH or in JAVA_HOME; install a JDK 25 or newer");
        if (manifest.files().isEmpty() && manifest.install().isEmpty())
            return new Driver(manifest, Path.of("").toAbsolutePath());
        String baseName = manifest.name().replaceFirst("@.*", "");
        Path directory = cache.resolve(baseName + "-" + manifest.version() + "-" + hash(manifest));
        var driver = new Driver(manifest, directory);
        try {
            Files.createDirectories(directory);
            try (var lock =
                    FileChannel.open(
                            directory.resolve(".lock"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.WRITE)) {
                lock.lock();
                for (var file : manifest.files().entrySet())
                    update(directory.resolve(file.getKey()), file.getValue());
                Path marker = directory.resolve(".installed");
                if (!Files.exists(marker) && !manifest.install().isEmpty()) {
                    runScript(driver, directory.resolve("install.log"));
                    Files.createFile(marker);
                }
            }
        } catch (IOException e) {
            throw new UnavailableException(
                    "cannot install into %s (%s); choose another directory with --cache"
                            .formatted(directory, e));
        }
        return driver;
    }

    /// Replaces the file atomically, because another run may be starting the driver.
    private static void update(Path file, String content) throws IOException {
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), content.getBytes(UTF_8)))
            return;
        Path temporary = Files.writeString(file.resolveSibling(".copy"), content);
        Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private void runScript(Driver driver, Path log)
            throws IOException, InterruptedException, UnavailableException {
        Manifest manifest = driver.manifest();
        progress.accept(
                "Installing %s %s into %s"
                        .formatted(manifest.title(), manifest.version(), log.getParent()));
        var builder =
                driver.shell("set -e\n" + manifest.install())
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile());
        try (var child = ChildProcess.start(builder)) {
            Process process = child.process();
            process.getOutputStream().close();
            if (!process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES))
                throw new UnavailableException(
                        "the installation took more than %s minutes; see %s"
                                .formatted(TIMEOUT_MINUTES, log));
            if (process.exitValue() == 0) return;
            List<String> lines =
                    new String(Files.readAllBytes(log), UTF_8).strip().lines().toList();
            String tail =
                    String.join(
                            "\n",
                            lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
            throw new UnavailableException(
                    process.exitValue() == UNAVAILABLE
                            ? tail
                            : "the installation failed with exit code %s; see %s\n%s"
                                    .formatted(process.exitValue(), log, tail));
        }
    }

    private static String hash(Manifest manifest) {
        var text = new StringBuilder(manifest.install()).append(manifest.packages());
        manifest.files()
                .forEach((name, content) -> {
                    if (!SCRIPT.matcher(name).matches()) text.append(name).append(content);
                });
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256").digest(text.toString().getBytes(UTF_8));
            return HexFormat.of().formatHex(digest, 0, 4);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
