package hearsay.simulations.virtual;

import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;

/// Finds a scenario, or a directory of them, among the resources of a test.
final class ScenarioResources {
    private ScenarioResources() {}

    /// Returns the path of a resource. Returns the name itself if there is no such resource, or if
    /// it denotes a file or something built in.
    static String locate(String name, boolean isProtocolTest) throws IOException {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        if (loader == null || Files.exists(Path.of(name))) return name;
        URL resource = loader.getResource(name.startsWith("/") ? name.substring(1) : name);
        if (resource == null && name.endsWith(".conf") && !Path.of(name).isAbsolute())
            throw new IllegalArgumentException(
                    "%s: there is no such file in %s, and no such resource; name a resource by its path below src/test/resources"
                            .formatted(name, Path.of("").toAbsolutePath()));
        if (resource == null || isBuiltIn(name, isProtocolTest)) return name;
        try {
            if (resource.getProtocol().equals("file")) return Path.of(resource.toURI()).toString();
            if (resource.openConnection() instanceof JarURLConnection entry)
                return unpackResources(Path.of(entry.getJarFileURL().toURI()))
                        .resolve(entry.getEntryName())
                        .toString();
        } catch (URISyntaxException e) {
            throw new IOException("cannot read " + resource, e);
        }
        throw new IllegalArgumentException(
                resource + " is neither in a directory nor in a jar; copy it to a file");
    }

    private static boolean isBuiltIn(String name, boolean isProtocolTest) {
        if (isProtocolTest) return !ScenarioCatalogue.protocolNames(name).isEmpty();
        return ScenarioCatalogue.names().contains(name)
                || ScenarioCatalogue.knownBugNames().contains(name)
                || ScenarioCatalogue.protocolNames().contains(name);
    }

    /// Copies all but the classes of a jar, because a scenario can name other files by relative
    /// paths. The copy lasts until the JVM exits.
    private static Path unpackResources(Path jar) throws IOException {
        Path directory = Files.createTempDirectory("hearsay-scenarios");
        directory.toFile().deleteOnExit();
        try (var archive = FileSystems.newFileSystem(jar);
                var entries = Files.walk(archive.getPath("/"))) {
            for (Path entry : entries.skip(1).toList()) {
                Path copy = directory.resolve(entry.toString().substring(1)).normalize();
                if (copy.startsWith(directory) && !entry.toString().endsWith(".class"))
                    Files.copy(entry, copy).toFile().deleteOnExit();
            }
        }
        return directory;
    }
}
