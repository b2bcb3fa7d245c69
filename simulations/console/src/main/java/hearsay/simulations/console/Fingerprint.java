package hearsay.simulations.console;

import java.io.IOException;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipFile;

/// Identifies programs by their content, whatever their paths and the times of their files.
public final class Fingerprint {

    private Fingerprint() {}

    public static String ofText(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /// Covers every jar and directory with classes of Hearsay.
    public static String ofHearsay() throws IOException {
        List<Path> roots = new ArrayList<>();
        for (URL url :
                Collections.list(Fingerprint.class.getClassLoader().getResources("hearsay/"))) {
            URL root =
                    url.openConnection() instanceof JarURLConnection entry
                            ? entry.getJarFileURL()
                            : url;
            try {
                roots.add(Path.of(root.toURI()));
            } catch (URISyntaxException | FileSystemNotFoundException e) {
                throw new IOException("cannot identify the build of Hearsay in " + root, e);
            }
        }
        if (roots.isEmpty())
            throw new IOException(
                    "cannot identify the build of Hearsay, because its jar lists no directories");
        return ofFiles(roots);
    }

    /// @param paths executables, jars or directories
    public static String ofFiles(List<Path> paths) throws IOException {
        // With `--class-path .`, an experiment's own output is below the directory.
        return ofFiles(paths, Fingerprint::isOutput);
    }

    /// Covers jars, and only the class files in directories.
    public static String ofClasses(List<Path> paths) throws IOException {
        return ofFiles(paths, file -> !file.toString().endsWith(".class"));
    }

    private static String ofFiles(List<Path> paths, Predicate<Path> isIgnored) throws IOException {
        var listing = new StringBuilder();
        for (Path path : paths)
            try (Stream<Path> files = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    if (!file.equals(path) && isIgnored.test(file)) continue;
                    listing.append(path.relativize(file))
                            .append(' ')
                            .append(checksumsOf(file))
                            .append('\n');
                }
            }
        return ofText(listing.toString());
    }

    private static boolean isOutput(Path file) {
        return !file.toString().endsWith(".class")
                && Stream.of("sweep.journal", ".hearsay-files")
                        .anyMatch(mark -> Files.exists(file.resolveSibling(mark)));
    }

    private static String checksumsOf(Path file) throws IOException {
        if (file.toString().endsWith(".jar"))
            try (var jar = new ZipFile(file.toFile())) {
                return jar.stream()
                        .map(entry -> entry.getName() + " " + entry.getCrc())
                        .sorted()
                        .collect(Collectors.joining("\n"));
            }
        try (var in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
            return in.transferTo(OutputStream.nullOutputStream())
                    + " "
                    + in.getChecksum().getValue();
        }
    }
}
