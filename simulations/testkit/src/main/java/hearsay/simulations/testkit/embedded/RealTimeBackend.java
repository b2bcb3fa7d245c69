package hearsay.simulations.testkit.embedded;

import hearsay.client.connection.NettyLoop;
import hearsay.client.connection.Ports;
import hearsay.node.fault.ClientFaults;
import hearsay.node.net.EventLoops;
import hearsay.simulations.observer.eventlog.EntryContent;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.testkit.group.Backend;
import hearsay.simulations.testkit.group.EventSink;
import hearsay.simulations.testkit.group.GroupNode;
import hearsay.simulations.testkit.group.OperatorConnections;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// The event log, the client faults and the waits of a group that runs in real time.
public abstract class RealTimeBackend implements Backend {
    private static final AtomicLong CALL_COUNT = new AtomicLong();

    private final GroupClock clock = new GroupClock();
    private final ClientFaults clientFaults =
            new ClientFaults(RandomGenerator.of("L64X128MixRandom"), clock::commandMillis);
    private final List<? extends GroupNode> members;
    final GroupEventLog events;

    protected RealTimeBackend(List<? extends GroupNode> nodes) {
        members = nodes;
        events = new GroupEventLog(id -> nameOf(id, nodes), clock, clientFaults.log());
    }

    private static String nameOf(String id, List<? extends GroupNode> nodes) {
        for (var node : nodes) if (node.hasId(id)) return node.name();
        return id;
    }

    /// Returns the transport with which the test kit reaches the nodes, on an existing event loop.
    protected abstract Ports operatorPorts(String loopName);

    /// Passes a node's event to the subscribers.
    protected void publish(int port, EntryContent content) {
        events.publish(port, content);
    }

    /// A client cannot send a command before the node has answered its TLS handshake.
    @Override
    public boolean seesCommandsDuringPause() {
        return clientKeys() == null;
    }

    @Override
    public OperatorConnections openOperator() {
        return openOperator("hearsay-operator-" + members.getFirst().port());
    }

    @Override
    public OperatorConnections openOwnOperator() {
        return openOperator("hearsay-call-" + CALL_COUNT.incrementAndGet());
    }

    private OperatorConnections openOperator(String loopName) {
        EventLoops.getOrCreateDaemon(loopName);
        return new OperatorConnections(operatorPorts(loopName), () -> NettyLoop.close(loopName));
    }

    @Override
    public RandomGenerator random() {
        return new SplittableRandom();
    }

    @Override
    public Runnable subscribe(Consumer<EventLogEntry> listener) {
        return events.subscribe(listener);
    }

    @Override
    public final ClientFaults clientFaults() {
        return clientFaults;
    }

    @Override
    public EventSink eventLog() {
        return events;
    }

    @Override
    public String eventLogText() {
        flushEvents();
        return events.text();
    }

    @Override
    public void resetEventLog() {
        flushEvents();
        events.reset();
    }

    @Override
    public void await(
            BooleanSupplier condition,
            Duration timeout,
            String description,
            Supplier<String> state) {
        events.await(condition, timeout, description, state);
    }
}
