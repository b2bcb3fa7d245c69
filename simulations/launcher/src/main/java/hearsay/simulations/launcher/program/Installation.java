package hearsay.simulations.launcher.program;

import java.io.File;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The location of the jars and AOT caches from which JVMs are launched. The `hearsay` script names
/// it in system properties. The test kit sets it here, because those belong to its user.
public final class Installation {
    static final String HOME_PROPERTY = "hearsay.node.home";

    /// The system property that overrides the AOT cache path, by default node.aot beside node.jar.
    private static final String AOT_CACHE_PROPERTY = "hearsay.node.aot";

    private static volatile @Nullable Path unpacked;

    private Installation() {}

    /// Selects a directory that the test kit has unpacked. Its lib/ also has the launcher's jars.
    public static void use(Path directory) {
        unpacked = directory;
    }

    /// Returns the directory with node.jar, lib/ and jvm.options.
    static Path home() {
        Path directory = unpacked;
        return directory != null
                ? directory
                : Path.of(System.getProperty(HOME_PROPERTY, "node/target"));
    }

    /// Returns the AOT cache of nodes, which need not exist.
    public static Path nodeCache() {
        if (unpacked == null)
            return Path.of(
                    System.getProperty(AOT_CACHE_PROPERTY, home().resolve("node.aot").toString()));
        // Only the build of the JVM that has recorded a cache accepts it.
        int jdk = System.getProperty("java.home", "").hashCode();
        return home().resolve("%s-%x-node.aot".formatted(Runtime.version(), jdk));
    }

    /// A JVM loads all classes of its cache, so those of remoting are in a separate one.
    public static Path akkaCache() {
        return Path.of(nodeCache().toString().replaceFirst("node\\.aot$", "akka.aot"));
    }

    /// Returns the class path on which another JVM finds the launcher's classes.
    public static String launcherClassPath() {
        if (unpacked == null) return System.getProperty("java.class.path", "");
        return home().resolve("node.jar") + File.pathSeparator + home().resolve("lib/*");
    }
}
