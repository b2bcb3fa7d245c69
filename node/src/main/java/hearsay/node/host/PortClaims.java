package hearsay.node.host;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The ports that the processes of one user have chosen, whether a node listens there now or not.
///
/// Each port is a byte of a common file, and its claim is a lock on that byte: it ends with the
/// process, however that ends. Where the file cannot be used, a claim holds in this process alone.
final class PortClaims {

    private final Map<Integer, Optional<FileLock>> ours = new HashMap<>();
    private @Nullable FileChannel common;

    boolean isOurs(int port) {
        return ours.containsKey(port);
    }

    /// @return false if a process has claimed the port already, this one included
    boolean claim(int port) {
        if (isOurs(port)) return false;
        try {
            if (common == null) common = open();
            FileLock lock = common.tryLock(port, 1, false);
            if (lock == null) return false;
            ours.put(port, Optional.of(lock));
        } catch (OverlappingFileLockException byAnotherClassLoader) {
            return false;
        } catch (IOException noFile) {
            ours.put(port, Optional.empty());
        }
        return true;
    }

    void release(int port) {
        Optional<FileLock> lock = ours.remove(port);
        try {
            if (lock != null && lock.isPresent()) lock.get().release();
        } catch (IOException failed) {
            // The claim ends with the process.
        }
    }

    /// The channel stays open: to close it would end all claims.
    private static FileChannel open() throws IOException {
        String name = "hearsay-ports-" + System.getProperty("user.name", "");
        return FileChannel.open(
                Path.of(System.getProperty("java.io.tmpdir", "/tmp")).resolve(name),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS);
    }
}
