package hearsay.node.host;

import hearsay.node.command.Commands;
import hearsay.node.dispatch.Command;
import hearsay.node.dispatch.CommandTable;
import hearsay.node.fault.ClientFaultInterceptor;
import hearsay.node.fault.ClientFaults;
import hearsay.node.fault.FaultControlListener;
import hearsay.node.fault.ReplyRewriter;
import hearsay.node.fault.ScriptSources;
import hearsay.node.link.LinkListener;
import hearsay.node.net.TcpLinks;
import hearsay.node.proxy.AddressRewriter;
import hearsay.node.proxy.NodeAddress;
import hearsay.node.proxy.RelayListener;
import hearsay.node.proxy.ServerWatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/// A proxy that applies [ClientFaults] in front of other Redis servers, with one port for each. A
/// server that a reply names for the first time gets a port too. Rules and the log know a server by
/// that port. Thread-safe.
public final class HostedProxy implements AutoCloseable {

    public static final int MAX_SERVERS = 1000;

    /// Leaves free slots in the hash table of a [CommandTable].
    private static final int MAX_COMMANDS = 900;

    private final ListeningLoop loop = new ListeningLoop("hearsay-proxy");
    private final CommandTable commands = Commands.allVersions();
    private final ClientFaults faults;
    private final String bindHost;
    private final Consumer<String> log;
    private final Map<NodeAddress, Integer> ports =
            Collections.synchronizedMap(new LinkedHashMap<>());
    private final Map<NodeAddress, NodeAddress> aliases = new ConcurrentHashMap<>();
    private final ScriptSources scripts = new ScriptSources();

    /// The listener of each port, which also serves it after it has been closed and reopened.
    private final Map<Integer, ClientFaultInterceptor> interceptors = new LinkedHashMap<>();

    private final Set<NodeAddress> closedServers = new HashSet<>();
    private boolean watchesServers;

    /// The port for the next server, or 0 for any free one.
    private int nextPort;

    private HostedProxy(ClientFaults faults, String bindHost, int firstPort, Consumer<String> log) {
        this.faults = faults;
        this.bindHost = bindHost;
        this.log = log;
        nextPort = firstPort;
    }

    /// @param firstPort the port for the first server, counting up from there; 0 for free ports
    /// @param log receives a line for each server that gets a port
    /// @throws IOException if a host is unknown or a port is in use
    public static HostedProxy start(
            ClientFaults faults,
            List<NodeAddress> servers,
            String bindHost,
            int firstPort,
            Consumer<String> log)
            throws IOException {
        var proxy = new HostedProxy(faults, bindHost, firstPort, log);
        try {
            for (var server : servers) {
                // Servers name each other by IP address, and one server should have one port.
                var resolved = new NodeAddress(resolve(server.host()), server.port());
                proxy.loop.call(() -> proxy.portOf(resolved));
            }
            return proxy;
        } catch (IOException | RuntimeException failed) {
            proxy.close();
            throw failed;
        }
    }

    private static String resolve(String host) throws IOException {
        try {
            return InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException unknown) {
            throw new IOException("unknown host '" + host + "'", unknown);
        }
    }

    /// Returns the proxy's port for each server, in the order in which they became known.
    public Map<NodeAddress, Integer> ports() {
        synchronized (ports) {
            return new LinkedHashMap<>(ports);
        }
    }

    /// Treats an address in replies as that of a known server, which announces it.
    public void addAlias(NodeAddress announced, NodeAddress server) {
        aliases.put(announced, server);
    }

    /// Adds those of a server's commands that our nodes do not have. Call it before clients
    /// connect.
    public void addCommands(List<Command> rows) throws IOException {
        loop.call(() -> {
            for (Command row : rows)
                if (commands.find(row.name()) == null && commands.all().size() < MAX_COMMANDS)
                    commands.addAll("module", "", List.of(row));
            return true;
        });
    }

