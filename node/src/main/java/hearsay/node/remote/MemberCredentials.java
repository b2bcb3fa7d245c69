package hearsay.node.remote;

import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.CertificateDirectory;
import hearsay.node.certificate.Identity;
import hearsay.node.certificate.MutualTls;
import hearsay.node.certificate.Pem;
import hearsay.node.disk.SecretFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Optional;

/// The identity that a JVM presents to the others, and the certificate of the authority that it
/// trusts.
public record MemberCredentials(Identity identity, X509Certificate authority) {
    private static final String FILE_NAME = "member.pem";

    public static MemberCredentials issuedBy(CertificateAuthority authority) {
        return new MemberCredentials(
                MutualTls.issueMember(authority), authority.identity().certificate());
    }

    /// Returns the credentials that all JVMs share which use the [SharedCertificateAuthority] in a
    /// directory. They are kept in a file, because the first elliptic-curve operation of a JVM
    /// takes half a second. Each of these JVMs can read the authority's key, so separate
    /// certificates would not be safer.
    public static MemberCredentials loadOrCreate(Path directory) throws IOException {
        var saved = read(directory);
        if (saved.isPresent()) return saved.get();
        return SharedCertificateAuthority.whileLocked(directory, () -> readOrCreate(directory));
    }

    private static MemberCredentials readOrCreate(Path directory) throws IOException {
        var saved = read(directory);
        if (saved.isPresent()) return saved.get();
        var authority =
                SharedCertificateAuthority.readOrCreate(new CertificateDirectory(directory));
        var created = issuedBy(authority);
        String authorityPem = authority.identity().certificatePem();
        SecretFile.write(
                directory.resolve(FILE_NAME),
                (created.identity.certificatePem() + authorityPem + created.identity.keyPem())
                        .getBytes(StandardCharsets.US_ASCII));
        return created;
    }

    /// Returns empty if the file is missing or damaged, has expired, or is from an earlier
    /// authority.
    private static Optional<MemberCredentials> read(Path directory) {
        try {
            String text = Files.readString(directory.resolve(FILE_NAME));
            var identity = new Identity(Pem.parseCertificates(text), Pem.parsePrivateKey(text, ""));
            var authorities =
                    Pem.parseCertificates(
                            Files.readString(
                                    new CertificateDirectory(directory)
                                            .certificatePath(SharedCertificateAuthority.NAME)));
            boolean isCurrent =
                    identity.chain().size() == 2
                            && authorities.contains(identity.chain().getLast())
                            && !identity.isExpired(Instant.now());
            return isCurrent
                    ? Optional.of(new MemberCredentials(identity, identity.chain().getLast()))
                    : Optional.empty();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
