package hearsay.simulations.review.pods;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import hearsay.simulations.console.CommandFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The scripts and configuration files of an image, which the user has copied to a directory.
///
/// Symbolic links are left out, because they could lead to the user's other files. So are large
/// files: they are programs, and the copy has its own. A script that misses either is noticed.
///
/// @param entries relative paths, each directory before its content
record ImageFiles(Path directory, List<Path> entries) {

    private static final long MAX_FILE_BYTES = 1 << 20;

    /// Each container gets its own copy, within the sandbox's disk limit.
    private static final long MAX_TOTAL_BYTES = 16 << 20;

    private static final int MAX_ENTRIES = 5000;
    private static final Path VARIABLES = Path.of("image.env");

    /// @throws CommandFailedException if the directory cannot be read, or has too much
    static ImageFiles list(Path given) {
        try {
            Path directory = given.toRealPath();
            List<Path> entries;
            try (Stream<Path> found =
                    Files.find(
                            directory,
                            Integer.MAX_VALUE,
                            (_, file) ->
                                    file.isDirectory()
                                            || (file.isRegularFile()
                                                    && file.size() <= MAX_FILE_BYTES))) {
                entries = found.skip(1).limit(MAX_ENTRIES + 1).toList();
            }
            long bytes = 0;
            for (Path entry : entries) if (Files.isRegularFile(entry)) bytes += Files.size(entry);
            if (entries.size() > MAX_ENTRIES || bytes > MAX_TOTAL_BYTES)
                throw CommandFailedException.usage(
                        "%s has more than %s files or %s MB. Keep only the image's scripts and configuration files there."
                                .formatted(given, MAX_ENTRIES, MAX_TOTAL_BYTES >> 20));
            return new ImageFiles(directory, entries.stream().map(directory::relativize).toList());
        } catch (IOException | UncheckedIOException e) {
            throw CommandFailedException.usage(
                    "Cannot read the image's files in %s: %s".formatted(given, e));
        }
    }

    /// Returns the image's own variables, from the lines `NAME=VALUE` of the file `image.env`.
    Map<String, String> variables() {
        Map<String, String> variables = new LinkedHashMap<>();
        if (!entries.contains(VARIABLES)) return variables;
        try {
            for (String line : Files.readAllLines(directory.resolve(VARIABLES))) {
                String[] parts = line.split("=", 2);
                // The copy's programs are not where the image has them.
                if (parts.length == 2 && !parts[0].equals("PATH"))
                    variables.put(parts[0], parts[1]);
            }
            return variables;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Adds the files to the root directory of a stand-in, whose own files stay.
    void addTo(Path root) {
        try {
            for (Path entry : entries) {
                Path source = directory.resolve(entry);
                Path target = root.resolve(entry);
                if (isTaken(target, root)) continue;
                if (Files.isDirectory(source)) StagedFiles.directory(target);
                else
                    StagedFiles.write(
                            target,
                            Files.readAllBytes(source),
                            Files.isExecutable(source)
                                    ? StagedFiles.EXECUTABLE
                                    : StagedFiles.READABLE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// A link of the stand-in, such as `/var/run`, leads out of the stage as this JVM sees it.
    private static boolean isTaken(Path target, Path root) {
        for (Path parent = target.getParent();
                parent != null && !parent.equals(root);
                parent = parent.getParent())
            if (!Files.isDirectory(parent, NOFOLLOW_LINKS)) return true;
        return Files.exists(target, NOFOLLOW_LINKS);
    }
}
