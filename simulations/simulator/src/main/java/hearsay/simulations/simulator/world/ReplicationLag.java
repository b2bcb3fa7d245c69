package hearsay.simulations.simulator.world;

import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// Samples the lag of modelled replicas: the time from the oldest to the newest write that a
/// connected replica lacks. A failover at that moment would lose those writes.
public final class ReplicationLag {

    /// @param atNanos when the lag first reached this length
    public record Peak(long lagNanos, long atNanos) {}

    private static final long PERIOD_NANOS = 100_000_000;

    /// An hour of writes. A longer lag is reported as that.
    private static final int MAX_SAMPLES = 36_000;

    private final List<Host> nodes;
    private final EventQueue eventQueue;

    /// The time at which each offset was first seen at a master, by replication ID.
    private final Map<String, NavigableMap<Long, Long>> streams = new HashMap<>(); // never iterated

    /// The peak of each period in which a replica lagged, by replica. The last period is the
    /// current one.
    private final Map<String, List<Peak>> peaks = new TreeMap<>();

    private ReplicationLag(List<Host> nodes, EventQueue eventQueue) {
        this.nodes = nodes;
        this.eventQueue = eventQueue;
    }

    static ReplicationLag watch(List<Host> nodes, EventQueue eventQueue) {
        var lag = new ReplicationLag(nodes, eventQueue);
        lag.sample();
        return lag;
    }

    List<Peak> peaks() {
        return peaks.values().stream().flatMap(List::stream).toList();
    }

    private void sample() {
        for (var node : nodes) {
            var components = node.components();
            if (components == null) continue;
            var replication = components.replication();
            var link = replication.master();
            if (link == null) sampleMaster(replication.id(), replication.offset());
            else if (link.isUp())
                sampleReplica(node.name(), replication.id(), replication.offset());
        }
        var _ = eventQueue.after(PERIOD_NANOS, this::sample);
    }

    private void sampleMaster(String id, long offset) {
        var times = streams.computeIfAbsent(id, _ -> new TreeMap<>());
        times.putIfAbsent(offset, eventQueue.nanos());
        if (times.size() > MAX_SAMPLES) times.pollFirstEntry();
    }

    private void sampleReplica(String name, String id, long offset) {
        var times = streams.get(id);
        if (times == null) return;
        var oldestMissing = times.higherEntry(offset);
        // The lag stops growing when the master stops writing, for example because it is dead.
        long nanos =
                oldestMissing == null ? 0 : times.lastEntry().getValue() - oldestMissing.getValue();
        var own = peaks.computeIfAbsent(name, _ -> new ArrayList<>());
        var sample = new Peak(nanos, eventQueue.nanos());
        if (own.isEmpty() || (nanos == 0 && own.getLast().lagNanos > 0)) own.add(sample);
        else if (nanos > own.getLast().lagNanos) own.set(own.size() - 1, sample);
    }
}
