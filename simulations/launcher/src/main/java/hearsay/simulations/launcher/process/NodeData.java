package hearsay.simulations.launcher.process;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The data files in a node's directory.
public record NodeData(ProcessDirectory directory) {

    /// Matches the configuration, the log, and snapshots that were never completed.
    private static final Pattern WITHOUT_DATA =
            Pattern.compile("(nodes|redis|sentinel)\\.conf.*|node\\.log|pid|temp-.*|.*\\.manifest");

    /// Returns whether any file may have data. A file of an unknown kind counts.
    public boolean exists() {
        if (!Files.isDirectory(directory.path())) return false;
        try (Stream<Path> files = Files.walk(directory.path())) {
            return files.filter(file -> !Files.isDirectory(file)).anyMatch(NodeData::mayHaveData);
        } catch (IOException | UncheckedIOException _) {
            return true;
        }
    }

    private static boolean mayHaveData(Path file) {
        String name = String.valueOf(file.getFileName());
        if (WITHOUT_DATA.matcher(name).matches()) return false;
        if (name.endsWith(".aof") && file.toFile().length() == 0) return false;
        return SnapshotSummary.read(file).filter(SnapshotSummary::isEmpty).isEmpty();
    }

    /// Returns whether a node that is not running was killed or has crashed. A server deletes its
    /// pid file in an orderly shutdown.
    public boolean hasCrashed() {
        return Files.exists(pidFile());
    }

    public void forgetCrash() throws IOException {
        Files.deleteIfExists(pidFile());
    }

    private Path pidFile() {
        return directory.path().resolve("pid");
    }

    /// Returns whether the node loads its AOF when it starts, and ignores its snapshot.
    boolean loadsAof() {
        return directory.valueOf(NodeKind.HEARSAY, "appendonly").orElse("").equalsIgnoreCase("yes");
    }

    /// Returns whether the node's configuration makes it save when it gets SIGTERM.
    boolean isPersistent() {
        return loadsAof() || !directory.readDirective(NodeKind.HEARSAY, "save").equals(List.of(""));
    }

    Optional<SnapshotSummary> snapshot() {
        return SnapshotSummary.read(snapshotFile());
    }

    private Path snapshotFile() {
        return directory
                .path()
                .resolve(directory.valueOf(NodeKind.HEARSAY, "dbfilename").orElse("dump.rdb"));
    }

    /// Replaces the snapshot with a copy of another node's. The old one gets the suffix `.old`.
    void copySnapshotFrom(NodeData other) {
        Path file = snapshotFile();
        Path copy = directory.path().resolve("temp-copy.rdb");
        try {
            Files.copy(other.snapshotFile(), copy, StandardCopyOption.REPLACE_EXISTING);
            try (var channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            if (Files.exists(file))
                Files.move(file, Path.of(file + ".old"), StandardCopyOption.ATOMIC_MOVE);
            Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw CommandFailedException.cannotWrite(file, e);
        }
    }

    /// Returns the size of the snapshots that are being written.
    long pendingBytes() {
        try (Stream<Path> files = Files.list(directory.path())) {
            return files.filter(file -> String.valueOf(file.getFileName()).startsWith("temp-"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        } catch (IOException | UncheckedIOException _) {
            return 0;
        }
    }
}
