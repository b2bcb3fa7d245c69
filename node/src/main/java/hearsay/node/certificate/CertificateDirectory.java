package hearsay.node.certificate;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.node.disk.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/// A directory of PEM certificates and keys, `NAME.crt` and `NAME.key`, as Redis' `tls-` directives
/// and redis-cli expect them. The files are readable only by their owner.
public record CertificateDirectory(Path path) {

    public Path certificatePath(String name) {
        return path.resolve(name + ".crt");
    }

    public Path keyPath(String name) {
        return path.resolve(name + ".key");
    }

    /// Replaces both files. The key is written first, because a certificate without its key is
    /// useless.
    public void write(String name, Identity identity) throws IOException {
        Files.createDirectories(path);
        SecretFile.write(keyPath(name), identity.keyPem().getBytes(US_ASCII));
        SecretFile.write(certificatePath(name), identity.certificatePem().getBytes(US_ASCII));
    }

    /// Reads a previously written identity, or returns empty if there is none.
    ///
    /// @throws IOException if the files cannot be read or parsed
    public Optional<Identity> read(String name) throws IOException {
        try {
            return Optional.of(
                    Identity.parse(
                            Files.readString(certificatePath(name), US_ASCII),
                            Files.readString(keyPath(name), US_ASCII)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IllegalArgumentException malformed) {
            throw new IOException(certificatePath(name) + ": " + malformed.getMessage(), malformed);
        }
    }
}
