package hearsay.simulations.simulator.world.network;

import hearsay.gossip.bus.BusMessage;
import hearsay.node.link.DeclaredTraffic;
import hearsay.simulations.faults.fault.LatencySampler;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The current state of the one-way path from one machine to another.
final class Path {

    private static final double NANOS_PER_SECOND = 1e9;

    private final NetworkMachine from;
    private final NetworkMachine to;
    private final EventQueue eventQueue;
    private final RandomGenerator rng;
    private PathConditions conditions;
    private LatencySampler latency;
    private boolean cut;
    private boolean holding;

    /// Whether everything sent arrives, and so quickly that delivery can be treated as immediate.
    private boolean isLowLatency;

    private List<Predicate<BusMessage>> dropFilters = List.of();

    /// The counts of the rules that affect this path.
    private List<TrafficCount> counts = List.of();

    private @Nullable List<Runnable> heldSends;
    private long busyUntilNanos;
    private DeclaredFlows.@Nullable Bottleneck bottleneck;

    Path(
            NetworkMachine from,
            NetworkMachine to,
            EventQueue eventQueue,
            RandomGenerator rng,
            PathConditions conditions,
            LatencySampler latency) {
        this.from = from;
        this.to = to;
        this.eventQueue = eventQueue;
        this.rng = rng;
        this.conditions = conditions;
        this.latency = latency;
    }

    NetworkMachine from() {
        return from;
    }

    NetworkMachine to() {
        return to;
    }

    /// Returns the path in the opposite direction.
    Path reverse() {
        return Objects.requireNonNull(to.pathTo(from));
    }

    // Applying rules.

    /// Resets the path to its state without any rules.
    void reset(PathConditions defaults) {
        conditions = defaults;
        cut = false;
        holding = false;
        dropFilters = List.of();
        counts = List.of();
    }

    PathConditions conditions() {
        return conditions;
    }

    void conditions(PathConditions newConditions) {
        conditions = newConditions;
    }

    /// Only the oldest of the rules that block a path has an effect on it.
    void cut(TrafficCount count) {
        if (!cut && !holding) addCount(count);
        cut = true;
    }

    void holdAll(TrafficCount count) {
        if (!cut && !holding) addCount(count);
        holding = true;
    }

    void addCount(TrafficCount count) {
        counts =
                counts.isEmpty()
                        ? List.of(count)
                        : Stream.concat(counts.stream(), Stream.of(count)).toList();
    }

    void count(TrafficCount.Kind kind) {
        if (counts.isEmpty() || !from.hasProcess() || !to.hasProcess()) return;
        for (var count : counts) count.add(kind);
    }

    /// @param filter selects the messages to drop; called once per message
    void drop(Predicate<BusMessage> filter) {
        dropFilters = new ArrayList<>(dropFilters);
        dropFilters.add(filter);
    }

    /// Finishes an update after all rules have been applied.
    ///
    /// @param sampled samples the latency of the path's [#conditions]
    void finishUpdate(LatencySampler sampled) {
        latency = sampled;
        isLowLatency =
                !cut
                        && !holding
                        && dropFilters.isEmpty()
                        && conditions.isReliable()
                        && sampled.isLowLatency();
        if (holding || heldSends == null) return;
        var toResend = heldSends;
        heldSends = null;
        toResend.forEach(Runnable::run);
    }

    // Sending.

    /// Returns whether data sent now reaches the destination machine.
    boolean isReachable() {
        if (cut) count(TrafficCount.Kind.BLOCKED);
        return !cut && !to.isPoweredOff();
    }

    boolean isBlocked() {
        return cut || holding;
    }

    /// Decides at random whether a segment is lost.
    boolean shouldLose() {
        return withProbability(conditions.loss(), TrafficCount.Kind.LOST);
    }

    /// Decides at random whether a bus message is duplicated.
    boolean shouldDuplicate() {
        return withProbability(conditions.duplication(), TrafficCount.Kind.DUPLICATED);
    }

    /// Decides at random whether later messages may overtake a bus message.
    boolean shouldReorder() {
        return withProbability(conditions.reordering(), TrafficCount.Kind.REORDERED);
    }

    private boolean withProbability(double probability, TrafficCount.Kind kind) {
        boolean isHit = probability > 0 && rng.nextDouble() < probability;
        if (isHit) count(kind);
        return isHit;
    }

    /// Returns a random extra delay for a duplicated or reordered message.
    long extraDelayNanos() {
        return rng.nextLong(conditions.maxExtraDelay().toNanos() + 1);
    }

    boolean shouldDrop(BusMessage message) {
        for (int i = 0; i < dropFilters.size(); i++)
            if (dropFilters.get(i).test(message)) return true;
        return false;
    }

    /// Returns whether data sent now arrives almost immediately.
    boolean isLowLatency() {
        return isLowLatency;
    }

    /// Returns whether bandwidth is unlimited.
    boolean hasUnlimitedBandwidth() {
        return conditions.bytesPerSecond() == 0 && from.hasUnlimitedBandwidth();
    }

    /// Returns the lower bandwidth of this path and its machine, or `Long.MAX_VALUE` without one.
    long bytesPerSecond() {
        long own = conditions.bytesPerSecond() == 0 ? Long.MAX_VALUE : conditions.bytesPerSecond();
        return from.hasUnlimitedBandwidth() ? own : Math.min(own, from.bandwidth());
    }

    /// Returns the declared traffic of a connection on this path.
    DeclaredTraffic openDeclaredTraffic(BooleanSupplier isOpen) {
        if (bottleneck == null)
            bottleneck = new DeclaredFlows.Bottleneck(() -> conditions.bytesPerSecond());
        return from.declaredFlows()
                .open(
                        bottleneck,
                        isOpen,
                        () -> isBlocked() || to.isPoweredOff(),
                        eventQueue::nanos);
    }

    /// Returns whether traffic on this path is being held.
    boolean isHolding() {
        return holding;
    }

    /// @param resend sends the held data once the path is released
    void hold(Runnable resend) {
        count(TrafficCount.Kind.BLOCKED);
        if (heldSends == null) heldSends = new ArrayList<>();
        heldSends.add(resend);
    }

    /// Returns the minimum latency.
    long minLatencyNanos() {
        return latency.minNanos();
    }

    /// Returns the arrival time of data sent now.
    ///
    /// @param size bytes on the wire
    long arrivalNanos(int size) {
        return eventQueue.nanos() + sampleLatencyNanos(size);
    }

    /// Returns the latency of data sent now, including queueing delay.
    long sampleLatencyNanos(int size) {
        count(TrafficCount.Kind.CARRIED);
        long sampled = latency.sample(rng);
        long now = eventQueue.nanos();
        if (from != to) sampled += from.enqueue(size, now);
        long rate = conditions.bytesPerSecond();
        if (rate == 0) return sampled;
        if (bottleneck != null) bottleneck.onRealBytes(size);
        busyUntilNanos = Math.max(now, busyUntilNanos) + (long) (size * NANOS_PER_SECOND / rate);
        return busyUntilNanos - now + sampled;
    }
}
