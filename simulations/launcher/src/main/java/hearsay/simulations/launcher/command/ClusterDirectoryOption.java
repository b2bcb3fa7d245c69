package hearsay.simulations.launcher.command;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.launcher.process.LaunchRegistry;
import hearsay.simulations.launcher.process.StateFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The `--dir` option, which names the cluster's directory, and access to the state stored there.
class ClusterDirectoryOption {

    static final String LOCK_FILE = "hearsay.lock";

    private static final Path DEFAULT_DIR = Path.of(".hearsay");

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            defaultValue = ".hearsay",
            description = "The cluster's directory (default: ${DEFAULT-VALUE}).")
    private Path dir = DEFAULT_DIR;

    void setDirectory(Path directory) {
        dir = directory;
    }

    /// Returns true if the directory is the default one.
    boolean isDefault() {
        return dir.equals(DEFAULT_DIR);
    }

    Path directory() {
        return dir.toAbsolutePath().normalize();
    }

    /// Returns the directory as the user wrote it, for messages.
    Path displayPath() {
        return dir;
    }

    /// @throws CommandFailedException if nothing was launched there
    StateFile state() {
        Optional<StateFile> state = StateFile.read(directory());
        if (state.isEmpty()) requireNoAbandonedNodes();
        return state.orElseThrow(() ->
                new CommandFailedException(
                        CommandFailedException.NO_CLUSTER,
                        "No cluster in %s. Start one with %s up%s"
                                .formatted(dir, ProgramName.NAME, dirOption())));
    }

    /// Fails if nodes still run whose state has been deleted with the directory.
    void requireNoAbandonedNodes() {
        if (LaunchRegistry.runningIn(directory()).isEmpty()) return;
        throw new CommandFailedException(
                CommandFailedException.NO_CLUSTER,
                "The files of the cluster in %s are gone, but its nodes still run. Stop them with %s down%s"
                        .formatted(dir, ProgramName.NAME, dirOption()));
    }

    /// Returns ` --dir DIR` for commands suggested to the user, or an empty string for the default
    /// directory.
    String dirOption() {
        return isDefault() ? "" : " --dir " + ShellQuoting.quote(dir);
    }

    /// Acquires the lock that keeps two commands from changing the cluster at the same time.
    FileLock lock() throws IOException {
        FileChannel file = openLock();
        try {
            FileLock lock = file.tryLock();
            if (lock != null) return lock;
        } catch (OverlappingFileLockException _) {
            // This process already holds the lock, for another action from the web page.
        }
        file.close();
        throw new CommandFailedException(
                "Another hearsay command is changing the cluster in " + dir + ".");
    }

    private FileChannel openLock() throws IOException {
        try {
            Files.createDirectories(directory());
            return FileChannel.open(
                    directory().resolve(LOCK_FILE),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.WRITE);
        } catch (FileSystemException _) {
            throw new CommandFailedException(
                    CommandFailedException.INTERNAL_ERROR,
                    "Cannot write the cluster's files to %s. Change to a writable directory, or give one with --dir."
                            .formatted(directory()));
        }
    }
}
