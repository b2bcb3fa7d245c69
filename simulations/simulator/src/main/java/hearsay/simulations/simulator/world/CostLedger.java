package hearsay.simulations.simulator.world;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Collects what the declared costs have led to in all processes of a world.
final class CostLedger {

    private final Set<String> declaredNames = new TreeSet<>();
    private final Set<String> usedNames = new TreeSet<>();
    private final List<Consumer<QueueOverflow>> listeners = new ArrayList<>();
    private Optional<QueueOverflow> overflow = Optional.empty();
    private long longestRoundNanos;
    private boolean isWaived;

    private final LoadScale scale;
    private boolean hasHiddenRejection;

    CostLedger(LoadScale scale) {
        this.scale = scale;
    }

    LoadScale scale() {
        return scale;
    }

    /// Records that a node has accepted a connection that `maxclients` would reject at full scale.
    void recordHiddenRejection() {
        hasHiddenRejection = true;
    }

    boolean hasHiddenRejection() {
        return hasHiddenRejection;
    }

    void declare(CapacityPlan plan) {
        declaredNames.addAll(plan.durations().keySet());
        declaredNames.addAll(plan.scripts().keySet());
    }

    void recordUse(String name) {
        usedNames.add(name);
    }

    /// Returns each command or script that has a duration and never ran.
    List<String> unusedNames() {
        return declaredNames.stream()
                .filter(name -> !usedNames.contains(name))
                .map(name -> name.replace('|', ' '))
                .toList();
    }

    void setWaived(boolean waived) {
        isWaived = waived;
    }

    boolean isWaived() {
        return isWaived;
    }

    void recordRound(long nanos) {
        longestRoundNanos = Math.max(longestRoundNanos, nanos);
    }

    long longestRoundNanos() {
        return longestRoundNanos;
    }

    /// Returns whether a failover may have depended on the order of the sockets. A PING can miss
    /// one round, be read in the next, and be answered in a third.
    boolean cameCloseTo(Duration detectionTimeout) {
        return longestRoundNanos > detectionTimeout.toNanos() / 3
                && longestRoundNanos < detectionTimeout.toNanos() * 3 / 2;
    }

    void recordOverflow(QueueOverflow first) {
        if (overflow.isPresent()) return;
        overflow = Optional.of(first);
        listeners.forEach(listener -> listener.accept(first));
    }

    Optional<QueueOverflow> overflow() {
        return overflow;
    }

    void onOverflow(Consumer<QueueOverflow> listener) {
        listeners.add(listener);
    }
}
