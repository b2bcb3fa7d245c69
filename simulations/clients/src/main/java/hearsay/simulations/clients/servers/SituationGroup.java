package hearsay.simulations.clients.servers;

import hearsay.node.fault.CommandFilter;
import hearsay.node.fault.CommandLog;
import hearsay.node.fault.InternalLinks;
import hearsay.node.fault.LoggedCommand;
import hearsay.simulations.clients.situation.Situation;
import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.LiveTestbed;
import hearsay.simulations.launcher.process.SentinelProcesses;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.testkit.group.Groups;
import hearsay.simulations.testkit.hosting.Hosting;
import hearsay.simulations.testkit.hosting.ManagedGroup;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// The running servers of a situation: a testbed for the nemesis, the command log, and the ports
/// that clients use. Its commands bypass the client faults and the log. Thread-safe.
public final class SituationGroup implements AutoCloseable {

    public static final String HOST = "127.0.0.1";
    public static final String MASTER_NAME = SentinelProcesses.MASTER_NAME;

    private static final int REPLY_TIMEOUT_MILLIS = 10_000;

    /// Starts servers. They may still be finding each other when it returns.
    public interface Factory {
        /// @param users ACL users, in `ACL SETUSER` syntax
        SituationGroup start(Topology topology, List<String> users)
                throws IOException, InterruptedException;
    }

    private interface Request<T> {
        T sendOn(RespConnection connection) throws IOException;
    }

    private final Topology topology;
    private final LiveTestbed testbed;
    private final List<Integer> ports;
    private final List<Integer> clientPorts;
    private final int primaryPort;
    private final CommandLog log;
    private final Runnable onClose;
    private final Map<Integer, RespConnection> connections = new HashMap<>();
    private volatile Optional<PrimaryName> primaryName = Optional.empty();

    /// @param clientPorts for each of the testbed's ports, the one that clients and the log use
    /// @param primaryPort the port of a managed primary's address
    SituationGroup(
            Topology topology,
            LiveTestbed testbed,
            List<Integer> clientPorts,
            int primaryPort,
            CommandLog log,
            Runnable onClose) {
        this.topology = topology;
        this.testbed = testbed;
        this.clientPorts = clientPorts;
        this.primaryPort = primaryPort;
        this.log = log;
        this.onClose = onClose;
        ports = testbed.ports();
        clearLog();
    }

    /// Starts Hearsay's nodes inside this JVM, as the test kit does.
    ///
    /// @param firstPort the port of the first node, or of a managed primary's address; 0 for any
    public static Factory inProcess(Hosting hosting, int firstPort) {
        return (topology, users) -> {
            // A managed primary's two addresses take the first ports.
            int lastPort =
                    firstPort
                            + topology.nodeCount()
                            + (topology.kind() == Topology.Kind.MANAGED ? 1 : -1);
            var common = new Hosting.Common(List.of(), firstPort, lastPort, users, null);
            var group = Groups.start(hosting, topology, MASTER_NAME, "close", common);
            return new SituationGroup(
                    topology,
                    group.testbed(),
                    group.testbed().ports(),
                    group instanceof ManagedGroup managed ? managed.primaryPort() : 0,
                    group.backend().clientFaults().log(),
                    group::close);
        };
    }

    public Topology topology() {
        return topology;
    }

    LiveTestbed testbed() {
        return testbed;
    }

    public List<Integer> dataNodes() {
        return ports.subList(0, topology.dataNodeCount());
    }

    List<Integer> sentinels() {
        return ports.subList(topology.dataNodeCount(), ports.size());
    }

    /// Returns the port of the node that a situation's file knows by this one.
    int portOf(int name) {
        int index = name - Situation.FIRST_PORT;
        if (index >= 0 && index < ports.size()) return ports.get(index);
        throw new IllegalArgumentException("the world has no node " + name);
    }

    /// Returns the port by which clients and the command log know a node.
    public int clientPort(int port) {
        return clientPorts.get(ports.indexOf(port));
    }

    /// Gives a managed primary a name, which points to its master.
    public void createPrimaryName(int master) throws IOException {
        var name = new PrimaryName(dataNodes().stream().map(this::clientPort).toList());
        primaryName = Optional.of(name);
        name.pointTo(clientPort(master));
    }

    public Optional<PrimaryName> primaryName() {
        return primaryName;
    }

    /// Returns the ports that a client is configured with.
    public List<Integer> seeds() {
        return seeds(_ -> true);
    }

    public List<Integer> responsiveSeeds() {
        return seeds(this::isResponsive);
    }

    private List<Integer> seeds(Predicate<Integer> isWanted) {
        if (topology.kind() == Topology.Kind.MANAGED) return List.of(primaryPort);
        List<Integer> asked = topology.kind() == Topology.Kind.CLUSTER ? dataNodes() : sentinels();
        return asked.stream().filter(isWanted).map(this::clientPort).toList();
    }

    /// Returns whether a node is running and not paused.
    boolean isResponsive(int port) {
        return testbed.processes().isUp(port) && !testbed.processes().isPaused(port);
    }

    public List<Integer> responsiveDataNodes() {
        return dataNodes().stream().filter(this::isResponsive).toList();
    }

    public void clearLog() {
        log.start(CommandLog.MAX_CAPACITY);
    }

    /// @throws IllegalStateException if the log has overflowed
    public List<LoggedCommand> log() {
        return log.find(CommandFilter.ANY);
    }

    /// Returns how long a new client has to wait for its first reply from the master.
    public long probeMillis(int master) throws IOException {
        int port = topology.kind() == Topology.Kind.MANAGED ? primaryPort : clientPort(master);
        long start = System.nanoTime();
        try (var connection = RespConnection.to(HOST, port, REPLY_TIMEOUT_MILLIS)) {
            connection.call("CLIENT", "SETNAME", InternalLinks.CLIENT_NAME);
        }
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    public String call(int port, String... args) throws IOException {
        return send(port, connection -> connection.call(args));
    }

    public List<String> callForList(int port, String... args) throws IOException {
        return send(port, connection -> connection.callForList(args));
    }

    Map<String, String> callForFields(int port, String... args) throws IOException {
        return send(port, connection -> connection.callForFields(args));
    }

    /// Tries a kept connection first, which a crash or CLIENT KILL may have closed.
    private synchronized <T> T send(int port, Request<T> request) throws IOException {
        if (!isResponsive(port)) throw new IOException("node " + port + " is down or paused");
        while (true) {
            RespConnection kept = connections.get(port);
            RespConnection connection =
                    kept != null ? kept : RespConnection.to(HOST, port, REPLY_TIMEOUT_MILLIS);
            try {
                if (kept == null) connection.call("CLIENT", "SETNAME", InternalLinks.CLIENT_NAME);
                connections.put(port, connection);
                return request.sendOn(connection);
            } catch (IOException e) {
                connections.remove(port);
                connection.close();
                if (kept == null || e instanceof RespConnection.ErrorReplyException) throw e;
            }
        }
    }

    @Override
    public synchronized void close() {
        connections.values().forEach(RespConnection::close);
        primaryName.ifPresent(PrimaryName::close);
        onClose.run();
    }
}
