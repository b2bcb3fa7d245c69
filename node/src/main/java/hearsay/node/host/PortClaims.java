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

/// Port reservations shared by all processes of one user, whether or not a node is listening.
///
/// Each port corresponds to a byte of a shared file, and a claim is a lock on that byte, so it is
/// released however the process exits. If the file is unusable, claims apply only within this
/// process.
final class PortClaims {

    private final Map<Integer, Optional<FileLock>> claims = new HashMap<>();
    private @Nullable FileChannel sharedFile;

    boolean isClaimed(int port) {
        return claims.containsKey(port);
    }

    /// @return false if any process, including this one, has already claimed the port
    boolean claim(int port) {
        if (isClaimed(port)) return false;
        try {
            if (sharedFile == null) sharedFile = open();
            FileLock lock = sharedFile.tryLock(port, 1, false);
            if (lock == null) return false;
            claims.put(port, Optional.of(lock));
        } catch (OverlappingFileLockException _) {
            return false;
        } catch (IOException _) {
            claims.put(port, Optional.empty());
        }
        return true;
    }

    void release(int port) {
        Optional<FileLock> lock = claims.remove(port);
        try {
            if (lock != null && lock.isPresent()) lock.get().release();
        } catch (IOException _) {
            // The claim is released when the process exits.
        }
    }

    /// Opens the shared file. The channel is never closed, since that would release all claims.
    private static FileChannel open() throws IOException {
        String name = "hearsay-ports-" + System.getProperty("user.name", "");
        return FileChannel.open(
                Path.of(System.getProperty("java.io.tmpdir", "/tmp")).resolve(name),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE,
                LinkOption.NOFOLLOW_LINKS);
    }
}
