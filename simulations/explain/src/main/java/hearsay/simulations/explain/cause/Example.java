package hearsay.simulations.explain.cause;

import hearsay.simulations.faults.fault.Topology;
import java.util.List;

/// A built-in scenario that shows a cause, with the topology and the outcome of its default seed.
public record Example(
        Cause cause,
        String scenario,
        Topology.Kind topology,
        boolean hasFailover,
        boolean losesWrites) {
    // spotless:off
    public static final List<Example> ALL = List.of(
        new Example(Cause.CRASH, "kill-master", Topology.Kind.CLUSTER, true, false),
        new Example(Cause.CRASH, "sentinel-failover", Topology.Kind.SENTINEL, true, false),
        new Example(Cause.SHUTDOWN, "rolling-restart", Topology.Kind.CLUSTER, false, false),
        new Example(Cause.STALL, "pause-master", Topology.Kind.CLUSTER, true, false),
        new Example(Cause.STALL, "sentinel-paused-master", Topology.Kind.SENTINEL, true, false),
        new Example(Cause.UNREACHABLE, "pause-master", Topology.Kind.CLUSTER, true, false),
        new Example(Cause.UNREACHABLE, "sentinel-paused-master", Topology.Kind.SENTINEL, true, false),
        new Example(Cause.PARTITION, "partition-minority", Topology.Kind.CLUSTER, true, true),
        new Example(Cause.PARTITION, "sentinel-split-brain", Topology.Kind.SENTINEL, true, true),
        new Example(Cause.MANUAL_FAILOVER, "manual-failover", Topology.Kind.CLUSTER, true, false),
        new Example(Cause.ELECTION_FAILED, "drop-votes", Topology.Kind.CLUSTER, true, false),
        new Example(Cause.ELECTION_FAILED, "sentinel-quorum", Topology.Kind.SENTINEL, true, false),
        new Example(Cause.ELECTION_FAILED, "sentinel-two-only", Topology.Kind.SENTINEL, false, true),
        new Example(Cause.SYNC_LOOP, "full-sync-loop", Topology.Kind.CLUSTER, false, false),
        new Example(Cause.BACKLOG_TOO_SMALL, "resync-after-cut", Topology.Kind.SENTINEL, false, false),
        new Example(Cause.RETURNED_EMPTY, "master-returns-empty", Topology.Kind.CLUSTER, false, true),
        new Example(Cause.WRONG_PASSWORD, "wrong-password", Topology.Kind.CLUSTER, true, true),
        new Example(Cause.TILT, "sentinel-tilt", Topology.Kind.SENTINEL, false, true),
        new Example(Cause.FULL_DISK, "full-disk-while-saving", Topology.Kind.CLUSTER, false, true),
        new Example(Cause.SLOW_DISK, "slow-fsync", Topology.Kind.CLUSTER, false, true),
        new Example(Cause.UNRESOLVED_NAME, "k8s-stale-dns", Topology.Kind.SENTINEL, false, false));
    // spotless:on

    /// Returns the scenario that is like an incident; empty if none is.
    static String scenarioFor(Cause cause, Topology.Kind topology, List<Failover> failovers) {
        boolean hasFailover =
                failovers.stream().anyMatch(failover -> failover.successor().isPresent());
        boolean losesWrites =
                cause == Cause.RETURNED_EMPTY
                        || failovers.stream()
                                .anyMatch(failover ->
                                        failover.writeLoss() == Failover.WriteLoss.LIKELY);
        return ALL.stream()
                .filter(each ->
                        each.equals(
                                new Example(
                                        cause, each.scenario, topology, hasFailover, losesWrites)))
                .map(Example::scenario)
                .findFirst()
                .orElse("");
    }
}
