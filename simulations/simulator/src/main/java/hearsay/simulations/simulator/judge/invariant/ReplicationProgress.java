package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.status.InspectedNode;
import hearsay.simulations.observer.status.ReplicationPosition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Samples the replication offsets of all nodes, to prove later that a replica had a write.
///
/// A write does not report its offset. But it lies before the first offset that its master showed
/// afterwards, so a replica that has reached that offset has the write. Nothing can be proved for
/// the writes after a master's last sample.
final class ReplicationProgress {

    /// A position that a node has shown from one sample until another.
    private record Sample(long firstNanos, ReplicationPosition last) {}

    private final List<? extends InspectedNode> nodes;

    /// The samples of each node, in the order of their last query.
    private final Map<String, List<Sample>> samples = new HashMap<>(); // never iterated

    private final Map<String, Long> dataDroppedNanos = new HashMap<>(); // never iterated

    ReplicationProgress(List<? extends InspectedNode> nodes) {
        this.nodes = nodes;
    }

    void onTick(long nanos) {
        for (var node : nodes)
            if (node.isRunning())
                node.position(nanos).ifPresent(position -> add(node.name(), position, nanos));
    }

    private void add(String node, ReplicationPosition position, long nanos) {
        var own = samplesOf(node);
        long firstNanos = nanos;
        if (!own.isEmpty()) {
            var previous = own.getLast().last;
            if (previous.offset() == position.offset() && previous.id().equals(position.id()))
                firstNanos = own.removeLast().firstNanos;
            else if (previous.nanos() == position.nanos()) own.removeLast();
        }
        own.add(new Sample(firstNanos, position));
    }

    void onLogEntry(EventLogEntry entry) {
        if (Incidents.isTermination(entry.type()) || entry.serverEvent().replacesData())
            dataDroppedNanos.put(entry.source(), entry.nanos());
    }

    /// Returns the last position of a node, unless it may have dropped its data since.
    Optional<ReplicationPosition> positionOf(String node) {
        return samplesOf(node).reversed().stream()
                .findFirst()
                .map(Sample::last)
                .filter(position ->
                        position.nanos() > dataDroppedNanos.getOrDefault(node, Long.MIN_VALUE));
    }

    /// Returns whether a position certainly includes all that a master had at some time.
    ///
    /// @param untilNanos the end of the master's term
    boolean includes(ReplicationPosition position, String master, long nanos, long untilNanos) {
        var next = firstAfter(nanos, samplesOf(master));
        if (next == null || next.firstNanos >= untilNanos) return false;
        var written = next.last;
        return written.id().equals(position.id()) && written.offset() <= position.offset();
    }

    private static @Nullable Sample firstAfter(long nanos, List<Sample> samples) {
        int low = 0;
        for (int high = samples.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (samples.get(middle).last.nanos() <= nanos) low = middle + 1;
            else high = middle;
        }
        return low < samples.size() ? samples.get(low) : null;
    }

    private List<Sample> samplesOf(String node) {
        return samples.computeIfAbsent(node, _ -> new ArrayList<>());
    }
}
