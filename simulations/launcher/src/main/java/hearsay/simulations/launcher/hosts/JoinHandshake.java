package hearsay.simulations.launcher.hosts;

import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.Identity;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ProgramVersion;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/// The joining machine's side of the token handshake. It contacts the given agent and compares
/// versions and clocks. If they match, it sends its own address, and the agent checks that it can
/// connect to it. Only then is the token consumed and the hosts' certificate authority handed over.
///
/// @param self this machine's assigned name and its address
/// @param others the existing hosts
record JoinHandshake(KnownHost self, CertificateAuthority authority, List<KnownHost> others) {

    static final String TOKEN = "token";
    static final String USED_BY = "used by";
    static final String EXPIRED = "expired";
    static final String NAME = "name";
    static final String VERSION = "version";
    static final String CLOCK = "clock";
    static final String ADDRESS = "address";
    static final String UNREACHABLE_PORT = "closed";
    static final String CERTIFICATE = "certificate";
    static final String KEY = "key";
    static final String HOSTS = "hosts";

    /// Maximum clock skew. With more, comparing two machines' logs would be misleading.
    private static final long MAX_CLOCK_SKEW_MILLIS = 5_000;

    private static final int TIMEOUT_MILLIS = 60_000;

    /// @param seed the address of a running agent
    /// @param self the address for this machine's agent
    static JoinHandshake perform(JoinToken token, HostAddress seed, HostAddress self) {
        if (self.isLoopback() && !seed.isLoopback())
            throw new CommandFailedException(
                    "%s cannot reach this machine on %s. Add --bind with an address that it can reach."
                            .formatted(seed, self.ip()));
        try (var port = bindPort(self.ip(), self.port());
                var akkaSocket = bindPort(self.ip(), self.akkaPort())) {
            assert port.isBound() && akkaSocket.isBound();
            return exchange(token, seed, self);
        } catch (IOException e) {
            throw new CommandFailedException("Cannot release a port: " + e.getMessage());
        }
    }

    /// Binds a local port, so that the other machine can test whether it is reachable.
    static ServerSocket bindPort(String ip, int port) {
        try {
            var socket = new ServerSocket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(ip), port));
            return socket;
        } catch (IOException e) {
            throw new CommandFailedException(
                    """
                    This agent cannot bind port %s on %s: %s.
                    Choose another port with --port (it and the next one are needed), or another address of this machine with --bind.\
                    """
                            .formatted(port, ip, e.getMessage()));
        }
    }

    private static JoinHandshake exchange(JoinToken token, HostAddress seed, HostAddress self) {
        try (var agent =
                JoinConnection.connect(
                        seed, PinningTrustManager.createSslContext(token), TIMEOUT_MILLIS)) {
            long sentAtMillis = System.currentTimeMillis();
            JoinMessage hello = agent.call(JoinMessage.of(TOKEN, token.secret()));
            long receivedAtMillis = System.currentTimeMillis();
            checkTokenValid(hello);
            checkVersion(hello);
            clockSkewError(hello.getLong(CLOCK), sentAtMillis, receivedAtMillis, hello.get(NAME))
                    .ifPresent(text -> {
                        throw new CommandFailedException(text);
                    });
            JoinMessage response = agent.call(JoinMessage.of(ADDRESS, self.toString()));
            checkTokenValid(response);
            checkPortsReachable(response, hello.get(NAME), self);
            Identity identity = Identity.parse(response.get(CERTIFICATE), response.get(KEY));
            return new JoinHandshake(
                    new KnownHost(response.get(NAME), self),
                    new CertificateAuthority(identity),
                    KnownHost.parse(response.get(HOSTS)));
        } catch (IOException error) {
            throw new CommandFailedException(describeError(error, seed));
        }
    }

    static void checkTokenValid(JoinMessage response) {
        if (response.find(EXPIRED).isPresent())
            throw new CommandFailedException(
                    "This token has expired: it was valid for %s minutes. Get a new one from the last line of: %s host list"
                            .formatted(JoinTokens.LIFETIME.toMinutes(), ProgramName.NAME));
        response.find(USED_BY)
                .ifPresent(usedBy -> {
                    throw new CommandFailedException(
                            "This token was already used by %s, and each token admits one machine. Get a new one from the last line of: %s host list"
                                    .formatted(usedBy, ProgramName.NAME));
                });
    }

    static void checkVersion(JoinMessage hello) throws IOException {
        String version = hello.get(VERSION);
        if (version.equals(ProgramVersion.fullVersion())) return;
        throw new CommandFailedException(
                """
                Host %s runs a different version of Hearsay than this machine:
                  there: %s
                  here:  %s
                Install the same on both; in a checkout: git checkout COMMIT\
                """
                        .formatted(hello.get(NAME), version, ProgramVersion.fullVersion()));
    }

    /// Returns an error message if the clock skew is too large even after allowing for network
    /// delay.
    ///
    /// @param remoteMillis the remote clock's reading, taken between `sentAtMillis` and
    ///   `receivedAtMillis`
    static Optional<String> clockSkewError(
            long remoteMillis, long sentAtMillis, long receivedAtMillis, String name) {
        long aheadMillis = sentAtMillis - remoteMillis;
        long behindMillis = remoteMillis - receivedAtMillis;
        if (Math.max(aheadMillis, behindMillis) <= MAX_CLOCK_SKEW_MILLIS) return Optional.empty();
        return Optional.of(
                "The clock of this machine is %s s %s that of host %s. Synchronize both with NTP: sudo timedatectl set-ntp true"
                        .formatted(
                                Math.max(aheadMillis, behindMillis) / 1000,
                                aheadMillis > behindMillis ? "ahead of" : "behind",
                                name));
    }

    static void checkPortsReachable(JoinMessage response, String name, HostAddress self) {
        response.find(UNREACHABLE_PORT)
                .ifPresent(port -> {
                    throw new CommandFailedException(
                            "Host %s cannot connect to port %s of this machine. Open %s and %s in the firewall, or give another address with --bind."
                                    .formatted(name, port, self.port(), self.akkaPort()));
                });
    }

    /// Returns advice for the user when the first agent is unreachable or does not respond like an
    /// agent.
    static String describeError(IOException error, HostAddress seed) {
        if (error instanceof ConnectException)
            return "No agent listens at %s. Start it on that machine: %s host --bind %s"
                    .formatted(seed, ProgramName.NAME, seed.ip());
        if (error instanceof SocketTimeoutException)
            return "%s does not answer. Open ports %s and %s in the firewall of that machine."
                    .formatted(seed, seed.port(), seed.akkaPort());
        if (error instanceof EOFException || error instanceof SocketException)
            return "The agent at %s does not know this token; it may have been restarted. Get a new one from the last line of %s host list on that machine."
                    .formatted(seed, ProgramName.NAME);
        if (error instanceof SSLException)
            return "The server at %s is not the agent that issued this token. Copy the whole line that %s host list prints there."
                    .formatted(seed, ProgramName.NAME);
        return "%s: %s".formatted(seed, error.getMessage());
    }
}