    /// Accepts the HEARSAY command on a loopback port, which may be 0, and returns that port.
    ///
    /// @throws IOException if the port is in use
    public int listenForControl(int port) throws IOException {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        var listener = new FaultControlListener(faults, () -> ports().values());
        return loop.call(() -> loop.listen(address, _ -> listener));
    }

    /// Closes or reopens the port for a server, so that clients are refused while it is down, as
    /// they would be without the proxy.
    ///
    /// @throws IOException if the server is unknown, or its port has been taken in the meantime
    public void setListening(NodeAddress server, boolean isListening) throws IOException {
        loop.call(() -> {
            switchPort(server, isListening);
            return server;
        });
    }

    private void switchPort(NodeAddress server, boolean isListening) throws IOException {
        var port = ports.get(server);
        if (port == null) throw new IOException("the proxy has no port for " + server);
        if (!isListening) {
            loop.stopListening(port);
            closedServers.add(server);
        } else if (closedServers.contains(server)) {
            loop.listen(new InetSocketAddress(bindHost, port), bound -> listener(server, bound));
            closedServers.remove(server);
        }
    }

    /// Closes the port for a server whenever that server refuses connections, from now on. This
    /// takes one idle connection to each server.
    public void watchServers() throws IOException {
        loop.call(() -> {
            if (!watchesServers) ports().keySet().forEach(this::watch);
            watchesServers = true;
            return true;
        });
    }

    private void watch(NodeAddress server) {
        ServerWatch.start(
                server, loop.links(TcpLinks.PLAIN), loop.timers(), isUp -> follow(server, isUp));
    }

    private void follow(NodeAddress server, boolean isUp) {
        if (isUp != closedServers.contains(server)) return;
        try {
            switchPort(server, isUp);
            log.accept(
                    (isUp
                                    ? "port %s is open again, because %s is back"
                                    : "port %s is closed while %s is down")
                            .formatted(ports.get(server), server));
        } catch (IOException failed) {
            log.accept("no port for %s: %s".formatted(server, failed.getMessage()));
        }
    }

    private int portOf(NodeAddress server) throws IOException {
        var known = ports.get(server);
        if (known != null) return known;
        if (ports.size() == MAX_SERVERS)
            throw new IOException("the proxy already has " + MAX_SERVERS + " servers");
        int wanted = nextPort == 0 ? 0 : nextPort++;
        if (wanted > 65_535) throw new IOException("no port is left; choose a lower first port");
        int port =
                loop.listen(
                        new InetSocketAddress(bindHost, wanted), bound -> listener(server, bound));
        ports.put(server, port);
        log.accept("port %s leads to %s".formatted(port, server));
        if (watchesServers) watch(server);
        return port;
    }

    private LinkListener listener(NodeAddress server, int port) {
        ReplyRewriter rewriter =
                (command, reply, localAddress) ->
                        new AddressRewriter(server.host(), hostOf(localAddress), this::discover)
                                .rewrite(command, reply);
        var relay = RelayListener.to(server, loop.links(TcpLinks.PLAIN), loop.timers());
        return interceptors.computeIfAbsent(
                port,
                _ ->
                        ClientFaultInterceptor.forProxy(
                                faults,
                                port,
                                relay,
                                commands,
                                rewriter,
                                scripts,
                                loop.timers(),
                                _ -> false));
    }

    /// Returns the port for a server that a reply names. A failure closes the connection, because
    /// passing on the server's own address would lead the client around the proxy.
    private int discover(NodeAddress server) {
        try {
            return portOf(aliases.getOrDefault(server, server));
        } catch (IOException failed) {
            log.accept("no port for %s: %s".formatted(server, failed.getMessage()));
            throw new UncheckedIOException(failed);
        }
    }

    private static String hostOf(String address) {
        return address.substring(0, address.lastIndexOf(':')).replace("[", "").replace("]", "");
    }

    @Override
    public void close() {
        loop.closeAfter(() -> interceptors.values().forEach(ClientFaultInterceptor::close));
    }
}
