package hearsay.simulations.junit;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The classes and resources of the nodes inside the test kit's jar, or of the simulator inside
/// that of `hearsay:virtual-time`. They are stored in a subdirectory, and classes have the suffix
/// `.classdata`, so that neither compilers nor class path scanners see them.
@SuppressWarnings("deprecation") // A jar entry's URL cannot be resolved as a URI.
final class BundledClasses {

    private static final ClassLoader LOADER = BundledClasses.class.getClassLoader();

    /// Netty's native transports stay out, because users would have to enable native access.
    private static final Pattern NATIVE_TRANSPORT =
            Pattern.compile("io/netty/channel/(epoll|kqueue)/");

    private final String directory;
    private final URL base;

    /// The bundle's jar, or null if it is not a jar on the file system, in which case resources are
    /// resolved against the base URL.
    private final @Nullable JarFile jar;

    /// Finds the classes that the bundle lacks. It defines none of them.
    private @Nullable URLClassLoader libraries;

    private BundledClasses(String directory, URL base, @Nullable JarFile jar) {
        this.directory = directory;
        this.base = base;
        this.jar = jar;
    }

    /// @param bundle `nodes` or `simulator`
    /// @return the store, or null if these classes are not bundled
    static @Nullable BundledClasses find(String bundle) {
        String directory = "META-INF/hearsay/" + bundle + "/";
        var indexUrl = LOADER.getResource(directory + "index");
        if (indexUrl == null) return null;
        try {
            var connection = indexUrl.openConnection();
            var jar =
                    connection instanceof JarURLConnection jarConnection
                                    && jarConnection.getJarFileURL().getProtocol().equals("file")
                            ? jarConnection.getJarFile()
                            : null;
            return new BundledClasses(directory, new URL(indexUrl, "."), jar);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Adds the classes of the jars in a directory tree, after the bundle's own.
    void addJarsIn(Path home) {
        List<URL> urls = new ArrayList<>();
        try (var jars = Files.newDirectoryStream(home.resolve("lib"), "*.jar")) {
            for (Path file : jars) urls.add(file.toUri().toURL());
            for (String name : List.of("node.jar", "sentinel.jar"))
                urls.add(home.resolve(name).toUri().toURL());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        libraries = new URLClassLoader(urls.toArray(URL[]::new), null);
    }

    /// @param name the resource name, such as `akka/actor/Actor.class`
    /// @return the content, or null if there is no such resource
    byte @Nullable [] read(String name) {
        try (var stream = open(storedName(name))) {
            return stream == null ? readFromLibraries(name) : stream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte @Nullable [] readFromLibraries(String name) throws IOException {
        URL url = libraries == null ? null : libraries.findResource(name);
        if (url == null || NATIVE_TRANSPORT.matcher(name).lookingAt()) return null;
        try (var stream = url.openStream()) {
            return stream.readAllBytes();
        }
    }

    private @Nullable InputStream open(String name) throws IOException {
        if (jar != null) {
            var entry = jar.getEntry(directory + name);
            return entry == null ? null : jar.getInputStream(entry);
        }
        return LOADER.getResourceAsStream(directory + name);
    }

    /// @return the URL, or null if there is no such resource
    @Nullable URL url(String name) {
        if (jar != null && jar.getEntry(directory + storedName(name)) == null) return null;
        if (jar == null && LOADER.getResource(directory + storedName(name)) == null) return null;
        try {
            return new URL(base, storedName(name));
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String storedName(String name) {
        if (!name.endsWith(".class")) return name;
        return name.substring(0, name.length() - "class".length()) + "classdata";
    }
}
