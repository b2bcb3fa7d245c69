package hearsay.node.host;

import hearsay.node.config.ConfigException;
import hearsay.node.config.NetworkSettings;
import hearsay.node.config.Settings;
import hearsay.node.disk.FileNames;
import hearsay.node.link.LinkListener;
import hearsay.node.machine.LocalMachine;
import hearsay.node.net.EventLoops;
import hearsay.node.net.NetworkErrors;
import hearsay.node.net.TcpLinks;
import hearsay.node.net.UnverifiedConnections;
import hearsay.node.port.Log;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The client listeners of a node or Sentinel: `port` and `tls-port` on every `bind` address, which
/// follow CONFIG SET, and the `unixsocket`.
final class ClientPorts {

    private final Settings settings;
    private final TcpLinks tcp;
    private final Log log;
    private final TlsManager tlsManager;
    private final ListeningPort plainPort;
    private final ListeningPort tlsPort;
    private @Nullable LinkListener clients;
    private @Nullable Channel unixSocketChannel;

    ClientPorts(Settings settings, TcpLinks tcp, TlsManager tlsManager, Log log) {
        this.settings = settings;
        this.tcp = tcp;
        this.tlsManager = tlsManager;
        this.log = log;
        plainPort = new ListeningPort(address -> bind(address, TcpLinks.PLAIN), log);
        // Limit the number of pending TLS handshakes. In Redis, a client that never completes its
        // handshake occupies a `maxclients` slot indefinitely.
        long maxOpenFiles = new LocalMachine("", 1).maxOpenFiles();
        long maxHandshakes = maxOpenFiles == 0 ? Long.MAX_VALUE : maxOpenFiles / 5;
        var handshakes =
                new UnverifiedConnections(() -> Math.min(maxHandshakes, network().maxclients()));
        tlsPort =
                new ListeningPort(
                        address -> bind(address, handshakes.wrap(tlsManager.forClients())), log);
        settings.onChange(
                List.of("port", "tls-port"),
                _ -> rebind("Unable to listen on this port. Check server logs."));
        settings.onChange(List.of("bind"), _ -> rebind("Failed to bind to specified addresses."));
    }

    private Channel bind(InetSocketAddress address, TcpLinks.TransportLayer transport)
            throws InterruptedException {
        var channel =
                tcp.bind(
                        address,
                        network().tcpBacklog(),
                        () -> network().tcpKeepaliveSeconds(),
                        transport,
                        this::clients);
        channel.config().setAutoRead(clients != null);
        return channel;
    }

    private LinkListener clients() {
        if (clients == null) throw new IllegalStateException("clients are not being accepted yet");
        return clients;
    }

    private void rebind(String errorMessage) {
        try {
            plainPort.rebind(network().bind(), network().port());
            tlsPort.rebind(network().bind(), settings.tls().port());
        } catch (IOException _) {
            throw ConfigException.rejected(errorMessage);
        }
    }

    /// Binds the ports. Clients wait in the backlog until [#startAccepting]. Both are called on the
    /// event loop.
    void bind() throws StartupException {
        open(plainPort, network().port(), "tcp");
        open(tlsPort, settings.tls().port(), "tls");
        if (!network().unixSocket().isEmpty()) openUnixSocket(network().unixSocket());
        if (!plainPort.isOpen() && !tlsPort.isOpen() && unixSocketChannel == null) {
            throw new StartupException("Configured to not listen anywhere, exiting.");
        }
    }

    private void open(ListeningPort listeningPort, int portNumber, String type)
            throws StartupException {
        try {
            listeningPort.rebind(network().bind(), portNumber);
        } catch (IOException _) {
            throw HostedProcess.listenFailure(portNumber, type);
        }
    }

    void startAccepting(LinkListener newClients) {
        clients = newClients;
        plainPort.startAccepting();
        tlsPort.startAccepting();
        if (unixSocketChannel != null) unixSocketChannel.config().setAutoRead(true);
    }

    private void openUnixSocket(String file) throws StartupException {
        if (!EventLoops.supportsUnixSockets()) {
            throw new StartupException(
                    "unixsocket requires epoll or kqueue, and neither is available: remove the directive");
        }
        try {
            var socketPath = resolvePath(file);
            Files.deleteIfExists(socketPath);
            unixSocketChannel =
                    tcp.bind(socketPath.toString(), network().tcpBacklog(), this::clients);
            int mode = network().unixSocketPermissions();
            if (mode != 0) Files.setPosixFilePermissions(socketPath, toPermissions(mode));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new StartupException("interrupted while starting");
        } catch (Exception error) {
            throw new StartupException(
                    "Failed opening Unix socket: bind: " + NetworkErrors.of(error));
        }
    }

    /// Logs the readiness lines that monitoring and tools wait for.
    void logReady() {
        if (plainPort.isOpen()) log.notice("Ready to accept connections tcp");
        if (unixSocketChannel != null) log.notice("Ready to accept connections unix");
        if (tlsPort.isOpen()) log.notice("Ready to accept connections tls");
    }

    /// Closes all listeners. May be called on any thread.
    void close() {
        plainPort.close();
        tlsPort.close();
        var openSocketChannel = unixSocketChannel;
        if (openSocketChannel == null) return;
        openSocketChannel.close();
        try {
            Files.deleteIfExists(resolvePath(network().unixSocket()));
        } catch (IOException error) {
            log.warning("Could not remove the unix socket file: " + NetworkErrors.of(error));
        }
    }

    private NetworkSettings network() {
        return settings.network();
    }

    private Path resolvePath(String file) {
        return FileNames.toPath(settings.server().resolveInDir(file));
    }

    /// @param mode permission bits as for chmod
    private static Set<PosixFilePermission> toPermissions(int mode) {
        var permissions = EnumSet.noneOf(PosixFilePermission.class);
        // The enum starts with owner read, which is the highest bit.
        for (var permission : PosixFilePermission.values()) {
            if ((mode >> (8 - permission.ordinal()) & 1) != 0) permissions.add(permission);
        }
        return permissions;
    }
}
