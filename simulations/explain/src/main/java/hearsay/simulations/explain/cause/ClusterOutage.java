package hearsay.simulations.explain.cause;

import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Signal;
import hearsay.simulations.explain.state.NodeState;
import hearsay.simulations.explain.state.NodeStates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// A period in which nodes refused clients because their cluster was down.
///
/// @param start the line of the node that did so for longest
/// @param end that node's recovery, or else its process's last line
/// @param isLasting true if that is also the last line of its log
record ClusterOutage(Event start, Event end, boolean isLasting, int nodeCount) {
    /// The nodes that one failure brings down notice it within this time of each other.
    static final long SPREAD_MILLIS = 3000;

    static List<ClusterOutage> allOf(Timeline timeline, NodeStates states) {
        List<ClusterOutage> outages = new ArrayList<>();
        timeline.logs().stream()
                .flatMap(log -> of(log, states.of(log)).stream())
                .sorted(Comparator.comparingLong(each -> each.start.millis()))
                .forEachOrdered(next -> {
                    ClusterOutage last = outages.isEmpty() ? null : outages.getLast();
                    boolean isSame =
                            last != null
                                    && !last.start.log().equals(next.start.log())
                                    && next.start.millis() - last.start.millis() <= SPREAD_MILLIS;
                    outages.add(isSame ? outages.removeLast().combine(next) : next);
                });
        return outages;
    }

    private static List<ClusterOutage> of(NodeLog log, List<NodeState> states) {
        List<ClusterOutage> outages = new ArrayList<>();
        Event start = null;
        for (NodeState state : states) {
            boolean isRefusing = state.service() == NodeState.Service.REFUSING;
            if (start == null && isRefusing) start = state.since();
            if (start == null || isRefusing) continue;
            outages.add(
                    new ClusterOutage(
                            start,
                            state.since().is(Signal.STARTED)
                                    ? start.process().events().getLast()
                                    : state.since(),
                            false,
                            1));
            start = null;
        }
        if (start != null) outages.add(new ClusterOutage(start, log.events().getLast(), true, 1));
        return outages;
    }

    private ClusterOutage combine(ClusterOutage other) {
        ClusterOutage later = other.end.millis() > end.millis() ? other : this;
        // A node that has stalled may be the last to log the outage, and its end at the same
        // moment.
        ClusterOutage longer = other.lengthMillis() > lengthMillis() ? other : this;
        if (later.isLasting) longer = later;
        return new ClusterOutage(longer.start, longer.end, longer.isLasting, nodeCount + 1);
    }

    private long lengthMillis() {
        return Math.max(0, end.millis() - start.millis());
    }

    /// Returns whether a master's failure accounts for all of it.
    boolean isWithin(Failure failure) {
        return !isLasting
                && start.millis() >= failure.startMillis() - SPREAD_MILLIS
                && end.millis()
                        <= Math.max(failure.endMillis(), failure.recoveryMillisOr(0))
                                + SPREAD_MILLIS;
    }

    Statement describe(Timeline timeline) {
        String length = Times.duration(lengthMillis());
        String rest =
                end.is(Signal.CLUSTER_OK)
                        ? " for " + length
                        : isLasting
                                ? ", and its log ends %s later without a recovery".formatted(length)
                                : ", and that process logged no recovery";
        String others =
                nodeCount == 1 ? "" : " %s logs report that it went down.".formatted(nodeCount);
        Statement statement =
                Statement.shown(
                        "%s refused clients because the cluster was down, from %s%s.%s"
                                .formatted(timeline.writerOf(start), Times.of(start), rest, others),
                        start,
                        end);
        return start.process().isContinuous(start.millis(), end.millis())
                ? statement
                : statement.atMostSuggested();
    }
}
