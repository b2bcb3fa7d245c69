package hearsay.simulations.launcher.command;

import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A temporary directory that is staged here for another machine. Its files are exchanged as a map
/// from path to text.
final class StagingDirectory implements AutoCloseable {

    private final Path directory;

    StagingDirectory() throws IOException {
        directory = Files.createTempDirectory("hearsay-files");
    }

    Path directory() {
        return directory;
    }

    void write(Map<String, String> contents) throws IOException {
        for (var entry : contents.entrySet()) {
            Path file = directory.resolve(entry.getKey());
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, entry.getValue());
        }
    }

    Map<String, String> read() throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path file : paths.filter(Files::isRegularFile).toList())
                contents.put(directory.relativize(file).toString(), Files.readString(file));
        }
        return contents;
    }

    /// Deletes the directory.
    @Override
    public void close() throws IOException {
        LocalSystem.deleteRecursively(directory);
    }
}
