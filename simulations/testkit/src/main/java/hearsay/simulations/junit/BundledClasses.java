package hearsay.simulations.junit;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/// The classes and resources that a [NodeClassLoader] sees: those of some [BundledJars], and those
/// of `hearsay:virtual-time` if the test has that dependency.
final class BundledClasses {

    private static final ClassLoader LOADER = BundledClasses.class.getClassLoader();

    /// The jars of nodes in the test's JVM, whose cluster bus and disks are in memory.
    private static final Pattern NODE_JARS =
            Pattern.compile(
                    "[^/]*jar|lib/(gossip|lua|client|faults|observer|testkit|bouncycastle|akka-actor|akka-slf4j|config|scala|slf4j|asm|netty).*");

    /// Only launched JVMs use these jars. Users would have to enable native access for Netty's, and
    /// Logback would compete with the kit's own provider for SLF4J.
    private static final Pattern ONLY_FOR_PROCESSES =
            Pattern.compile("netty-.*(epoll|kqueue|tcnative).*|logback-.*");

    /// The garbage collector closes the jars, together with their class loader.
    private final List<ZipFile> jars = new ArrayList<>();

    /// The jar that had the last class of each package. It nearly always has the next one too.
    private final Map<String, ZipFile> jarByDirectory = new ConcurrentHashMap<>();

    private BundledClasses(List<Path> files) {
        try {
            for (Path file : files)
                if (!ONLY_FOR_PROCESSES.matcher(file.toFile().getName()).matches())
                    jars.add(new ZipFile(file.toFile()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static BundledClasses ofNodes(BundledJars bundle) {
        return new BundledClasses(bundle.unpack(NODE_JARS.asMatchPredicate()));
    }

    static BundledClasses all(BundledJars bundle) {
        return new BundledClasses(bundle.unpack(_ -> true));
    }

    /// @param name the resource name, such as `akka/actor/Actor.class`
    /// @return the content, or null if there is no such resource
    byte @Nullable [] read(String name) throws IOException {
        String directory = name.substring(0, name.lastIndexOf('/') + 1);
        ZipFile likely = jarByDirectory.get(directory);
        byte[] content = likely == null ? null : read(likely, name);
        if (content != null) return content;
        for (ZipFile jar : jars) {
            content = read(jar, name);
            if (content == null) continue;
            jarByDirectory.put(directory, jar);
            return content;
        }
        URL url = findInVirtualTime(name);
        if (url == null) return null;
        try (var stream = url.openStream()) {
            return stream.readAllBytes();
        }
    }

    private static byte @Nullable [] read(ZipFile jar, String name) throws IOException {
        var entry = jar.getEntry(name);
        if (entry == null) return null;
        try (var stream = jar.getInputStream(entry)) {
            byte[] content = new byte[(int) entry.getSize()];
            new DataInputStream(stream).readFully(content);
            return content;
        }
    }

    List<URL> urls(String name) {
        List<URL> urls = new ArrayList<>();
        for (ZipFile jar : jars) if (jar.getEntry(name) != null) urls.add(urlOf(jar, name));
        URL url = findInVirtualTime(name);
        if (url != null) urls.add(url);
        return urls;
    }

    private static @Nullable URL findInVirtualTime(String name) {
        return name.startsWith("hearsay/simulations/virtual/") ? LOADER.getResource(name) : null;
    }

    private static URL urlOf(ZipFile jar, String name) {
        try {
            String entry = new URI(null, null, "/" + name, null).toASCIIString();
            return new URI("jar:" + Path.of(jar.getName()).toUri() + "!" + entry).toURL();
        } catch (URISyntaxException | MalformedURLException e) {
            throw new IllegalStateException(e);
        }
    }
}
