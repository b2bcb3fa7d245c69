package hearsay.simulations.launcher.program;

import hearsay.node.certificate.Identity;
import hearsay.node.certificate.Pem;
import hearsay.node.net.TlsContexts;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ShellQuoting;
import io.netty.handler.ssl.JdkSslContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;

/// The trusted CA and the client identity for TLS, as PEM files like those of redis-cli.
///
/// Like redis-cli, this does not verify the server's host name: a certificate signed by the CA is
/// enough.
///
/// @param authority `--cacert`; empty for the JDK's trust store
/// @param certificate `--cert`; empty for none
/// @param key `--cert-key`, the certificate's private key
/// @param insecure true to trust any server
public record TlsFiles(
        Optional<Path> authority,
        Optional<Path> certificate,
        Optional<Path> key,
        boolean insecure) {

    public TlsFiles {
        if (certificate.isPresent() != key.isPresent())
            throw new CommandFailedException("--cert and --cert-key must be given together.");
    }

    /// @throws CommandFailedException if a file is unreadable or malformed
    public JdkSslContext createSslContext() {
        try {
            var identity =
                    certificate.map(file -> Identity.parse(read(file), read(key.orElseThrow())));
            List<X509Certificate> authorities =
                    authority.isEmpty() || insecure
                            ? List.of()
                            : Pem.parseCertificates(read(authority.get()));
            return TlsContexts.forTool(identity.orElse(null), authorities, insecure);
        } catch (IllegalArgumentException | GeneralSecurityException malformed) {
            throw new CommandFailedException(
                    "Cannot use these files for TLS: %s (%s)."
                            .formatted(this, malformed.getMessage()));
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            throw new CommandFailedException("Cannot read " + file + ".");
        }
    }

    /// Returns the equivalent redis-cli options.
    @Override
    public String toString() {
        return "--tls"
                + (insecure ? " --insecure" : "")
                + authority.map(file -> " --cacert " + ShellQuoting.quote(file)).orElse("")
                + certificate.map(file -> " --cert " + ShellQuoting.quote(file)).orElse("")
                + key.map(file -> " --key " + ShellQuoting.quote(file)).orElse("");
    }
}
