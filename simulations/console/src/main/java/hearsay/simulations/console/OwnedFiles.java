package hearsay.simulations.console;

import hearsay.simulations.story.BadStory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/// Knows which files in an output directory Hearsay has written, so that it replaces no other.
///
/// A hidden file lists each with its checksum. One that the user has changed since is the user's.
public final class OwnedFiles {

    private static final String LIST = ".hearsay-files";

    /// Stands for the checksum of a file whose writing may have been interrupted.
    private static final String UNFINISHED = "-";

    /// Writes files.
    public interface Writing {
        void run() throws IOException;
    }

    private final Path directory;
    private final Predicate<String> isOfEarlierRelease;

    /// @param isOfEarlierRelease recognizes by name the files of a release that kept no list
    public OwnedFiles(Path directory, Predicate<String> isOfEarlierRelease) {
        this.directory = directory;
        this.isOfEarlierRelease = isOfEarlierRelease;
    }

    /// Returns a message about the first of these files that exists and belongs to the user.
    public Optional<String> findConflict(Collection<String> names) throws IOException {
        Map<String, String> checksums = readList();
        for (String name : names) {
            Path file = directory.resolve(name);
            if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) continue;
            String listed = checksums.get(name);
            boolean isOwn =
                    Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                            && (listed == null
                                    ? checksums.isEmpty() && isOfEarlierRelease.test(name)
                                    : listed.equals(UNFINISHED) || listed.equals(checksumOf(file)));
            if (!isOwn)
                return Optional.of(
                        "--out would replace %s, which %s. Move that file, or name another directory."
                                .formatted(
                                        file,
                                        listed == null
                                                ? "Hearsay did not write"
                                                : "has been changed"));
        }
        return Optional.empty();
    }

    /// Runs an action that writes the files with these names, unless one of them is the user's.
    public void write(Collection<String> names, Writing action) throws IOException {
        Optional<String> conflict = findConflict(names);
        if (conflict.isPresent())
            throw new CommandFailedException(BadStory.EXIT_CODE, conflict.get());
        Map<String, String> checksums = readList();
        for (String name : names) checksums.put(name, UNFINISHED);
        writeList(checksums);
        action.run();
        for (String name : names) checksums.put(name, checksumOf(directory.resolve(name)));
        writeList(checksums);
    }

    /// Returns whether a file can be read, and has a text within its first 4 KB.
    public static boolean hasNearStart(Path file, String text) {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(4096), StandardCharsets.UTF_8).contains(text);
        } catch (IOException e) {
            return false;
        }
    }

    private Map<String, String> readList() throws IOException {
        Map<String, String> checksums = new TreeMap<>();
        if (!Files.exists(directory.resolve(LIST))) return checksums;
        for (String line :
                Files.readAllLines(directory.resolve(LIST), StandardCharsets.ISO_8859_1)) {
            String[] fields = line.strip().split(" ", 2);
            if (fields.length == 2) checksums.put(fields[1], fields[0]);
        }
        return checksums;
    }

    private void writeList(Map<String, String> checksums) throws IOException {
        Files.write(
                Files.createDirectories(directory).resolve(LIST),
                checksums.entrySet().stream()
                        .map(file -> file.getValue() + " " + file.getKey())
                        .toList());
    }

    private static String checksumOf(Path file) throws IOException {
        try (var in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream());
            return Long.toHexString(in.getChecksum().getValue());
        }
    }
}
