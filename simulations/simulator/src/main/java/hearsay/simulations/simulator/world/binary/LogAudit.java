package hearsay.simulations.simulator.world.binary;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.model.NodeFlags;
import hearsay.simulations.observer.serverlog.SentinelLine;
import hearsay.simulations.observer.status.MonitoredMaster;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Checks the log of one process against the state that it reports. Steps and invariants take their
/// events from the log, so they cannot judge a run in which the state changes without a line.
///
/// A line is read before the status that shows its change, and a status can skip changes. So each
/// observed change uses up one earlier line, and lines may be left over.
final class LogAudit {

    enum Change {
        IDENTITY("has a new node ID"),
        PROMOTION("has replaced its master"),
        EPOCH("has raised its config epoch"),
        SWITCH("monitors another master");

        final String description;

        Change(String description) {
            this.description = description;
        }
    }

    private final Map<Change, Integer> unusedLines = new EnumMap<>(Change.class);
    private @Nullable ReportedCluster lastCluster;
    private List<MonitoredMaster> lastMasters = List.of();

    void onLogEvent(ClusterLogEvent event) {
        switch (event) {
            case ClusterLogEvent.IdentityCreated _ -> count(Change.IDENTITY);
            case ClusterLogEvent.IdentityLoaded _ -> count(Change.IDENTITY);
            case ClusterLogEvent.IdentityReset _ -> count(Change.IDENTITY);
            case ClusterLogEvent.ElectionWon _ -> count(Change.PROMOTION);
            case ClusterLogEvent.TakeoverAccepted _ -> count(Change.PROMOTION);
            case ClusterLogEvent.EpochTaken _ -> count(Change.EPOCH);
            case ClusterLogEvent.EpochBumped _ -> count(Change.EPOCH);
            case ClusterLogEvent.EpochCollision _ -> count(Change.EPOCH);
            case ClusterLogEvent.EpochSet _ -> count(Change.EPOCH);
            // A node adopts the epoch of an UPDATE about itself before it discards the slots.
            case ClusterLogEvent.UpdateDiscarded _ -> count(Change.EPOCH);
            default -> {}
        }
    }

    void onLogMessage(String message) {
        String type = SentinelLine.read(message, SentinelLine::type).orElse("");
        if (type.equals("+switch-master") || type.equals("-monitor")) count(Change.SWITCH);
    }

    private void count(Change change) {
        unusedLines.merge(change, 1, Integer::sum);
    }

    /// Takes the next status, and returns a change since the last one that has no line.
    Optional<Change> findUnlogged(ReportedStatus status) {
        List<Change> changes = new ArrayList<>();
        if (status.cluster() instanceof ReportedCluster cluster) {
            changeTo(cluster).ifPresent(changes::add);
            lastCluster = cluster;
        }
        List<MonitoredMaster> masters = status.monitoredMasters();
        for (MonitoredMaster master : masters) if (hasMoved(master)) changes.add(Change.SWITCH);
        lastMasters = masters;

        for (Change change : changes) {
            if (unusedLines.getOrDefault(change, 0) == 0) return Optional.of(change);
            unusedLines.merge(change, -1, Integer::sum);
        }
        return Optional.empty();
    }

    private Optional<Change> changeTo(ReportedCluster after) {
        ReportedCluster before = lastCluster;
        if (before == null || !before.id().equals(after.id())) return Optional.of(Change.IDENTITY);
        if (!after.isMaster()) return Optional.empty();
        if (before.isMaster())
            return after.configEpoch() > before.configEpoch()
                    ? Optional.of(Change.EPOCH)
                    : Optional.empty();
        return isFailover(before, after) ? Optional.of(Change.PROMOTION) : Optional.empty();
    }

    /// A replica also becomes a master without an event: by a reset, which leaves it no slots, and
    /// in newer releases when its master claims to replicate it.
    private static boolean isFailover(ReportedCluster before, ReportedCluster after) {
        return !after.slots().isEmpty()
                && after.conf().nodes().stream()
                        .filter(node -> node.id().equals(before.master()))
                        .anyMatch(old ->
                                (old.flags() & NodeFlags.MASTER) != 0 && old.slots().isEmpty());
    }

    private boolean hasMoved(MonitoredMaster master) {
        return lastMasters.stream()
                .anyMatch(
                        last -> last.name().equals(master.name()) && last.port() != master.port());
    }
}
