package hearsay.simulations.simulator.judge.invariant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.node.port.Log;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.status.Durability;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.world.SentinelPlan;
import hearsay.simulations.simulator.world.network.Tap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A scripted run for testing one invariant. The node timeout is 2 s, and views have 10 s to
/// converge.
public final class InvariantFixture {

    static final long SECOND = 1_000_000_000;
    static final long NODE_TIMEOUT_NANOS = 2 * SECOND;

    final List<FakeInspectedNode> nodes = FakeInspectedNode.newCluster();
    public final History history = new History();
    private final Invariant invariant;
    private final InvariantMonitor monitor;
    private final @Nullable Tap tap;
    private long nanos = SECOND;
    private @Nullable CheckResults results;

    public InvariantFixture(Invariant invariant) {
        this(invariant, Durability.NONE);
    }

    InvariantFixture(Invariant invariant, Durability durability) {
        this.invariant = invariant;
        for (var node : nodes) node.durability = durability;
        var context =
                new InvariantContext(
                        () -> nanos,
                        ScenarioClock.ZERO,
                        nodes,
                        NODE_TIMEOUT_NANOS,
                        10 * NODE_TIMEOUT_NANOS + 10 * SECOND,
                        10 * SECOND,
                        SentinelPlan.NONE,
                        () -> "");
        monitor = new InvariantMonitor(context, List.of(invariant.name()));
        tap = monitor.tap();
    }

    public FakeInspectedNode node(int port) {
        return nodes.get(port - 7000);
    }

    /// Advances time, sampling the nodes every 100 ms.
    public InvariantFixture advance(double seconds) {
        for (int i = 0; i < Math.round(seconds * 10); i++) {
            nanos += SECOND / 10;
            monitor.onTick();
        }
        return this;
    }

    /// Rewinds time to when the last operation was in flight.
    InvariantFixture rewind() {
        nanos -= 1_500_000;
        return this;
    }

    /// Delivers a message a millisecond after it was sent.
    InvariantFixture deliver(FakeInspectedNode from, FakeInspectedNode to, BusMessage message) {
        Objects.requireNonNull(tap)
                .onDelivered(nanos, nanos + 1_000_000, from.ip(), to.ip(), message);
        return this;
    }

    InvariantFixture drop(FakeInspectedNode from, FakeInspectedNode to, BusMessage message) {
        Objects.requireNonNull(tap).onLost(nanos, from.ip(), to.ip(), message);
        return this;
    }

    InvariantFixture deliver(FakeInspectedNode from, BusMessage message) {
        for (var to : nodes) if (to != from) deliver(from, to, message);
        return this;
    }

    public InvariantFixture logEvent(FakeInspectedNode to, ClusterLogEvent event) {
        monitor.onLogEntry(
                new EventLogEntry(nanos, to.name(), Log.Level.NOTICE, new MemberEvent(event)));
        return this;
    }

    public InvariantFixture logWorldEvent(String source, String type) {
        monitor.onLogEntry(
                new EventLogEntry(nanos, source, Log.Level.NOTICE, WorldEvent.of(type, type)));
        return this;
    }

    public InvariantFixture logLine(String source, String line) {
        monitor.onLogEntry(new EventLogEntry(nanos, source, Log.Level.NOTICE, new LogLine(line)));
        return this;
    }

    public InvariantFixture logCommand(String source, String line) {
        return logFact(source, line, new Fact.CommandAccepted(line, true));
    }

    InvariantFixture logFact(String source, String text, Fact fact) {
        var event = WorldEvent.of(WorldEvent.FAULT, text).with(fact);
        monitor.onLogEntry(new EventLogEntry(nanos, source, Log.Level.NOTICE, event));
        return this;
    }

    InvariantFixture heal() {
        monitor.onHealed();
        return this;
    }

    /// Adds an operation that takes one millisecond and is answered by 7000.
    public InvariantFixture request(
            int client, String key, ClientCall call, long argument, OperationOutcome outcome) {
        boolean ok = outcome instanceof OperationOutcome.Ok;
        return request(client, key, call, argument, outcome, ok ? "7000" : "");
    }

    public InvariantFixture request(
            int client,
            String key,
            ClientCall call,
            long argument,
            OperationOutcome outcome,
            String node) {
        long end =
                outcome instanceof OperationOutcome.Unknown ? Operation.NEVER : nanos + 1_000_000;
        var operation = new Operation(client, key, call, argument, nanos, end, outcome, node);
        history.add(operation);
        nanos += 2_000_000;
        monitor.onOperation(operation);
        return this;
    }

    public InvariantFixture readBack(String key, ClientCall call, OperationOutcome outcome) {
        return request(Operation.READ_BACK, key, call, 0, outcome);
    }

    private CheckResults finish() {
        if (results == null) results = monitor.finish(history);
        return results;
    }

    public InvariantFixture assertNotViolated() {
        var verdict = finish().verdicts().getFirst();
        assertThat(verdict.isFailure()).as("%s", verdict).isFalse();
        return this;
    }

    InvariantFixture assertViolated(String text) {
        var verdict =
                assertInstanceOf(InvariantResult.Violated.class, finish().verdicts().getFirst());
        assertEquals(invariant, verdict.invariant());
        assertEquals(text, verdict.text());
        return this;
    }

    public InvariantFixture assertRange(MetricId id, double low, double high) {
        Reading reading = id.read(finish().metrics());
        assertThat(List.of(reading.low(), reading.high())).containsExactly(low, high);
        return this;
    }

    InvariantFixture assertMetric(String name, double number) {
        for (var metric : finish().metrics()) {
            if (!metric.name().equals(name)) continue;
            assertEquals(number, metric.value(), 1e-9, name);
            return this;
        }
        throw new AssertionError("no metric " + name + " among " + finish().metrics());
    }
}
