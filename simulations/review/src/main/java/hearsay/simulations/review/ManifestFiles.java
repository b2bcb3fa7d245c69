package hearsay.simulations.review;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.deployment.input.InventoryReader;
import hearsay.simulations.review.manifest.ManifestReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Collects manifests from files and directories. A file that is named twice is read once.
final class ManifestFiles {

    private static final int MAX_FILES = 1000;
    private static final int MAX_ENTRIES = 100_000;
    private static final int MAX_MEGABYTES = 64;

    private final Map<String, String> texts = new LinkedHashMap<>();
    private final Set<Path> seen = new HashSet<>();
    private long length;

    static boolean isDirectory(String name) {
        return !name.equals("-") && Files.isDirectory(Path.of(name));
    }

    /// Returns the content of each file, by its name in messages.
    Map<String, String> texts() {
        return texts;
    }

    /// @param name a file, a directory, or `-` for standard input
    void read(String name) {
        if (!isDirectory(name)) {
            add(name, InventoryReader.readText(name));
            return;
        }
        boolean hasManifest = false;
        for (Path file : list(Path.of(name))) {
            String text = InventoryReader.readText(file.toString());
            count(text);
            if (!ManifestReader.looksLikeManifest(text)) continue;
            hasManifest = true;
            put(file.toString(), text);
        }
        if (!hasManifest)
            throw new CommandFailedException(
                    CommandFailedException.INVALID_FILE,
                    "The directory %s has no .yaml, .yml or .json file with apiVersion. Name the directory of the manifests."
                            .formatted(name));
    }

    void add(String name, String text) {
        count(text);
        put(name, text);
    }

    private void put(String name, String text) {
        if (seen.add(Path.of(name).toAbsolutePath().normalize()))
            texts.put(InventoryReader.sourceName(name), text);
    }

    private void count(String text) {
        length += text.length();
        if (length > (long) MAX_MEGABYTES << 20)
            throw new CommandFailedException(
                    CommandFailedException.INVALID_FILE,
                    "The manifests have more than %s MB. Provide those of one installation."
                            .formatted(MAX_MEGABYTES));
    }

    /// Hidden files and directories, such as `.git`, are left out.
    private static List<Path> list(Path directory) {
        try (Stream<Path> entries = Files.walk(directory.toRealPath())) {
            Path root = directory.toRealPath();
            List<Path> all = entries.limit(MAX_ENTRIES + 1L).map(root::relativize).toList();
            List<Path> files =
                    all.stream()
                            .filter(path -> path.toString().matches("(?i).*\\.(ya?ml|json)"))
                            .filter(path -> !path.toString().matches("(.*[/\\\\])?\\..*"))
                            .map(directory::resolve)
                            .filter(Files::isRegularFile)
                            .sorted()
                            .toList();
            if (all.size() > MAX_ENTRIES || files.size() > MAX_FILES)
                throw new CommandFailedException(
                        CommandFailedException.INVALID_FILE,
                        "The directory %s has more than %s manifests or %s entries. Name that of one installation."
                                .formatted(directory, MAX_FILES, MAX_ENTRIES));
            return files;
        } catch (IOException | UncheckedIOException e) {
            throw new CommandFailedException(
                    CommandFailedException.INVALID_FILE,
                    "Cannot read the directory %s: %s".formatted(directory, e.getMessage()));
        }
    }
}
