package hearsay.simulations.launcher.command;

import hearsay.gossip.model.Slot;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.StateDirectory;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.reshard.MergedTopology;
import hearsay.simulations.launcher.reshard.SlotMove;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The record of an unfinished rollback. The nodes cannot replace it: to them, a slot on its way
/// back looks like any other migration.
///
/// The file is named after the ID of a source, so it is found with `--dir` and with any `--port`.
///
/// @param held the moves that were open when the rollback first started
/// @param pinned the IDs of the targets on which the rollback turns off replica migration
record RollbackJournal(List<SlotMove> held, List<String> pinned) {

    /// Returns the journal of this cluster, if it has an unfinished rollback.
    static Optional<RollbackJournal> find(MergedTopology topology) {
        return topology.nodes().stream()
                .map(node -> fileOf(node.id()))
                .filter(Files::exists)
                .findFirst()
                .map(RollbackJournal::read);
    }

    Path file() {
        return fileOf(held.getFirst().from());
    }

    /// @throws CommandFailedException if the file cannot be written
    void write() {
        List<String> lines = new ArrayList<>();
        for (var move : held)
            lines.add("held %s %s %s".formatted(move.slot(), move.from(), move.to()));
        for (String id : pinned) lines.add("pinned " + id);
        try {
            Files.createDirectories(directory());
        } catch (IOException e) {
            throw CommandFailedException.cannotWrite(directory(), e);
        }
        LocalSystem.replaceAtomically(file(), lines);
    }

    void delete() {
        try {
            if (Files.exists(file())) Files.delete(file());
        } catch (IOException e) {
            throw new CommandFailedException("Cannot delete " + file() + ": " + e.getMessage());
        }
    }

    private static RollbackJournal read(Path file) {
        List<SlotMove> held = new ArrayList<>();
        List<String> pinned = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(file)) {
                String[] words = line.split(" ", -1);
                if (line.matches("pinned \\S+")) pinned.add(words[1]);
                else if (line.matches("held \\d{1,5} \\S+ \\S+")
                        && Slot.isValid(Integer.parseInt(words[1])))
                    held.add(new SlotMove(Integer.parseInt(words[1]), words[2], words[3]));
                else throw new IOException("invalid line '" + line + "'");
            }
            if (held.isEmpty()) throw new IOException("it names no slot");
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Cannot read %s, the record of an interrupted rollback: %s. Delete it, and see who owns the slots before you move them."
                            .formatted(file, e.getMessage()));
        }
        return new RollbackJournal(held, pinned);
    }

    /// The ID comes from a server, so it must not be able to name another directory.
    private static Path fileOf(String nodeId) {
        return directory().resolve(nodeId.replaceAll("\\W", "_"));
    }

    private static Path directory() {
        return StateDirectory.path().resolve("rollbacks");
    }
}
