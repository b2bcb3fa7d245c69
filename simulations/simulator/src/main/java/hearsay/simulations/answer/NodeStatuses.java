package hearsay.simulations.answer;

import hearsay.client.connection.Endpoint;
import hearsay.sentinel.model.Milestone;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.PlatformEvents.Cause;
import hearsay.simulations.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.serverlog.ServerEvent;
import hearsay.simulations.world.WorldPlan;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The status of each node at one point of a replay of the event log.
final class NodeStatuses {

    static final class Status {

        final String name;

        /// The index of the shard's initial master. It changes when a replica of a cluster
        /// migrates.
        int shard;

        boolean isUp = true;
        boolean isReady = true;
        boolean isMaster;

        /// Whether the process has been running since the setup, or has synced since it started.
        boolean hasSynced = true;

        /// Whether the process has received a snapshot, or begun to.
        boolean hasRequestedSnapshot;

        /// One of [PlatformEvents#SERVING], `SYNCING` and `LOADING`.
        String activity = PlatformEvents.SERVING;

        boolean isPaused;

        /// The work that keeps a paused process from answering; null if a fault has paused it.
        @Nullable Cause stall;

        /// The reason why the pod is being replaced, until its successor has started.
        @Nullable Cause deletion;

        long startNanos;

        private Status(String name, int shard) {
            this.name = name;
            this.shard = shard;
        }

        boolean isLoading() {
            return activity.equals(PlatformEvents.LOADING);
        }
    }

    private final Map<String, Status> nodes = new LinkedHashMap<>();

    private final boolean isCluster;

    NodeStatuses(WorldPlan world) {
        isCluster = world.isCluster();
        for (int port = world.firstPort(); port <= world.lastPort(); port++) {
            String name = Integer.toString(port);
            nodes.put(name, new Status(name, world.shardIndexOf(port)));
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

    /// Returns the node that the entry reports as promoted in a failover, or null.
    @Nullable Status promotedBy(EventLogEntry entry) {
        if (entry.content() instanceof SentinelMilestoneEvent(Milestone.Promoted promoted))
            return get(Integer.toString(promoted.replica().port()));
        boolean isPromotion = entry.is(EventNames.ELECTED) || entry.is(WorldEvent.PROMOTED);
        return isPromotion ? get(entry.source()) : null;
    }

    static boolean isExit(EventLogEntry entry) {
        return entry.is(WorldEvent.CRASH)
                || entry.is(WorldEvent.POWER_CUT)
                || entry.is(WorldEvent.EXITED)
                || entry.is(WorldEvent.FATAL_ERROR);
    }

    static boolean isEndOfFullSync(EventLogEntry entry) {
        return entry.serverEvent() == ServerEvent.FULL_SYNC_LOADED;
    }

    static boolean isEndOfSync(EventLogEntry entry) {
        return isEndOfFullSync(entry) || entry.serverEvent() == ServerEvent.PARTIAL_SYNC_ACCEPTED;
    }

    /// Returns the host and port of the master that the entry reports a connection to.
    static Optional<Endpoint> connectedMaster(EventLogEntry entry) {
        if (!entry.is(LogLine.TYPE)) return Optional.empty();
        return ServerEvent.masterOf(entry.text())
                .map(master -> new Endpoint(master.host(), master.port()));
    }

    static @Nullable Cause causeOf(EventLogEntry entry) {
        return PlatformEvents.detail(entry, PlatformEvents.CAUSE, Cause.class).orElse(null);
    }

    void apply(EventLogEntry entry) {
        var promoted = promotedBy(entry);
        if (promoted != null) {
            for (var peer : peersOf(promoted)) peer.isMaster = false;
            promoted.isMaster = true;
        }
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
            node.activity = PlatformEvents.SERVING;
        }
        switch (entry.type()) {
            case WorldEvent.START -> {
                node.isUp = true;
                node.hasSynced = false;
                node.hasRequestedSnapshot = false;
                node.deletion = null;
                node.startNanos = entry.nanos();
            }
            case WorldEvent.BECOMES_MASTER -> node.isMaster = true;
            case WorldEvent.BECOMES_REPLICA -> node.isMaster = false;
            case WorldEvent.PAUSE, WorldEvent.RESUME -> {
                node.isPaused = entry.is(WorldEvent.PAUSE);
                node.stall = causeOf(entry);
            }
            case PlatformEvents.POD_READY -> node.isReady = true;
            case PlatformEvents.POD_UNREADY -> node.isReady = false;
            case PlatformEvents.POD_DELETED -> node.deletion = causeOf(entry);
            case PlatformEvents.SERVING, PlatformEvents.LOADING -> node.activity = entry.type();
            case PlatformEvents.SYNCING -> {
                node.activity = entry.type();
                node.hasSynced = false;
                node.hasRequestedSnapshot = true;
            }
            case LogLine.TYPE -> node.hasSynced |= isEndOfSync(entry);
            default -> {}
        }
    }
}
