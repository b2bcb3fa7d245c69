package hearsay.simulations.simulator.world.kubernetes;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// `kubectl drain` of several machines, a number of them at a time. A machine is done when its pods
/// are gone, and the next one does not wait for their replacements. The drain is complete when all
/// those replacements have been ready.
///
/// Source: Kubernetes documentation, "Safely Drain a Node".
public final class NodeDrain {

    /// The time after which kubectl repeats an eviction that a budget has refused.
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    public sealed interface Event {
        record Started() implements Event {}

        record EvictionRefused(int pod) implements Event {}

        record PodRemoved(int pod) implements Event {}

        record PodReady(int pod) implements Event {}
    }

    public sealed interface Effect {
        /// Evicts the pod after the delay, if the drain still [awaits][NodeDrain#awaits] it then.
        record Evict(int pod, Duration delay) implements Effect {}

        record ReportComplete() implements Effect {}
    }

    private final ArrayDeque<List<Integer>> waiting;
    private final List<Set<Integer>> draining = new ArrayList<>();

    /// The removed pods whose replacements have not become ready yet.
    private final Set<Integer> unreplaced = new TreeSet<>();

    private final int parallel;
    private boolean isComplete;

    /// @param machines the pods of each machine, of which there is at least one
    public NodeDrain(List<List<Integer>> machines, int parallel) {
        waiting = new ArrayDeque<>(machines);
        this.parallel = parallel;
    }

    public List<Effect> on(Event event) {
        List<Effect> effects = new ArrayList<>();
        switch (event) {
            case Event.Started() -> {}
            case Event.EvictionRefused(int pod) -> effects.add(new Effect.Evict(pod, RETRY_DELAY));
            case Event.PodRemoved(int pod) -> {
                for (var pods : draining) if (pods.remove(pod)) unreplaced.add(pod);
            }
            case Event.PodReady(int pod) -> unreplaced.remove(pod);
        }
        draining.removeIf(Set::isEmpty);
        while (draining.size() < parallel && !waiting.isEmpty()) {
            var pods = waiting.remove();
            draining.add(new TreeSet<>(pods));
            for (int pod : pods) effects.add(new Effect.Evict(pod, Duration.ZERO));
        }
        boolean wasComplete = isComplete;
        isComplete = draining.isEmpty() && unreplaced.isEmpty();
        if (isComplete && !wasComplete) effects.add(new Effect.ReportComplete());
        return effects;
    }

    /// Returns whether the pod is still on a machine that is being drained.
    public boolean awaits(int pod) {
        return draining.stream().anyMatch(pods -> pods.contains(pod));
    }
}
