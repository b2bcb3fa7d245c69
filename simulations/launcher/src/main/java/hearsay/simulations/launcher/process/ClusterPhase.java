package hearsay.simulations.launcher.process;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.LocalSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/// The step of its life that a launched cluster is in, stored as `hearsay.phase`. A command writes
/// it before it acts, so that the next command can finish the work if that one is killed.
public enum ClusterPhase {
    /// The first `up` has not formed the cluster yet.
    LAUNCHING,
    /// The cluster is meant to run. This phase has no file.
    UP,
    /// `down` has begun, and no start has been completed since. Nodes may still be saving.
    DOWN,
    /// The cluster's files are being deleted.
    PURGING;

    private static final String FILE_NAME = "hearsay.phase";

    public static ClusterPhase of(Path directory) {
        Path file = directory.resolve(FILE_NAME);
        try {
            return valueOf(Files.readString(file).strip());
        } catch (NoSuchFileException _) {
            return UP;
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailedException(
                    "Cannot parse %s (%s). Delete it.".formatted(file, e.getMessage()));
        }
    }

    public void enter(Path directory) throws IOException {
        Path file = directory.resolve(FILE_NAME);
        if (this == UP) Files.deleteIfExists(file);
        else LocalSystem.replaceAtomically(file, List.of(name()));
    }
}
