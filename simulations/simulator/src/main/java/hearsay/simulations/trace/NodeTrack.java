package hearsay.simulations.trace;

import hearsay.simulations.eventlog.EntryContent;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.EventNames;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.trace.TraceWriter.Slice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A node's state over time, as nested slices of a trace track.
///
/// ```
///   |------- master -------||-- down --||------------- replica -------------|
///        |-- partitioned --|                |- paused -|  |- cluster_state:fail -|
/// ```
///
/// The nesting order is role, partitioned, paused, `cluster_state:fail`. Slices on one track must
/// not cross, so when an outer slice ends, the inner ones end with it and are reopened if they
/// still apply.
final class NodeTrack {

    /// The initial role of every process.
    private static final String MASTER = "master";

    /// A slice that has not ended.
    private record Open(String name, long fromNanos) {}

    private final int track;
    private final List<Slice> slices;
    private final List<Open> openSlices = new ArrayList<>();
    private String role = MASTER;
    private boolean down;
    private boolean partitioned;
    private boolean paused;
    private boolean clusterStateFail;

    private NodeTrack(int track, List<Slice> slices) {
        this.track = track;
        this.slices = slices;
        update(0);
    }

    /// Returns the slices of all nodes, outer slices before inner ones.
    ///
    /// @param tracks the track number of each node; the world's track stays empty
    static List<Slice> buildSlices(
            List<EventLogEntry> entries, Map<String, Integer> tracks, long untilNanos) {
        List<Slice> slices = new ArrayList<>();
        Map<String, NodeTrack> nodes = new LinkedHashMap<>();
        tracks.forEach((name, track) -> {
            if (!name.equals(EventLogEntry.WORLD)) nodes.put(name, new NodeTrack(track, slices));
        });
        long endNanos = untilNanos;
        for (EventLogEntry entry : entries) {
            endNanos = Math.max(endNanos, entry.nanos());
            for (String name : affectedNodes(entry, nodes)) {
                NodeTrack node = nodes.get(name);
                if (node != null) node.apply(entry);
            }
        }
        for (NodeTrack node : nodes.values()) node.close(0, endNanos);
        slices.sort(
                Comparator.comparingInt(Slice::track)
                        .thenComparingLong(Slice::fromNanos)
                        .thenComparing(Comparator.comparingLong(Slice::toNanos).reversed()));
        return slices;
    }

    /// Returns the nodes that an entry applies to. A world entry applies to those in its `nodes`
    /// detail, or else to all.
    private static List<String> affectedNodes(EventLogEntry entry, Map<String, NodeTrack> nodes) {
        if (!entry.isFrom(EventLogEntry.WORLD)) return List.of(entry.source());
        for (EntryContent.Detail detail : entry.details())
            if (detail.name().equals(WorldEvent.NODES))
                return List.of(detail.value().toString().split(" ", -1));
        return List.copyOf(nodes.keySet());
    }

    private void apply(EventLogEntry entry) {
        switch (entry.type()) {
            case WorldEvent.CRASH,
                    WorldEvent.POWER_CUT,
                    WorldEvent.FATAL_ERROR,
                    WorldEvent.EXITED -> {
                down = true;
                paused = false;
                clusterStateFail = false;
            }
            case WorldEvent.START, WorldEvent.RESTART -> {
                role = MASTER;
                down = false;
                paused = false;
                clusterStateFail = false;
            }
            case WorldEvent.PAUSE -> paused = true;
            case WorldEvent.RESUME -> paused = false;
            case WorldEvent.PARTITION -> partitioned = true;
            case WorldEvent.HEAL -> partitioned = false;
            case WorldEvent.BECOMES_MASTER, EventNames.ELECTED -> role = MASTER;
            case WorldEvent.BECOMES_REPLICA, EventNames.FOLLOWS -> role = "replica";
            case EventNames.STATE_FAIL -> clusterStateFail = true;
            case EventNames.STATE_OK -> clusterStateFail = false;
            default -> {
                return;
            }
        }
        update(entry.nanos());
    }

    private void update(long nanos) {
        List<String> names = new ArrayList<>();
        names.add(down ? "down" : role);
        if (partitioned) names.add("partitioned");
        if (paused) names.add("paused");
        if (clusterStateFail) names.add("cluster_state:fail");
        int commonDepth = 0;
        while (commonDepth < Math.min(names.size(), openSlices.size())
                && names.get(commonDepth).equals(openSlices.get(commonDepth).name())) commonDepth++;
        close(commonDepth, nanos);
        for (String name : names.subList(commonDepth, names.size()))
            openSlices.add(new Open(name, nanos));
    }

    /// Closes the open slices at this depth and deeper.
    private void close(int depth, long nanos) {
        while (openSlices.size() > depth) {
            Open last = openSlices.removeLast();
            if (nanos > last.fromNanos())
                slices.add(new Slice(track, last.name(), last.fromNanos(), nanos));
        }
    }
}
