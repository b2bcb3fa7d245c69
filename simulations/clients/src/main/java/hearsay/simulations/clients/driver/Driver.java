package hearsay.simulations.clients.driver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/// An installed driver, which opens sessions. Thread-safe.
public final class Driver implements AutoCloseable {

    private final Manifest manifest;
    private final Path directory;
    private final Map<Settings, DriverProcess> sharedProcesses = new EnumMap<>(Settings.class);
    private long sessionCount;

    Driver(Manifest manifest, Path directory) {
        this.manifest = manifest;
        this.directory = directory;
    }

    public Manifest manifest() {
        return manifest;
    }

    public synchronized Session openSession(Settings settings) throws IOException {
        DriverProcess process = sharedProcesses.get(settings);
        if (process == null || process.failure().isPresent()) {
            process = new DriverProcess(shell(manifest.run()));
            if (manifest.isShared()) sharedProcesses.put(settings, process);
        }
        return new Session(process, ++sessionCount, manifest.isShared());
    }

    /// Prepares a shell in the driver's directory, with the versions and the JDK in its environment.
    ProcessBuilder shell(String script) {
        var builder = new ProcessBuilder("sh", "-c", script).directory(directory.toFile());
        Map<String, String> environment = builder.environment();
        String jdk = System.getProperty("java.home");
        environment.put("JAVA_HOME", jdk);
        environment.put("JAVA", jdk + "/bin/java");
        environment.put("JAVAC", jdk + "/bin/javac");
        environment.put("VERSION", manifest.version());
        manifest.packages().forEach((name, version) ->
                environment.put(name.toUpperCase(Locale.ROOT).replace('-', '_') + "_VERSION", version));
        return builder;
    }

    @Override
    public synchronized void close() {
        sharedProcesses.values().forEach(DriverProcess::close);
    }
}
