package hearsay.simulations.simulator.run.syntax;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Lists the files in a resource directory, inside a jar or on the file system.
public final class ResourceDirectory {

    private ResourceDirectory() {}

    /// Returns the file names without their suffix, in alphabetical order.
    ///
    /// @param anchor a class packaged with the resources
    /// @param path the absolute resource path of the directory
    /// @param suffix the required suffix; other files are skipped
    public static List<String> names(Class<?> anchor, String path, String suffix) {
        URL directory = anchor.getResource(path);
        if (directory == null)
            throw new IllegalStateException("there is no resource directory " + path);
        try {
            URI uri = directory.toURI();
            if (!uri.getScheme().equals("jar")) return names(Path.of(uri), suffix);
            // Opening a jar by its URI would fail while another thread has it open.
            var entry = (JarURLConnection) directory.openConnection();
            try (FileSystem jar =
                    FileSystems.newFileSystem(Path.of(entry.getJarFileURL().toURI()))) {
                return names(jar.getPath("/" + entry.getEntryName()), suffix);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<String> names(Path directory, String suffix) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(suffix))
                    .map(name -> name.substring(0, name.length() - suffix.length()))
                    .sorted()
                    .toList();
        }
    }
}
