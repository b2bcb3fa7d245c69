package hearsay.simulations.run;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.MemberEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/// The initial masters of a run and the winners and epochs of its elections. Nodes are identified
/// by index, because concurrent clusters use different ports.
///
/// @param masters zero-based indexes of the masters at the start of the run
/// @param elections the elections won, in chronological order
record ElectionHistory(List<Integer> masters, List<Election> elections) {

    /// @param node the node's port
    /// @param index the node's zero-based index
    /// @param epochOffset the epoch relative to the run's first election, because a cluster's
    ///   epochs keep growing from run to run
    record Election(long nanos, String node, int index, long epochOffset) {

        boolean matches(Election other) {
            return index == other.index && epochOffset == other.epochOffset;
        }

        @Override
        public String toString() {
            return "%s is elected (epoch +%s)".formatted(node, epochOffset);
        }
    }

    static ElectionHistory of(List<EventLogEntry> entries) {
        int lowestPort =
                entries.stream()
                        .map(EventLogEntry::source)
                        .filter(ElectionHistory::isPort)
                        .mapToInt(Integer::parseInt)
                        .min()
                        .orElse(0);
        // The ports of concurrent clusters are a multiple of ten apart.
        int basePort = lowestPort - lowestPort % 10;
        var masters = new TreeSet<Integer>();
        List<Election> elections = new ArrayList<>();
        long firstEpoch = 0;
        for (EventLogEntry entry : entries) {
            if (entry.nanos() == 0 && entry.is(WorldEvent.BECOMES_MASTER))
                masters.add(nodeIndex(entry.source(), basePort));
            if (!(entry.content() instanceof MemberEvent(ClusterLogEvent.EpochTaken taken)))
                continue;
            long epoch = taken.epoch();
            if (elections.isEmpty()) firstEpoch = epoch;
            elections.add(
                    new Election(
                            entry.nanos(),
                            entry.source(),
                            nodeIndex(entry.source(), basePort),
                            epoch - firstEpoch));
        }
        return new ElectionHistory(List.copyOf(masters), List.copyOf(elections));
    }

    private static int nodeIndex(String node, int basePort) {
        return isPort(node) ? Integer.parseInt(node) - basePort : 0;
    }

    private static boolean isPort(String node) {
        return node.matches("[0-9]{1,5}");
    }

    /// Returns the index of the first election with a different result, or -1 if there is none.
    int firstDifference(ElectionHistory other) {
        int commonCount = Math.min(elections.size(), other.elections.size());
        for (int i = 0; i < commonCount; i++)
            if (!elections.get(i).matches(other.elections.get(i))) return i;
        return elections.size() == other.elections.size() ? -1 : commonCount;
    }

    String describe(int election) {
        return election < elections.size()
                ? elections.get(election).toString()
                : "no further election";
    }
}
