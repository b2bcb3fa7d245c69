package hearsay.simulations.testkit.embedded;

import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.Identity;
import hearsay.node.certificate.Validity;
import hearsay.node.config.ConfigException;
import hearsay.node.config.Settings;
import hearsay.node.config.TlsSettings;
import hearsay.node.net.TcpLinks;
import hearsay.node.net.Tls;
import hearsay.node.net.TlsContexts;
import hearsay.node.net.TlsHandshakeHandler;
import hearsay.node.tls.TlsConfigException;
import hearsay.node.tls.TlsProfileLoader;
import hearsay.simulations.testkit.hosting.ClientKeys;
import hearsay.simulations.testkit.hosting.Hosting.ShownCertificate;
import io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/// The certificates of a TLS group: the nodes' certificate, which a test may make invalid on
/// purpose, and the clients' certificate.
final class GroupTls {

    private static final Duration VALIDITY = Duration.ofDays(365);

    private static final String CA_CERT_PATH = NodeHome.DIRECTORY + "/ca.crt";
    private static final String CERT_PATH = NodeHome.DIRECTORY + "/redis.crt";
    private static final String KEY_PATH = NodeHome.DIRECTORY + "/redis.key";

    private final Identity authority;
    private final Identity node;
    private final Identity client;
    private final SslContext internalContext;

    GroupTls(ShownCertificate requested, Instant current) {
        var validity = Validity.of(current, VALIDITY);
        var trusted = CertificateAuthority.create("Hearsay test kit", validity);
        var signer =
                requested.isForeign()
                        ? CertificateAuthority.create("Another authority", validity)
                        : trusted;
        authority = trusted.identity();
        node =
                signer.issue(
                        "Hearsay node",
                        requested.hosts(),
                        requested.hasExpired() ? Validity.expired(current) : validity);
        client = trusted.issue("Hearsay client", List.of(), validity);
        internalContext = TlsContexts.forTool(client, List.of(), /* insecure= */ true);
    }

    /// Returns the TLS context for connections between nodes and for the test's `call`. It trusts
    /// any certificate, whatever clients are shown.
    SslContext internalContext() {
        return internalContext;
    }

    /// Returns the TLS wrapper for a node's outgoing connections.
    TcpLinks.TransportLayer outboundTransport() {
        return (channel, host, port, refused) ->
                TlsHandshakeHandler.add(
                        channel, internalContext.newHandler(channel.alloc(), host, port), refused);
    }

    ClientKeys clientKeys() {
        return new ClientKeys(authority.certificate(), client.certificate(), client.key());
    }

    /// Writes the certificate and key files to a node's disk.
    void install(NodeHome home) {
        home.write(CA_CERT_PATH, authority.certificatePem());
        home.write(CERT_PATH, node.certificatePem());
        home.write(KEY_PATH, node.keyPem());
    }

    /// Returns the redis.conf or sentinel.conf directives that make a process listen with TLS on a
    /// port.
    static String directives(int port) {
        return "port 0\ntls-port "
                + port
                + "\ntls-ca-cert-file "
                + CA_CERT_PATH
                + "\ntls-cert-file "
                + CERT_PATH
                + "\ntls-key-file "
                + KEY_PATH
                + "\ntls-auth-clients no\ntls-replication yes\ntls-cluster yes\n";
    }

    /// Returns the TLS wrapper for a process's client connections. It follows the process's
    /// directives, including later CONFIG SET changes.
    ///
    /// @throws IllegalStateException if a directive of the test is invalid
    TcpLinks.TransportLayer inboundTransport(Settings settings, NodeHome home) {
        var files = new TlsProfileLoader(home.disk(), InstantSource.system());
        try {
            var tls = new Tls(files.read(settings.tls()));
            settings.onChange(TlsSettings.DIRECTIVES, current -> reload(tls, files, current));
            return tls.serverLayer(() -> settings.tls().authClients());
        } catch (TlsConfigException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private static void reload(Tls tls, TlsProfileLoader files, Settings settings) {
        try {
            tls.reload(files.read(settings.tls()));
        } catch (TlsConfigException e) {
            throw ConfigException.rejected("Unable to update TLS configuration: " + e.getMessage());
        }
    }
}
