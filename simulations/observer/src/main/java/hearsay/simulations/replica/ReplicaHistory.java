package hearsay.simulations.replica;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.LogLine;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.replica.DataTransfer.Setback;
import hearsay.simulations.serverlog.ServerEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// The replicas' part of the history of a service: a [ReplicaTimeline] for each node.
public final class ReplicaHistory {

    private final Map<String, ReplicaTimeline> nodes = new TreeMap<>();
    private final Map<String, Integer> masterPorts = new HashMap<>(); // never iterated

    /// The overflows whose replica is not known yet, by master.
    private final Map<String, Integer> unnamedOverflows = new HashMap<>(); // never iterated

    public static ReplicaHistory of(List<EventLogEntry> entries) {
        var history = new ReplicaHistory();
        entries.forEach(history::onLogEntry);
        return history;
    }

    /// Returns the nodes that have had an event, ordered by name.
    public List<ReplicaTimeline> nodes() {
        return List.copyOf(nodes.values());
    }

    /// Returns the timeline of a node, which is empty if it has had no event.
    public ReplicaTimeline timelineOf(String node) {
        return nodes.getOrDefault(node, new ReplicaTimeline(node));
    }

    private void onLogEntry(EventLogEntry entry) {
        String source = entry.source();
        long nanos = entry.nanos();
        switch (entry.type()) {
            case LogLine.TYPE -> onServerEvent(entry);
            case PlatformEvents.LOADING -> node(source).onLoading(nanos);
            case PlatformEvents.SERVING, PlatformEvents.SYNCING -> node(source).onLoaded(nanos);
            case PlatformEvents.PROBE_KILL -> node(source).onProbeKill();
            case WorldEvent.BECOMES_MASTER -> node(source).onMaster(nanos);
            case WorldEvent.CRASH,
                    WorldEvent.POWER_CUT,
                    WorldEvent.EXITED,
                    WorldEvent.FATAL_ERROR ->
                    node(source).onExit(nanos);
            default -> {}
        }
    }

    private void onServerEvent(EventLogEntry entry) {
        String source = entry.source();
        long nanos = entry.nanos();
        switch (entry.serverEvent()) {
            case CONNECTING_TO_MASTER -> node(source).onDisconnected(nanos);
            case SYNC_REQUESTED ->
                    replicaIn(entry).ifPresent(replica -> replica.onSyncRequested(nanos));
            case PARTIAL_SYNC_ACCEPTED -> node(source).onPartialSync(nanos);
            case FULL_SYNC_STARTED -> node(source).onFullSyncStarted(nanos);
            case FULL_SYNC_LOADED -> node(source).onFullSyncLoaded(nanos);
            case MASTER_LINK_LOST -> node(source).onLinkLost(nanos);
            case REPLICA_TIMED_OUT ->
                    replicaIn(entry)
                            .ifPresent(replica -> replica.onDropped(Setback.TIMEOUT, nanos));
            case REPLICA_OVERFLOWED ->
                    replicaIn(entry)
                            .ifPresentOrElse(
                                    replica -> replica.onDropped(Setback.BUFFER_OVERFLOW, nanos),
                                    () -> unnamedOverflows.merge(source, 1, Integer::sum));
            case REPLICA_LINK_LOST -> onReplicaLost(entry);
            default ->
                    ServerEvent.masterOf(entry.text())
                            .ifPresent(master -> onMasterNamed(entry, master.port()));
        }
    }

    private void onReplicaLost(EventLogEntry entry) {
        if (unnamedOverflows.getOrDefault(entry.source(), 0) == 0) return;
        unnamedOverflows.merge(entry.source(), -1, Integer::sum);
        replicaIn(entry)
                .ifPresent(replica -> replica.onDropped(Setback.BUFFER_OVERFLOW, entry.nanos()));
    }

    private void onMasterNamed(EventLogEntry entry, int port) {
        Integer former = masterPorts.put(entry.source(), port);
        if (former != null && former != port) node(entry.source()).onNewMaster(entry.nanos());
    }

    private Optional<ReplicaTimeline> replicaIn(EventLogEntry entry) {
        return ServerEvent.replicaOf(entry.text()).map(this::node);
    }

    private ReplicaTimeline node(String name) {
        return nodes.computeIfAbsent(name, ReplicaTimeline::new);
    }
}
