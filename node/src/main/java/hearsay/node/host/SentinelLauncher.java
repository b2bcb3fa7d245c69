package hearsay.node.host;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarFile;

/// Launches the Sentinel for `redis-server sentinel.conf --sentinel`.
///
/// This module cannot depend on the Sentinel module above it, so it loads that module's jar from
/// the directory of node.jar, if it is there.
public final class SentinelLauncher {

    private static final String JAR_NAME = "sentinel.jar";

    private SentinelLauncher() {}

    /// Hands the process over to the Sentinel's main method.
    ///
    /// @throws StartupException if the Sentinel is unavailable; the message names the command to
    ///   use instead
    public static void run(String[] arguments) throws StartupException {
        try {
            var source = SentinelLauncher.class.getProtectionDomain().getCodeSource();
            var jar = Path.of(source.getLocation().toURI()).resolveSibling(JAR_NAME);
            if (!Files.exists(jar)) throw unavailableError();
            var loader =
                    new URLClassLoader(
                            new URL[] {jar.toUri().toURL()},
                            SentinelLauncher.class.getClassLoader());
            Thread.currentThread().setContextClassLoader(loader);
            loader.loadClass(mainClass(jar))
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) arguments);
        } catch (IOException | URISyntaxException | ReflectiveOperationException _) {
            throw unavailableError();
        }
    }

    private static String mainClass(Path jar) throws IOException {
        try (var file = new JarFile(jar.toFile())) {
            return file.getManifest().getMainAttributes().getValue(Attributes.Name.MAIN_CLASS);
        }
    }

    private static StartupException unavailableError() {
        return new StartupException(
                "--sentinel is not available in this installation: run ./hearsay sentinel FILE");
    }
}
