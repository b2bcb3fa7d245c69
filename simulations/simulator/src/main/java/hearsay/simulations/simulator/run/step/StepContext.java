package hearsay.simulations.simulator.run.step;

import hearsay.simulations.faults.fault.Topology;
import hearsay.simulations.faults.testbed.ScenarioTestbed;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.protocol.Occurrence;
import hearsay.simulations.observer.protocol.Participants;
import hearsay.simulations.syntax.InvalidScenarioException.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// The state that the steps of one run share: the occurrences, and the results of earlier steps.
final class StepContext {
    /// The time that a node may take for a command that does not block.
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    final ScenarioTestbed testbed;
    final NodeNames names;
    final ScenarioClock clock;
    final Map<String, String> saved = new TreeMap<>();

    private final List<Integer> sentinels;
    final OccurrenceLog log = new OccurrenceLog();

    /// The steps that have turned out to check less than they seem to.
    final Set<Problem> refusals = new LinkedHashSet<>();

    /// The time in which the most distant node accepted a connection and answered a command.
    long exchangeNanos;

    private List<Integer> it = List.of();

    StepContext(ScenarioTestbed testbed, NodeNames names, ScenarioClock clock) {
        this.clock = clock;
        this.testbed = testbed;
        this.names = names;
        sentinels =
                testbed.topology() == Topology.Kind.SENTINEL
                        ? testbed.ports().stream().filter(testbed.roles()::isSentinel).toList()
                        : List.of();
    }

    boolean isSentinel(int port) {
        return sentinels.contains(port);
    }

    void after(long nanos, Runnable task) {
        testbed.at(testbed.nanos() + nanos, task);
    }

    /// Returns the nodes of the last `expect` or fault, which the target `it` selects.
    List<Integer> it() {
        return it;
    }

    void setIt(List<Integer> ports) {
        it = ports;
    }

    Occurrence withPorts(Occurrence occurrence) {
        return occurrence.withPorts(names::replaceIds);
    }

    /// Returns the earliest time at which a node can have written a reply that arrives now.
    long replyWrittenNanos() {
        return testbed.nanos() - exchangeNanos - TURN_NANOS;
    }

    /// Tests a condition at even intervals, and returns the list that receives the results.
    List<Boolean> sample(Duration duration, BooleanSupplier condition) {
        List<Boolean> samples = new ArrayList<>();
        long intervalNanos = duration.toNanos() / Participants.SAMPLE_COUNT;
        // A sample at the deadline could count a node whose fault ends at that very moment.
        for (int i = 0; i < Participants.SAMPLE_COUNT; i++)
            after(
                    i * intervalNanos + intervalNanos / 2,
                    () -> samples.add(condition.getAsBoolean()));
        return samples;
    }

    void refuse(int line, String text) {
        refusals.add(new Problem("steps", 0, "the step in line %s %s".formatted(line, text)));
    }
}
