package hearsay.node.remote;

import akka.actor.setup.Setup;
import akka.remote.artery.tcp.SSLEngineProvider;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.tls.SecurityLevel;
import hearsay.node.tls.SingleKeyManager;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import scala.Option;

/// Mutual TLS for remoting: both sides must present a certificate from the cluster's own CA. Anyone
/// else fails the handshake, so remoting never sees their bytes.
///
/// Remoting opens four connections between any two JVMs. A cold JVM is slow at their handshakes, so
/// BoringSSL does them where it is available. See [MutualTls] for the certificates.
public final class MemberTls implements SSLEngineProvider {

    private static final String[] PROTOCOLS = {"TLSv1.3"};

    private final SslContext serverContext;
    private final SslContext clientContext;
    private final UnauthenticatedPeers unauthenticated = new UnauthenticatedPeers();

    private MemberTls(MemberCredentials credentials) {
        // A key store would spend 10,000 rounds of hashing on protecting the key.
        var keys = new SingleKeyManager(credentials.identity(), SecurityLevel.DEFAULT);
        serverContext =
                build(
                        SslContextBuilder.forServer(keys).clientAuth(ClientAuth.REQUIRE),
                        credentials);
        clientContext =
                build(
                        SslContextBuilder.forClient()
                                .keyManager(keys)
                                .endpointIdentificationAlgorithm(null),
                        credentials);
    }

    private static SslContext build(SslContextBuilder builder, MemberCredentials credentials) {
        // A peer that has our own certificate is accepted without a check of its signature.

        try {
            return builder.sslProvider(
                            OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
                    .option(OpenSslContextOption.USE_TASKS, false)
                    .protocols(PROTOCOLS)
                    .trustManager(credentials.authority(), credentials.identity().certificate())
                    .build();
        } catch (SSLException cause) {
            throw new IllegalStateException("cannot configure TLS for remoting", cause);
        }
    }

    /// Returns the setup that enables this TLS for an actor system's remoting. Only this class
    /// refers to remoting classes, which are absent when nodes run inside a test.
    public static Setup createSetup(CertificateAuthority authority) {
        return createSetup(MemberCredentials.issuedBy(authority));
    }

    static Setup createSetup(MemberCredentials credentials) {
        var tls = new MemberTls(credentials);
        return SSLEngineProviderSetup.create(_ -> tls);
    }

    @Override
    public SSLEngine createServerSSLEngine(String hostname, int port) {
        return new RecordCheckingSslEngine(
                serverContext.newEngine(UnpooledByteBufAllocator.DEFAULT), unauthenticated.add());
    }

    @Override
    public SSLEngine createClientSSLEngine(String hostname, int port) {
        return new RecordCheckingSslEngine(
                clientContext.newEngine(UnpooledByteBufAllocator.DEFAULT), () -> {});
    }

    /// The handshake has already done all the verification.
    @Override
    public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
        return Option.empty();
    }

    @Override
    public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
        return Option.empty();
    }
}
