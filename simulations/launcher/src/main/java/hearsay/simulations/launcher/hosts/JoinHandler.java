package hearsay.simulations.launcher.hosts;

import hearsay.node.certificate.CertificateAuthority;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramVersion;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/// The agent's side of [JoinHandshake]: handles an unauthenticated peer on the agent port. A peer
/// gets no reply unless it presents a token that this agent issued.
final class JoinHandler implements JoinServer.PeerHandler {

    private final KnownHost self;
    private final CertificateAuthority authority;
    private final JoinTokens joinTokens;
    private final Function<HostAddress, Optional<KnownHost>> names;
    private final Supplier<List<KnownHost>> hosts;
    private final Runnable onAdmission;

    /// @param names names a joining machine
    /// @param hosts supplies the currently known hosts
    /// @param onAdmission runs after a machine has been admitted
    JoinHandler(
            KnownHost self,
            CertificateAuthority authority,
            JoinTokens joinTokens,
            Function<HostAddress, Optional<KnownHost>> names,
            Supplier<List<KnownHost>> hosts,
            Runnable onAdmission) {
        this.self = self;
        this.authority = authority;
        this.joinTokens = joinTokens;
        this.names = names;
        this.hosts = hosts;
        this.onAdmission = onAdmission;
    }

    @Override
    public void handle(JoinConnection peer) throws IOException {
        String secret = peer.receive().get(JoinHandshake.TOKEN);
        if (reject(secret, peer)) return;
        peer.send(
                JoinMessage.of(
                        JoinHandshake.NAME, self.name(),
                        JoinHandshake.VERSION, ProgramVersion.fullVersion(),
                        JoinHandshake.CLOCK, Long.toString(System.currentTimeMillis())));
        HostAddress address = parseAddress(peer.receive());
        Optional<String> error = findUnreachablePort(address);
        if (error.isPresent()) {
            peer.send(JoinMessage.of(JoinHandshake.UNREACHABLE_PORT, error.get()));
            return;
        }
        if (reject(secret, peer)) return;
        String name = names.apply(address).orElseThrow(() -> new IOException("not ready")).name();
        if (!joinTokens.consume(secret, name) && reject(secret, peer)) return;
        peer.send(
                JoinMessage.of(
                        JoinHandshake.NAME, name,
                        JoinHandshake.CERTIFICATE, authority.identity().certificatePem(),
                        JoinHandshake.KEY, authority.identity().keyPem(),
                        JoinHandshake.HOSTS, KnownHost.format(hosts.get())));
        onAdmission.run();
    }

    /// Returns true if the token is not valid. Only the holder of a former token learns why.
    private boolean reject(String secret, JoinConnection peer) throws IOException {
        switch (joinTokens.status(secret)) {
            case JoinTokens.Valid _ -> {
                return false;
            }
            case JoinTokens.Used(var host) ->
                    peer.send(JoinMessage.of(JoinHandshake.USED_BY, host));
            case JoinTokens.Expired() -> peer.send(JoinMessage.of(JoinHandshake.EXPIRED, ""));
            case JoinTokens.Unknown() -> {}
        }
        return true;
    }

    private static HostAddress parseAddress(JoinMessage request) throws IOException {
        try {
            return HostAddress.parse(request.get(JoinHandshake.ADDRESS));
        } catch (CommandFailedException e) {
            throw new IOException(e);
        }
    }

    /// Returns the first of the address's ports that this machine cannot reach, with the reason.
    private static Optional<String> findUnreachablePort(HostAddress address) {
        for (int port : new int[] {address.port(), address.akkaPort()}) {
            Optional<String> error = address.findConnectError(port);
            if (error.isPresent()) return Optional.of("%s (%s)".formatted(port, error.get()));
        }
        return Optional.empty();
    }
}
