package hearsay.node.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.disk.FileDisk;
import hearsay.node.disk.FileNames;
import hearsay.node.keyspace.Glob;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Configuration file access backed by the real file system.
///
/// @param baseDirectory the working directory
/// @param input standard input
public record DiskConfigFiles(Path baseDirectory, InputStream input) implements ConfigFiles {

    @Override
    public String workingDirectory() {
        return FileNames.of(baseDirectory);
    }

    @Override
    public String read(String path) throws IOException {
        try {
            Path file = resolve(path);
            if (Files.isDirectory(file)) throw new IOException("Is a directory");
            return ConfigFileDecoder.of(Files.readAllBytes(file));
        } catch (NoSuchFileException | AccessDeniedException error) {
            throw withErrnoMessage(error);
        }
    }

    @Override
    public List<String> glob(String pattern) {
        return matching(pattern).stream().filter(path -> !isDirectory(path)).toList();
    }

    /// Returns whether a path or a pattern names a directory.
    public boolean hasDirectory(String pattern) {
        return matching(pattern).stream().anyMatch(this::isDirectory);
    }

    private boolean isDirectory(String path) {
        return Files.isDirectory(resolve(path));
    }

    private List<String> matching(String pattern) {
        List<String> matches = List.of(pattern.startsWith("/") ? "/" : "");
        for (String segment : ConfigTokenizer.splitOn(pattern, '/')) {
            if (!segment.isEmpty())
                matches =
                        matches.stream()
                                .flatMap(parent -> matchingChildren(parent, segment).stream())
                                .toList();
        }
        return matches.stream().sorted().toList();
    }

    @Override
    public String readStandardInput() throws IOException {
        return ConfigFileDecoder.of(input.readAllBytes());
    }

    @Override
    public String resolveDirectory(String path) throws IOException {
        try {
            Path directory = resolve(path).toRealPath();
            if (!Files.isDirectory(directory)) throw new IOException("Not a directory");
            if (!Files.isExecutable(directory)) throw new IOException("Permission denied");
            return FileNames.of(directory);
        } catch (NoSuchFileException | AccessDeniedException error) {
            throw withErrnoMessage(error);
        }
    }

    @Override
    public void checkWritable(String path) throws IOException {
        new FileDisk().openForAppend(path).close();
    }

    private List<String> matchingChildren(String parent, String segment) {
        String prefix = parent.isEmpty() || parent.endsWith("/") ? parent : parent + "/";
        List<String> matches = new ArrayList<>();
        if (!ConfigLines.isPattern(segment)) {
            if (Files.exists(resolve(prefix + segment))) matches.add(prefix + segment);
            return matches;
        }
        // A shell's pattern negates with `!`, and that of KEYS with `^`.
        byte[] pattern = segment.replace("[!", "[^").getBytes(ISO_8859_1);
        try (DirectoryStream<Path> children = Files.newDirectoryStream(resolve(prefix))) {
            for (Path child : children) {
                String path = FileNames.of(child);
                String name = path.substring(path.lastIndexOf('/') + 1);
                boolean hidden = name.startsWith(".") && !segment.startsWith(".");
                if (!hidden && Glob.matches(pattern, name.getBytes(ISO_8859_1))) {
                    matches.add(prefix + name);
                }
            }
        } catch (IOException _) {
            return List.of();
        }
        return matches;
    }

    private Path resolve(String path) {
        return FileNames.toPath(path.startsWith("/") ? path : workingDirectory() + "/" + path);
    }

    private static IOException withErrnoMessage(IOException error) {
        return new IOException(
                error instanceof AccessDeniedException
                        ? "Permission denied"
                        : "No such file or directory");
    }
}
