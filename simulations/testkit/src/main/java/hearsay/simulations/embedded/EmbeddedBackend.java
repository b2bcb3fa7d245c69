package hearsay.simulations.embedded;

import hearsay.client.connection.NettyLoop;
import hearsay.node.fault.ClientFaults;
import hearsay.node.net.EventLoops;
import hearsay.node.parts.NodeComponents;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.group.Backend;
import hearsay.simulations.group.MessageFault;
import hearsay.simulations.group.OperatorConnections;
import hearsay.simulations.hosting.ClientKeys;
import hearsay.simulations.protocol.Wiretap;
import hearsay.simulations.testbed.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Runs the nodes of a group inside this JVM, in real time and on real ports.
abstract class EmbeddedBackend implements Backend {

    private static final AtomicLong CALL_COUNT = new AtomicLong();

    private final List<EmbeddedNode> nodes;
    private final AccessSettings access;
    private final PartitionTable partitions = new PartitionTable();
    private final GroupClock clock = new GroupClock();
    private final ClientFaults clientFaults =
            new ClientFaults(RandomGenerator.of("L64X128MixRandom"), clock::commandMillis);
    private final GroupEventLog eventLog;
    private final GroupRuntime runtime;

    EmbeddedBackend(List<EmbeddedNode> nodes, AccessSettings access) {
        this.access = access;
        this.nodes = List.copyOf(nodes);
        eventLog = new GroupEventLog(id -> nameOf(id, this.nodes), clock, clientFaults.log());
        runtime = new GroupRuntime(this.nodes, partitions, eventLog, clientFaults, access);
    }

    private static String nameOf(String id, List<EmbeddedNode> nodes) {
        for (var node : nodes) if (node.hasId(id)) return node.name();
        return id;
    }

    /// Installs and starts all nodes from scratch. None of them may be running.
    ///
    /// @throws IOException if a port is taken
    abstract void install(GroupRuntime groupRuntime) throws IOException;

    @Override
    public void install(BooleanSupplier isHealthy) throws IOException {
        install(runtime);
        runtime.tickFastWhile(() -> !isHealthy.getAsBoolean());
    }

    @Override
    public List<EmbeddedNode> nodes() {
        return nodes;
    }

    EmbeddedNode node(int port) {
        for (var node : nodes) if (node.port() == port) return node;
        throw new IllegalArgumentException("no node of this group has port " + port);
    }

    AccessSettings access() {
        return access;
    }

    BusExchange exchange() {
        return runtime.exchange();
    }

    @Override
    public OperatorConnections openOperator() {
        return openOperator("hearsay-operator-" + nodes.getFirst().port());
    }

    @Override
    public OperatorConnections openOwnOperator() {
        return openOperator("hearsay-call-" + CALL_COUNT.incrementAndGet());
    }

    private OperatorConnections openOperator(String loopName) {
        EventLoops.getOrCreateDaemon(loopName);
        var tls = access.tls();
        return new OperatorConnections(
                tls == null
                        ? NettyLoop.ports(loopName)
                        : NettyLoop.ports(loopName, tls.internalContext()),
                () -> NettyLoop.close(loopName));
    }

    @Override
    public @Nullable ClientKeys clientKeys() {
        var tls = access.tls();
        return tls == null ? null : tls.clientKeys();
    }

    @Override
    public RandomGenerator random() {
        return new SplittableRandom();
    }

    @Override
    public void kill(int port) {
        node(port).kill();
    }

    @Override
    public void restart(int port) {
        try {
            runtime.start(List.of(node(port)), false);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void pause(int port) {
        node(port).requireProcess().pause();
    }

    @Override
    public void resume(int port) {
        var process = node(port).process();
        if (process == null) return;
        process.resume();
        process.catchUp();
    }

    @Override
    public long currentOffset(int port) {
        return node(port).requireProcess().freshView().offset();
    }

    @Override
    public <T> T onNode(int port, Function<NodeComponents, T> function) {
        return ((NodeProcess) node(port).requireProcess()).apply(function);
    }

    @Override
    public Runnable cut(Route route) {
        return partitions.cut(route);
    }

    @Override
    public boolean isCut(int port, int otherPort) {
        return partitions.isCut(port, otherPort);
    }

    @Override
    public Runnable begin(MessageFault fault) {
        return exchange().begin(fault);
    }

    @Override
    public <T> T onWiretap(Function<Wiretap, T> function) {
        return function.apply(exchange().wiretap());
    }

    @Override
    public Runnable subscribe(Consumer<EventLogEntry> listener) {
        return eventLog.subscribe(listener);
    }

    @Override
    public void heal() {
        exchange().clearFaults();
        partitions.heal();
    }

    @Override
    public ClientFaults clientFaults() {
        return clientFaults;
    }

    @Override
    public GroupEventLog eventLog() {
        return eventLog;
    }

    @Override
    public String eventLogText() {
        return eventLog.text();
    }

    @Override
    public void resetEventLog() {
        eventLog.reset();
    }

    @Override
    public void await(
            BooleanSupplier condition,
            Duration timeout,
            String description,
            Supplier<String> state) {
        eventLog.await(condition, timeout, description, state);
    }

    @Override
    public void close() {
        try {
            runtime.close();
        } finally {
            GroupPorts.release(nodes.stream().map(EmbeddedNode::port).toList());
        }
    }
}
