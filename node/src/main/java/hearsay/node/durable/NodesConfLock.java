package hearsay.node.durable;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Prevents two nodes from sharing one nodes.conf. The lock is held from before the file is first
/// read until the node stops; the kernel releases it if the process dies.
///
/// The lock is taken on the sibling file `nodes.conf.lock`, because each save replaces nodes.conf
/// and a lock stays with the old file. redis-server uses `flock`, so its lock and this one do not
/// exclude each other.
public final class NodesConfLock implements AutoCloseable {

    /// The file is locked by another node. The message is the one Redis prints before it exits.
    public static final class AlreadyLockedException extends IOException {
        AlreadyLockedException(Path file) {
            super(
                    "Sorry, the cluster configuration file "
                            + file.getFileName()
                            + " is already used by a different Redis Cluster node. Please make sure"
                            + " that different nodes use different cluster configuration files.");
        }
    }

    /// Lock files held by this process. POSIX releases a process's lock as soon as the process
    /// closes *any* descriptor of that file, so a second attempt in the same JVM must not even open
    /// it.
    private static final Set<Path> LOCKED_FILES = ConcurrentHashMap.newKeySet();

    private final Path lockFile;
    private final FileChannel channel;

    private NodesConfLock(Path lockFile, FileChannel channel) {
        this.lockFile = lockFile;
        this.channel = channel;
    }

    /// @param file nodes.conf itself, which need not exist; its directory must
    /// @throws AlreadyLockedException if another node holds the lock, in this process or another
    /// @throws IOException if the directory is missing or not writable
    public static NodesConfLock of(Path file) throws IOException {
        Path directory = parentOf(file).toRealPath();
        Path lockFile = directory.resolve(file.getFileName() + ".lock");
        if (!LOCKED_FILES.add(lockFile)) throw new AlreadyLockedException(file);
        FileChannel channel = null;
        try {
            channel =
                    FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!tryLock(channel)) throw new AlreadyLockedException(file);
            return new NodesConfLock(lockFile, channel);
        } catch (IOException e) {
            LOCKED_FILES.remove(lockFile);
            if (channel != null) channel.close();
            throw e;
        }
    }

    private static Path parentOf(Path file) {
        Path directory = file.toAbsolutePath().getParent();
        return directory == null ? file.toAbsolutePath() : directory;
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            @Nullable FileLock lock = channel.tryLock();
            return lock != null;
        } catch (OverlappingFileLockException _) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
        LOCKED_FILES.remove(lockFile);
    }
}
