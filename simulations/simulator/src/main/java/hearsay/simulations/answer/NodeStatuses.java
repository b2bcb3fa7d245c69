package hearsay.simulations.answer;
import hearsay.simulations.timeline.Transfers;
import hearsay.simulations.timeline.Transfer;

import hearsay.client.connection.Endpoint;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.PlatformEvents.Cause;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.serverlog.ServerEvent;
import hearsay.simulations.world.WorldPlan;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// The status of each pod and process at one point of a replay of the event log. Its syncs and
/// loads come from the history of the service.
final class NodeStatuses {

    static final class Status {

        final String name;

        /// The index of the shard's initial master. It changes when a replica of a cluster
        /// migrates.
        int shard;

        boolean isUp = true;
        boolean isReady = true;

        boolean isPaused;

        /// The work that keeps a paused process from answering; null if a fault has paused it.
        @Nullable Cause stall;

        /// The reason why the pod is being replaced, until its successor has started.
        @Nullable Cause deletion;

        /// When the process started; 0 if it has been running since the setup.
        long startNanos;

        private final Transfers timeline;

private Status(Transfers timeline, int shard) { this.timeline = timeline; this.shard = shard; name = timeline.node(); }

boolean isLoadingAt(long nanos) { return timeline.loads().stream().anyMatch(load -> covers(load, nanos)); }

boolean isSyncingAt(long nanos) { return timeline.fullSyncs().stream().anyMatch(sync -> covers(sync, nanos)); }

boolean hasSyncedAt(long nanos) { return timeline.hasSyncedAt(nanos); }

OptionalLong lastFullSyncNanos(long nanos) { return timeline.lastFullSyncNanos(nanos); }

private static boolean covers(Transfer transfer, long nanos) { return transfer.startNanos() <= nanos && nanos <= transfer.endNanos(); }
    }

    private final Map<String, Status> nodes = new LinkedHashMap<>();

    private final boolean isCluster;

    NodeStatuses(RunResult result) {
        WorldPlan world = result.scenario().world();
        isCluster = world.isCluster();
        for (int port = world.firstPort(); port <= world.lastPort(); port++) {
            String name = Integer.toString(port);
            nodes.put(
                    name,
                    new Status(
                            new Transfers(result.service().whole(), name),
                            world.shardIndexOf(port)));
        }
    }

    /// Returns null for a Sentinel, a client or the world.
    @Nullable Status get(String name) {
        return nodes.get(name);
    }

    Collection<Status> all() {
        return nodes.values();
    }

    /// Returns the other nodes of the node's shard.
    List<Status> peersOf(Status node) {
        return all().stream().filter(other -> other != node && other.shard == node.shard).toList();
    }

    static boolean isExit(EventLogEntry entry) {
        return entry.is(WorldEvent.CRASH)
                || entry.is(WorldEvent.POWER_CUT)
                || entry.is(WorldEvent.EXITED)
                || entry.is(WorldEvent.FATAL_ERROR);
    }

    /// Returns the host and port of the master that the entry reports a connection to.
    static Optional<Endpoint> connectedMaster(EventLogEntry entry) {
        if (!entry.is(LogLine.TYPE)) return Optional.empty();
        return ServerEvent.masterOf(entry.text())
                .map(master -> new Endpoint(master.host(), master.port()));
    }

    static @Nullable Cause causeOf(EventLogEntry entry) {
        return entry.detail(PlatformEvents.CAUSE, Cause.class).orElse(null);
    }

    void apply(EventLogEntry entry) {

        var node = get(entry.source());
        if (node == null) return;
        if (isCluster)
            connectedMaster(entry)
                    .map(master -> get(Integer.toString(master.port())))
                    .ifPresent(master -> node.shard = master.shard);
        if (isExit(entry)) {
            node.isUp = false;
            node.isPaused = false;
            node.stall = null;
        }
        switch (entry.type()) {
            case WorldEvent.START -> {
                node.isUp = true;

                node.deletion = null;
                node.startNanos = entry.nanos();
            }
            case WorldEvent.PAUSE, WorldEvent.RESUME -> {
                node.isPaused = entry.is(WorldEvent.PAUSE);
                node.stall = causeOf(entry);
            }
            case PlatformEvents.POD_READY -> node.isReady = true;
            case PlatformEvents.POD_UNREADY -> node.isReady = false;
            case PlatformEvents.POD_DELETED -> node.deletion = causeOf(entry);
            default -> {}
        }
    }
}
