package hearsay.simulations.dev.experiment.histories.runner;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One of the six processes of a history: nodes 0 to 5 of a cluster, or nodes 0 to 2 and Sentinels
/// 0 to 2.
///
/// @param number the index among the nodes or among the Sentinels
public record TargetProcess(boolean isSentinel, int number) {

    public static final int COUNT = 6;
    public static final List<TargetProcess> CLUSTER_NODES =
            IntStream.range(0, COUNT).mapToObj(TargetProcess::node).toList();

    /// The nodes that the Sentinels monitor. Node 0 is the initial master.
    public static final List<TargetProcess> MONITORED_NODES = CLUSTER_NODES.subList(0, 3);

    public static final List<TargetProcess> SENTINELS =
            List.of(sentinel(0), sentinel(1), sentinel(2));
    public static final List<TargetProcess> NODES_AND_SENTINELS =
            Stream.concat(MONITORED_NODES.stream(), SENTINELS.stream()).toList();

    public static TargetProcess node(int number) {
        return new TargetProcess(false, number);
    }

    public static TargetProcess sentinel(int number) {
        return new TargetProcess(true, number);
    }

    /// Returns the index among all six processes, with the nodes first.
    public int index() {
        return isSentinel ? MONITORED_NODES.size() + number : number;
    }

    @Override
    public String toString() {
        return (isSentinel ? "sentinel " : "") + number;
    }
}
