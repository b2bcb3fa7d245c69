package hearsay.simulations.simulator.judge.measure;

import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.observer.timeline.Transfer;
import hearsay.simulations.observer.timeline.Transfers;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.world.ReplicationLag;
import hearsay.simulations.simulator.world.World;
import java.util.ArrayList;
import java.util.List;

/// The metrics of full syncs, loads and replication lag.
final class SyncMetrics {

    /// A lag of at least this time was still rising if its peak is no older than this.
    private static final long RISE_NANOS = 1_000_000_000;

    private final World world;
    private final RunEnd end;
    private final List<Transfers> nodes;

    SyncMetrics(World world, Timeline timeline, RunEnd end) {
        this.world = world;
        this.end = end;
        nodes = Transfers.of(timeline);
    }

    List<Metric> counts() {
        var syncs = nodes.stream().flatMap(node -> syncsOf(node).stream()).toList();
        return List.of(
                MetricId.UNFINISHED_FULL_SYNCS.of(
                        syncs.stream()
                                .filter(sync ->
                                        !sync.isFinished()
                                                || sync.end() == Transfer.End.LOADED_AND_UNLINKED)
                                .count()));
    }

    List<Metric> durations() {
        var syncs = new LongestDuration("a full sync", end);
        var loads = new LongestDuration("a load", end);
        for (var node : nodes) {
            add(node, syncsOf(node), syncs);
            add(node, node.loads(), loads);
            if (endsInLoop(node) || node.endsSyncing()) syncs.addOutstanding();
        }
        List<Metric> metrics = new ArrayList<>();
        syncs.reading().map(MetricId.LONGEST_FULL_SYNC::of).ifPresent(metrics::add);
        loads.reading().map(MetricId.LONGEST_LOAD::of).ifPresent(metrics::add);
        var peaks = world.replicationLagPeaks();
        if (!peaks.isEmpty()) metrics.add(MetricId.PEAK_REPLICATION_LAG.of(lagOf(peaks)));
        return metrics;
    }

    /// Omits the first sync, which belongs to the setup.
    private List<Transfer> syncsOf(Transfers node) {
        return node.fullSyncs().stream()
                .filter(sync -> sync.startNanos() > world.beginNanos())
                .toList();
    }

    private void add(Transfers node, List<Transfer> transfers, LongestDuration longest) {
        for (var transfer : transfers) {
            long untilNanos = Math.min(transfer.endNanos(), end.nanos());
            if (transfer.isFinished()) longest.addFinished(transfer.startNanos(), untilNanos);
            else if (transfer.equals(transfers.getLast()) && node.stillNeeds(transfer))
                longest.addUnfinished(transfer.startNanos(), untilNanos);
            else longest.addAborted(transfer.startNanos(), untilNanos);
        }
    }

    /// Returns whether a replica was dropped during a sync, and had not recovered when the scenario
    /// ended. A later sync may succeed only because the clients have stopped.
    private boolean endsInLoop(Transfers node) {
        return node.recoveredNanos() > end.healedNanos()
                && syncsOf(node).stream().anyMatch(Transfer::hasSetback);
    }

    private Reading lagOf(List<ReplicationLag.Peak> peaks) {
        double millis =
                peaks.stream().mapToLong(ReplicationLag.Peak::lagNanos).max().orElseThrow() / 1e6;
        if (nodes.stream().anyMatch(this::endsInLoop))
            return Reading.atLeast(millis, "a replica did not finish its full sync");
        return peaks.stream().anyMatch(this::wasStillRising)
                ? Reading.atLeast(millis, "the lag was still rising at the end")
                : Reading.exact(millis);
    }

    private boolean wasStillRising(ReplicationLag.Peak peak) {
        long risingUntilNanos = peak.atNanos() + RISE_NANOS;
        boolean isCutOff =
                risingUntilNanos >= end.nanos()
                        || end.mayHaveReleased(peak.atNanos() - peak.lagNanos(), risingUntilNanos);
        return isCutOff && peak.lagNanos() >= RISE_NANOS;
    }
}
