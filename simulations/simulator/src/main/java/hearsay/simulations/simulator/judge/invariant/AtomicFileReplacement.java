package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.serverlog.IncompatibleSnapshotMatcher;
import hearsay.simulations.observer.serverlog.ServerEvent;
import java.util.HashSet;
import java.util.Set;

/// Checks that files that are replaced atomically, such as `dump.rdb`, `nodes.conf` and the AOF
/// manifest, are either the old or the new version after a crash and refer to no missing file, so
/// that the node can start.
final class AtomicFileReplacement extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "whole-files",
                    "Files are replaced atomically, so a node can load them after a crash.");

    /// Nodes on which a fault deleted a file or made it unreadable.
    private final Set<String> damagedNodes = new HashSet<>(); // never iterated

    /// Nodes that restarted as another version, which may be unable to read the old files.
    private final Set<String> upgradedNodes = new HashSet<>(); // never iterated

    private final Set<String> exitedNodes = new HashSet<>(); // never iterated

    AtomicFileReplacement() {
        super(INVARIANT, EventKind.EVENT_LOG);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        ServerEvent event = entry.serverEvent();
        if (event == ServerEvent.LOAD_FAILED || entry.is(Fact.Kind.LOAD_FAILED))
            onLoadError(entry, entry.text());
        if (event == ServerEvent.REPLAY_FAILED) onReplayError(entry, entry.text());
        if (Incidents.isTermination(entry.type())) exitedNodes.add(entry.source());
        boolean hasLoaded =
                event == ServerEvent.DATA_LOADED
                        || entry.content() instanceof MemberEvent(ClusterLogEvent.IdentityLoaded _);
        if (hasLoaded && exitedNodes.remove(entry.source())) examined();
        if (Incidents.damagesFiles(entry)) damagedNodes.add(entry.source());
        if (entry.is(WorldEvent.UPGRADE)) upgradedNodes.add(entry.source());
        if (entry.is(WorldEvent.HALF_REPLACED)) reportViolation(entry, entry.text());
    }

    /// A lost file is no excuse, because the node wrote whatever AOF it has now.
    private void onReplayError(EventLogEntry entry, String line) {
        if (upgradedNodes.contains(entry.source())) return;
        String error = ServerEvent.replayErrorOf(line);
        reportViolation(
                entry,
                "%s refuses a command in its own AOF: \"%s\"".formatted(entry.source(), error));
    }

    private void onLoadError(EventLogEntry entry, String reason) {
        if (damagedNodes.contains(entry.source())) return;
        if (upgradedNodes.contains(entry.source())
                && IncompatibleSnapshotMatcher.find(reason).isPresent()) return;
        reportViolation(entry, entry.source() + " cannot start: " + reason);
    }
}
