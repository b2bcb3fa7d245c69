package hearsay.simulations.world;

import hearsay.simulations.runtime.EventQueue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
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

    private Peak peak = new Peak(-1, 0);

    private ReplicationLag(List<Host> nodes, EventQueue eventQueue) {
        this.nodes = nodes;
        this.eventQueue = eventQueue;
    }

    static ReplicationLag watch(List<Host> nodes, EventQueue eventQueue) {
        var lag = new ReplicationLag(nodes, eventQueue);
        lag.sample();
        return lag;
    }

    Optional<Peak> peak() {
        return peak.lagNanos < 0 ? Optional.empty() : Optional.of(peak);
    }

    private void sample() {
        for (var node : nodes) {
            var components = node.components();
            if (components == null) continue;
            var replication = components.replication();
            var link = replication.master();
            if (link == null) sampleMaster(replication.id(), replication.offset());
            else if (link.isUp()) sampleReplica(replication.id(), replication.offset());
        }
        var unused = eventQueue.after(PERIOD_NANOS, this::sample);
    }

    private void sampleMaster(String id, long offset) {
        var times = streams.computeIfAbsent(id, unused -> new TreeMap<>());
        times.putIfAbsent(offset, eventQueue.nanos());
        if (times.size() > MAX_SAMPLES) times.pollFirstEntry();
    }

    private void sampleReplica(String id, long offset) {
        var times = streams.get(id);
        if (times == null) return;
        var oldestMissing = times.higherEntry(offset);
        // The lag stops growing when the master stops writing, for example because it is dead.
        long nanos =
                oldestMissing == null ? 0 : times.lastEntry().getValue() - oldestMissing.getValue();
        if (nanos > peak.lagNanos) peak = new Peak(nanos, eventQueue.nanos());
    }
}
