package hearsay.simulations.clients.driver;

import hearsay.simulations.clients.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An installed driver, which opens sessions. Thread-safe.
public final class Driver implements AutoCloseable {

    private final Manifest manifest;
    private final Path directory;
    private final @Nullable Supplier<Process> starter;
    private final Map<Settings, DriverProcess> sharedProcesses = new EnumMap<>(Settings.class);
    private long sessionCount;

    Driver(Manifest manifest, Path directory) {
        this.manifest = manifest;
        this.directory = directory;
        starter = null;
    }

    /// Creates a driver that runs inside this JVM, behind the streams of a [Process].
    public Driver(Manifest manifest, Supplier<Process> starter) {
        this.manifest = manifest;
        this.starter = starter;
        directory = Path.of("");
    }

    /// Returns the directory into which the driver is installed.
    public Path directory() {
        return directory;
    }

    public Manifest manifest() {
        return manifest;
    }

    public synchronized Session openSession(Settings settings) throws IOException {
        DriverProcess process = sharedProcesses.get(settings);
        if (process == null || process.failure().isPresent()) {
            process = startProcess();
            if (manifest.isShared()) sharedProcesses.put(settings, process);
        }
        return new Session(process, ++sessionCount, manifest.isShared());
    }

    private DriverProcess startProcess() throws IOException {
        if (starter != null) {
            Process process = starter.get();
            return new DriverProcess(process, process::destroy);
        }
        var child = ChildProcess.start(shell(manifest.run()));
        return new DriverProcess(child.process(), child::close);
    }

    /// Prepares a shell in the driver's directory, with the versions and the JDK in its
    /// environment.
    ProcessBuilder shell(String script) {
        var builder = new ProcessBuilder("sh", "-c", script).directory(directory.toFile());
        Map<String, String> environment = builder.environment();
        String jdk = findJdk().map(Path::toString).orElse(System.getProperty("java.home"));
        environment.put("JAVA_HOME", jdk);
        environment.put("JAVA", jdk + "/bin/java");
        environment.put("JAVAC", jdk + "/bin/javac");
        environment.put("VERSION", manifest.version());
        manifest.packages()
                .forEach((name, version) ->
                        environment.put(
                                name.toUpperCase(Locale.ROOT).replace('-', '_') + "_VERSION",
                                version));
        return builder;
    }

    /// Finds a JDK with a compiler, which the runtime of a release lacks.
    static Optional<Path> findJdk() {
        var homes =
                List.of(
                        System.getProperty("java.home"),
                        System.getenv().getOrDefault("JAVA_HOME", ""));
        var directories = new ArrayList<>(homes.stream().map(home -> home + "/bin").toList());
        directories.addAll(
                List.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)));
        for (String directory : directories) {
            try {
                return Optional.of(
                        Path.of(directory, "javac").toRealPath().resolveSibling("..").normalize());
            } catch (IOException _) {
                // There is no compiler in this directory.
            }
        }
        return Optional.empty();
    }

    @Override
    public synchronized void close() {
        sharedProcesses.values().forEach(DriverProcess::close);
    }
}
