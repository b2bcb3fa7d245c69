package hearsay.simulations.testkit.embedded;

import hearsay.client.connection.NettyLoop;
import hearsay.client.connection.Ports;
import hearsay.node.parts.NodeComponents;
import hearsay.simulations.faults.testbed.Route;
import hearsay.simulations.observer.protocol.Wiretap;
import hearsay.simulations.testkit.group.MessageFault;
import hearsay.simulations.testkit.hosting.ClientKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Runs the nodes of a group inside this JVM, in real time and on real ports.
abstract class EmbeddedBackend extends RealTimeBackend {

    private final List<EmbeddedNode> nodes;
    private final AccessSettings access;
    private final PartitionTable partitions = new PartitionTable();

    private final GroupRuntime runtime;

    EmbeddedBackend(List<EmbeddedNode> nodes, AccessSettings access) {
        super(nodes);
        this.access = access;
        this.nodes = List.copyOf(nodes);

        runtime = new GroupRuntime(this.nodes, partitions, events, clientFaults(), access);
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
    protected Ports operatorPorts(String loopName) {
        var tls = access.tls();
        return tls == null
                ? NettyLoop.ports(loopName)
                : NettyLoop.ports(loopName, tls.internalContext());
    }

    @Override
    public @Nullable ClientKeys clientKeys() {
        var tls = access.tls();
        return tls == null ? null : tls.clientKeys();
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
    public void logWaitingCommands(int port) {
        var process = node(port).process();
        if (process != null) process.catchUpDuringPause();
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
    public void heal() {
        exchange().clearFaults();
        partitions.heal();
    }

    @Override
    public GroupEventLog eventLog() {
        return events;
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
