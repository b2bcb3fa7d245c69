package hearsay.simulations.simulator.judge.belief;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A change log of each node's state and its view of the other nodes.
///
/// Observers report everything they see, and only changes are recorded. The views of a node that is
/// down are kept, because on restart it either resumes from them or starts from scratch.
public final class BeliefLog {

    /// A node's state from the given time on.
    public record NodeStateChange(long nanos, String node, NodeState state) {}

    /// A node's view of another node from the given time on.
    ///
    /// @param belief null if `observer` no longer knows that node
    public record BeliefChange(
            long nanos, String observer, String subject, @Nullable Belief belief) {}

    /// A replica's lag from the given time on.
    ///
    /// @param bytes approximate number of bytes by which the replica is behind its master
    public record LagChange(long nanos, String replica, long bytes) {}

    /// A node's keys and open slots from the given time on.
    ///
    /// @param sinceNanos the last time at which the previous count of keys was seen. In between,
    ///   the count is only known roughly
    public record HoldingsChange(long nanos, String node, Holdings holdings, long sinceNanos) {}

    /// Under load, a count of keys changes all the time. It is recorded after this gap, which grows
    /// in a long run.
    private static final long KEY_COUNT_GAP_NANOS = 250_000_000;

    private static final int HOLDINGS_PER_GAP = 500;

    /// Lag below this counts as zero, since that much is always in flight.
    private static final long MIN_LAG_BYTES = 1000;

    private final Map<String, NodeState> states = new LinkedHashMap<>();
    private final Map<String, SortedMap<String, Belief>> beliefs = new LinkedHashMap<>();
    private final List<NodeStateChange> stateChanges = new ArrayList<>();
    private final List<BeliefChange> beliefChanges = new ArrayList<>();
    private final Map<String, Long> lags = new LinkedHashMap<>();
    private final List<LagChange> lagChanges = new ArrayList<>();

    private final Map<String, HoldingsChange> holdings = new LinkedHashMap<>();
    private final List<HoldingsChange> holdingsChanges = new ArrayList<>();
    private final Map<String, Long> confirmedNanos = new LinkedHashMap<>();

    /// The nodes whose count of keys has changed since it was last recorded.
    private final Set<String> delayedNodes = new LinkedHashSet<>();

    /// Records a change of the open slots at once, and any other after a gap.
    public void sampleHoldings(long nanos, String node, Holdings now) {
        HoldingsChange last = holdings.get(node);
        long gapNanos = KEY_COUNT_GAP_NANOS * (1 + holdingsChanges.size() / HOLDINGS_PER_GAP);
        boolean canWait =
                last != null
                        && nanos - last.nanos < gapNanos
                        && last.holdings.keyCount() != now.keyCount()
                        && last.holdings.openSlots().isEmpty()
                        && now.openSlots().isEmpty();
        if (canWait) delayedNodes.add(node);
        else recordHoldings(nanos, node, now);
    }

    /// Records any change at once.
    public void recordHoldings(long nanos, String node, Holdings now) {
        HoldingsChange last = holdings.get(node);
        if (delayedNodes.remove(node) || last == null || !last.holdings.equals(now)) {
            var change =
                    new HoldingsChange(nanos, node, now, confirmedNanos.getOrDefault(node, nanos));
            holdings.put(node, change);
            holdingsChanges.add(change);
        }
        confirmedNanos.put(node, nanos);
    }

    public List<HoldingsChange> holdingsChanges() {
        return Collections.unmodifiableList(holdingsChanges);
    }

    /// Records a node's current state. Times must not decrease.
    public void recordState(long nanos, String node, NodeState state) {
        if (state.equals(states.put(node, state))) return;
        stateChanges.add(new NodeStateChange(nanos, node, state));
    }

    /// Records a change of the process condition only. Ignored for a node that was never observed.
    public void recordCondition(long nanos, String node, ProcessCondition condition) {
        NodeState previous = states.get(node);
        if (previous != null) recordState(nanos, node, previous.withCondition(condition));
    }

    /// Records how far a replica is behind its master. The lag is rounded down to a power of two.
    public void lag(long nanos, String replica, long bytes) {
        long rounded = bytes < MIN_LAG_BYTES ? 0 : Long.highestOneBit(bytes);
        Long previous = lags.put(replica, rounded);
        if (rounded != (previous == null ? 0 : previous))
            lagChanges.add(new LagChange(nanos, replica, rounded));
    }

    /// Records a node's complete current view, keyed by node name.
    public void recordBeliefs(long nanos, String observer, SortedMap<String, Belief> view) {
        SortedMap<String, Belief> previousView =
                beliefs.computeIfAbsent(observer, _ -> new TreeMap<>());
        for (Map.Entry<String, Belief> entry : view.entrySet()) {
            Belief previous = previousView.put(entry.getKey(), entry.getValue());
            if (!entry.getValue().equals(previous))
                beliefChanges.add(
                        new BeliefChange(nanos, observer, entry.getKey(), entry.getValue()));
        }
        if (previousView.size() == view.size()) return;
        for (String forgotten : List.copyOf(previousView.keySet())) {
            if (view.containsKey(forgotten)) continue;
            previousView.remove(forgotten);
            beliefChanges.add(new BeliefChange(nanos, observer, forgotten, null));
        }
    }

    /// Returns the state changes in chronological order.
    public List<NodeStateChange> stateChanges() {
        return Collections.unmodifiableList(stateChanges);
    }

    /// Returns the lag changes in chronological order.
    public List<LagChange> lag() {
        return Collections.unmodifiableList(lagChanges);
    }

    /// Returns the view changes in chronological order.
    public List<BeliefChange> beliefChanges() {
        return Collections.unmodifiableList(beliefChanges);
    }
}
