package hearsay.simulations.launcher.process;

import hearsay.simulations.console.StateDirectory;
import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// Copies of the [StateFile]s of `up`, in `~/.local/state/hearsay/launches`. They let a launch be
/// found and stopped after its directory was deleted. The first line of each names that directory.
public final class LaunchRegistry {

    private LaunchRegistry() {}

    /// Makes the state of a directory be copied from now on.
    public static void add(Path directory) {
        try {
            Files.createDirectories(home());
            if (!Files.exists(entryOf(directory))) Files.writeString(entryOf(directory), "");
            StateFile.read(directory).ifPresent(state -> update(directory, state));
        } catch (IOException _) {
            // A launch works without its copy, also if the home directory is read-only.
        }
    }

    static void update(Path directory, StateFile state) {
        if (!Files.isWritable(entryOf(directory))) return;
        List<String> lines =
                new ArrayList<>(List.of(directory.toAbsolutePath().normalize().toUri().toString()));
        lines.addAll(state.lines());
        LocalSystem.replaceAtomically(entryOf(directory), lines);
    }

    public static void remove(Path directory) {
        var _ = entryOf(directory).toFile().delete();
    }

    /// Returns the nodes that were launched in a directory, and that still run.
    public static List<LaunchedMember> runningIn(Path directory) {
        return runningOf(read(entryOf(directory)));
    }

    /// Returns the copy of a directory's state, if one of its nodes still runs.
    public static Optional<StateFile> runningStateOf(Path directory) {
        List<String> entry = read(entryOf(directory));
        return runningOf(entry).isEmpty()
                ? Optional.empty()
                : Optional.of(StateFile.parse(entry.subList(1, entry.size())));
    }

    /// Returns the directories of all launches with a running node.
    public static List<Path> directories() {
        try (Stream<Path> entries = Files.list(home())) {
            return entries.map(LaunchRegistry::read)
                    .filter(lines -> !runningOf(lines).isEmpty())
                    .map(lines -> Path.of(URI.create(lines.getFirst())))
                    .sorted()
                    .toList();
        } catch (IOException | IllegalArgumentException _) {
            return List.of();
        }
    }

    private static List<LaunchedMember> runningOf(List<String> entry) {
        try {
            return StateFile.parse(entry.stream().skip(1).toList()).members().stream()
                    .filter(member -> member.process().isPresent())
                    .toList();
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }

    private static List<String> read(Path entry) {
        try {
            return Files.readAllLines(entry);
        } catch (IOException _) {
            return List.of();
        }
    }

    private static Path entryOf(Path directory) {
        byte[] name =
                directory.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8);
        return home().resolve(UUID.nameUUIDFromBytes(name).toString());
    }

    private static Path home() {
        return StateDirectory.path().resolve("launches");
    }
}
