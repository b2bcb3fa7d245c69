package hearsay.simulations.virtual.jvm.net;

import hearsay.node.link.Links;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import hearsay.simulations.virtual.jvm.thread.ApplicationProcess;
import hearsay.simulations.virtual.jvm.thread.Scheduler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketImpl;
import java.net.SocketImplFactory;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The connections and the name resolution of one application process.
public final class NetworkStack implements ApplicationProcess.Sockets, SocketImplFactory {

    /// The time after which Linux gives up connecting, with the default of six SYN retries.
    private static final long CONNECT_TIMEOUT_MILLIS = 127_000;

    private record CachedAddress(InetAddress address, long expiresNanos) {}

    private final World world;
    private final InetAddress localAddress;
    private final Links links;
    private final List<Connection> connections = new ArrayList<>();
    private final Map<String, CachedAddress> addressCache = new HashMap<>(); // never iterated

    public NetworkStack(World world, String ip, Links links) {
        this.world = world;
        this.links = links;
        localAddress = parse(null, ip);
    }

    /// Returns the stack of the calling thread's process.
    public static NetworkStack current() {
        return (NetworkStack) Scheduler.current().process().sockets();
    }

    /// Ends the simulation because the calling thread wants a network feature that it lacks.
    public static Error refuse(String action) {
        return Scheduler.escape(
                action,
                "A simulation offers only TCP connections to its own nodes, through Socket or SocketChannel objects created inside it. Replace other services with fakes.");
    }

    @Override
    public SocketImpl createSocketImpl() {
        return new SimulatedSocketImpl(new Connection(this));
    }

    public InetAddress localAddress() {
        return localAddress;
    }

    /// Resolves a name as `InetAddress` does, blocking for the time that the resolver takes.
    public InetAddress resolve(String name) throws UnknownHostException {
        if (name.equalsIgnoreCase("localhost")) return parse(name, "127.0.0.1");
        var cached = addressCache.get(name);
        if (cached != null && cached.expiresNanos() > world.nanos()) return cached.address();
        Scheduler.current().sleepUninterruptibly(lookupDelayNanos(name));
        var address = lookUp(name);
        if (address == null) throw new UnknownHostException(name + ": Name or service not known");
        addressCache.put(name, new CachedAddress(address, world.nanos() + addressTtl().toNanos()));
        return address;
    }

    /// Returns the time that the resolver takes, or ends the simulation if the world has none.
    long lookupDelayNanos(String name) {
        var dns = world.dns();
        if (dns == null) throw outside("looks up the host name " + name);
        return dns.delayNanos(name);
    }

    @Nullable InetAddress lookUp(String name) {
        var dns = world.dns();
        String ip = dns == null ? null : dns.resolve(name);
        return ip == null ? null : parse(name, ip);
    }

    /// Returns how long a client may cache an address.
    Duration addressTtl() {
        return world.plan().platform().dns().clientTtl();
    }

    void connect(Connection connection, InetSocketAddress remote) {
        String ip = remote.getAddress().getHostAddress();
        int port = remote.getPort();
        if (!isInWorld(ip, port))
            throw outside("connects to %s:%s".formatted(remote.getHostString(), port));
        connections.add(connection);
        links.open(ip, port, CONNECT_TIMEOUT_MILLIS, connection);
    }

    private boolean isInWorld(String ip, int port) {
        // The network does not know a host whose process has never started.
        return world.network().isKnown(ip, port)
                || world.processes().stream().anyMatch(host -> host.ip().equals(ip));
    }

    void onClosed(Connection connection) {
        connections.remove(connection);
    }

    /// Makes the bytes that an application sends part of the event log's hash.
    void onSent(byte[] bytes) {
        world.eventLog().mixIntoHash(Arrays.hashCode(bytes));
    }

    EventQueue eventQueue() {
        return world.eventQueue();
    }

    @Override
    public void closeAll() {
        for (var connection : List.copyOf(connections)) connection.close();
    }

    private static Error outside(String action) {
        return Scheduler.escape(
                action + ", which is not part of the simulation",
                "Take the addresses of Redis from the simulated cluster, and replace other services with fakes.");
    }

    /// Parses a dotted IPv4 address, without any risk of a lookup.
    static InetAddress parse(@Nullable String name, String ip) {
        String[] parts = ip.split("\\.", -1);
        byte[] bytes = new byte[parts.length];
        for (int i = 0; i < parts.length; i++) bytes[i] = (byte) Integer.parseInt(parts[i]);
        try {
            return InetAddress.getByAddress(name, bytes);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("not an IPv4 address: " + ip, e);
        }
    }
}
