package hearsay.node.remote;

import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.CertificateDirectory;
import hearsay.node.certificate.Validity;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;

/// A cluster's certificate authority, stored as `ca.crt` and `ca.key` in a directory that all its
/// processes can read. The first process that needs it creates it.
public final class SharedCertificateAuthority {

    public static final String NAME = "ca";

    /// Validity of the CA certificate, longer than any experimental cluster lives.
    private static final Duration VALIDITY = Duration.ofDays(3650);

    private SharedCertificateAuthority() {}

    /// Loads or creates the CA in a directory. Concurrent processes and threads are serialized by a
    /// lock.
    ///
    /// @throws IOException if the CA can be neither read nor created
    public static CertificateAuthority loadOrCreate(Path directory) throws IOException {
        return whileLocked(directory, () -> readOrCreate(new CertificateDirectory(directory)));
    }

    interface Action<T> {
        T run() throws IOException;
    }

    static synchronized <T> T whileLocked(Path directory, Action<T> action) throws IOException {
        Files.createDirectories(directory);
        var lockFile = directory.resolve(NAME + ".lock");
        try (var file =
                        FileChannel.open(
                                lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var lock = file.lock()) {
            assert lock.isValid();
            return action.run();
        }
    }

    /// Call only while the directory is locked.
    static CertificateAuthority readOrCreate(CertificateDirectory directory) throws IOException {
        var now = Instant.now();
        var existing = directory.read(NAME);
        if (existing.isPresent() && !existing.get().isExpired(now))
            return new CertificateAuthority(existing.get());
        var created = CertificateAuthority.create("Hearsay cluster", Validity.of(now, VALIDITY));
        directory.write(NAME, created.identity());
        return created;
    }
}
