package hearsay.node.net;

import hearsay.node.config.TlsSettings;
import hearsay.node.tls.TlsConfigException;
import hearsay.node.tls.TlsProfile;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.function.Supplier;

/// The TLS configuration of a process, with its current certificates. An open connection keeps the
/// certificates it started with.
///
/// As in Redis, any certificate signed by the CA is accepted: host names are not verified.
public final class Tls {

    private volatile Contexts contexts;

    /// @param anonymousServer the context for inbound connections without a client certificate
    private record Contexts(
            SslContext anonymousServer,
            SslContext verifyingServer,
            SslContext client,
            boolean preferServerCiphers) {

        static Contexts of(TlsProfile profile) throws TlsConfigException {
            var built = new ArrayList<SslContext>();
            try {
                built.add(TlsContexts.forServer(profile, false));
                built.add(TlsContexts.forServer(profile, true));
                built.add(TlsContexts.forClient(profile));
            } catch (TlsConfigException error) {
                built.forEach(ReferenceCountUtil::release);
                throw error;
            }
            boolean preferServerCiphers = profile.settings().preferServerCiphers();
            return new Contexts(built.get(0), built.get(1), built.get(2), preferServerCiphers);
        }
    }

    public Tls(TlsProfile profile) throws TlsConfigException {
        contexts = Contexts.of(profile);
    }

    /// Replaces the certificates used for new connections.
    ///
    /// @throws TlsConfigException if the profile is unusable; the previous certificates then stay
    ///   in effect
    public void reload(TlsProfile profile) throws TlsConfigException {
        var previous = contexts;
        contexts = Contexts.of(profile);
        // OpenSSL contexts are reference-counted and live until their last connection closes.
        ReferenceCountUtil.release(previous.anonymousServer);
        ReferenceCountUtil.release(previous.verifyingServer);
        ReferenceCountUtil.release(previous.client);
    }

    /// Returns the names of the TLS libraries in use. The JDK's is the slower one.
    public String libraryName() {
        var anonymous = TlsContexts.libraryName(contexts.anonymousServer);
        var verifying = TlsContexts.libraryName(contexts.verifyingServer);
        return anonymous.equals(verifying)
                ? anonymous
                : anonymous + "; " + verifying + " where the peer's certificate is verified";
    }

    /// Returns the TLS layer for inbound connections.
    ///
    /// @param clientAuthMode whether clients must present a certificate
    public TcpLinks.TransportLayer serverLayer(Supplier<TlsSettings.ClientAuth> clientAuthMode) {
        return (channel, _, _, onFailure) -> {
            var current = contexts;
            var clientAuth = clientAuthMode.get();
            var context =
                    clientAuth == TlsSettings.ClientAuth.NO
                            ? current.anonymousServer
                            : current.verifyingServer;
            var handler = context.newHandler(channel.alloc());
            configureClientAuth(clientAuth, handler);
            if (!current.preferServerCiphers) TlsContexts.preferClientCiphers(handler.engine());
            TlsHandshakeHandler.add(channel, handler, onFailure);
        };
    }

    private static void configureClientAuth(
            TlsSettings.ClientAuth clientAuthMode, SslHandler handler) {
        switch (clientAuthMode) {
            case NO -> handler.engine().setNeedClientAuth(false);
            case OPTIONAL -> handler.engine().setWantClientAuth(true);
            case YES -> handler.engine().setNeedClientAuth(true);
        }
    }

    /// Returns the TLS layer for outbound connections.
    public TcpLinks.TransportLayer clientLayer() {
        return (channel, host, port, onFailure) ->
                TlsHandshakeHandler.add(
                        channel,
                        contexts.client.newHandler(channel.alloc(), host, port),
                        onFailure);
    }
}
