package hearsay.simulations.console;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/// Knows which files in an output directory Hearsay has written, so that it replaces and deletes no
/// other.
///
/// A hidden file lists each with its checksum. One that the user has changed since is the user's. A
/// name that ends in `/` is a subdirectory that belongs to the same result, and has a list of its
/// own.
public final class OwnedFiles {

    private static final String LIST = ".hearsay-files";

    /// Stands for the checksum of a file whose writing may have been interrupted.
    private static final String UNFINISHED = "-";

    private final Path directory;
    private final Predicate<String> isOfEarlierRelease;
    private final Predicate<Path> isInput;

    /// @param isOfEarlierRelease recognizes by name the files of a release that kept no list
    public OwnedFiles(Path directory, Predicate<String> isOfEarlierRelease) {
        this(directory, isOfEarlierRelease, _ -> false);
    }

    /// @param isInput recognizes the files that the command may have read, which are never deleted
    public OwnedFiles(
            Path directory, Predicate<String> isOfEarlierRelease, Predicate<Path> isInput) {
        this.isInput = isInput;
        this.directory = directory;
        this.isOfEarlierRelease = isOfEarlierRelease;
    }

    /// Returns a message about the first of these files that exists and belongs to the user.
    public Optional<String> findConflict(Collection<String> names) throws IOException {
        Map<String, String> checksums = readList();
        for (String name : names) {
            Path file = directory.resolve(name);
            if (isFolder(name) || !Files.exists(file, LinkOption.NOFOLLOW_LINKS)) continue;
            String listed = checksums.get(name);
            boolean isOwn =
                    Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                            && (listed == null
                                    ? checksums.isEmpty() && isOfEarlierRelease.test(name)
                                    : isUnchanged(file, listed));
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

    /// Runs an action that writes the files with these names, unless one of them is the user's. The
    /// other files of the previous result are deleted.
    public void write(Collection<String> names, FileException.Writing action) throws IOException {
        Optional<String> conflict = findConflict(names);
        if (conflict.isPresent()) throw CommandFailedException.usage(conflict.get());
        Map<String, String> checksums = deleteAllExcept(names);
        for (String name : names) checksums.put(name, UNFINISHED);
        writeList(checksums);
        FileException.naming(directory, action);
        for (String name : names)
            if (!isFolder(name)) checksums.put(name, checksumOf(directory.resolve(name)));
        writeList(checksums);
    }

    /// Makes a subdirectory a part of the current result.
    public void addFolder(String name) throws IOException {
        Map<String, String> checksums = readList();
        // A first entry would disown the files of a release that kept no list.
        if (checksums.isEmpty()) return;
        checksums.put(name + "/", UNFINISHED);
        writeList(checksums);
    }

    /// Returns the entries of the list whose files remain. The list may come from someone else, so
    /// it only selects among the directory's own entries, and no link is followed.
    private Map<String, String> deleteAllExcept(Collection<String> names) throws IOException {
        Map<String, String> checksums = readList();
        Map<String, String> remaining = new TreeMap<>();
        if (checksums.isEmpty()) return remaining;
        for (Path file : entries()) {
            boolean isFolder = Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS);
            String name = file.getFileName() + (isFolder ? "/" : "");
            String listed = checksums.get(name);
            if (listed == null || names.contains(name)) continue;
            if (isFolder) new OwnedFiles(file, _ -> false, isInput).deleteFolder();
            else if (isUnchanged(file, listed) && !isInput.test(file)) Files.delete(file);
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) remaining.put(name, listed);
        }
        return remaining;
    }

    private void deleteFolder() throws IOException {
        if (deleteAllExcept(List.of()).isEmpty()) Files.deleteIfExists(directory.resolve(LIST));
        if (entries().isEmpty()) Files.delete(directory);
    }

    private List<Path> entries() throws IOException {
        try (var files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static boolean isFolder(String name) {
        return name.endsWith("/");
    }

    private static boolean isUnchanged(Path file, String listed) throws IOException {
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                && (listed.equals(UNFINISHED) || listed.equals(checksumOf(file)));
    }

    /// Returns whether a file can be read, and has a text within its first 4 KB.
    public static boolean hasNearStart(Path file, String text) {
        try (var in = Files.newInputStream(file)) {
            return new String(in.readNBytes(4096), StandardCharsets.UTF_8).contains(text);
        } catch (IOException _) {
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

    /// Replaces the list in one step. If a full disk truncated it, all files would become the
    /// user's.
    private void writeList(Map<String, String> checksums) throws IOException {
        List<String> lines =
                checksums.entrySet().stream()
                        .map(file -> file.getValue() + " " + file.getKey())
                        .toList();
        Path draft = Files.createDirectories(directory).resolve(LIST + ".part");
        Files.deleteIfExists(draft);
        FileException.naming(directory, () -> Files.write(draft, lines));
        Files.move(draft, directory.resolve(LIST), StandardCopyOption.ATOMIC_MOVE);
    }

    private static String checksumOf(Path file) throws IOException {
        try (var in = new CheckedInputStream(Files.newInputStream(file), new CRC32())) {
            in.transferTo(OutputStream.nullOutputStream());
            return Long.toHexString(in.getChecksum().getValue());
        }
    }
}
