package hearsay.simulations.testkit.embedded;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.faults.fault.LatencySampler;
import hearsay.simulations.faults.testbed.LinkCondition;
import hearsay.simulations.faults.testbed.Route;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;

/// The active [LinkCondition]s of a group. Thread-safe.
public final class LinkConditions {

    /// Linux' minimum retransmission timeout. Unlike TCP, repeated losses do not double it.
    private static final long RETRANSMISSION_NANOS = 200_000_000;

    /// Longest wait before a [Pacer] looks at the conditions again, which may have ended.
    private static final long RECHECK_NANOS = 10_000_000;

    private record Entry<C extends LinkCondition>(Route route, C condition, HitCounter hits) {}

    private final List<Entry<?>> entries = new CopyOnWriteArrayList<>();

    /// @param hits counts each message or segment that the condition affects
    /// @return an action that removes the condition
    public Runnable add(Route route, LinkCondition condition, HitCounter hits) {
        var entry = new Entry<>(route, condition, hits);
        entries.add(entry);
        return () -> entries.removeIf(other -> other == entry);
    }

    boolean isDropped(int from, int to, BusMessage.Type type) {
        for (var drop : find(LinkCondition.Drop.class, from, to))
            if (hitIf(
                    drop.condition.type() == type
                            && drop.hits.count() < drop.condition.maxCount()
                            && occurs(drop.condition.probability()),
                    drop)) return true;
        return false;
    }

    boolean isDuplicated(int from, int to) {
        for (var duplication : find(LinkCondition.Duplication.class, from, to))
            if (hitIf(occurs(duplication.condition.probability()), duplication)) return true;
        return false;
    }

    /// Returns for how long later messages may overtake the next one; usually 0.
    long sampleReorderingNanos(int from, int to) {
        for (var reordering : find(LinkCondition.Reordering.class, from, to))
            if (hitIf(occurs(reordering.condition.probability()), reordering))
                return 1
                        + ThreadLocalRandom.current()
                                .nextLong(reordering.condition.late().toNanos());
        return 0;
    }

    private <C extends LinkCondition> List<Entry<C>> find(Class<C> type, int from, int to) {
        if (entries.isEmpty()) return List.of();
        return entries.stream()
                .filter(entry -> type.isInstance(entry.condition) && entry.route.includes(from, to))
                .map(entry -> new Entry<>(entry.route, type.cast(entry.condition), entry.hits))
                .toList();
    }

    private static boolean hitIf(boolean isHit, Entry<?> entry) {
        if (isHit) entry.hits.hit();
        return isHit;
    }

    private static boolean occurs(double probability) {
        return ThreadLocalRandom.current().nextDouble() < probability;
    }

    /// Decides when the segments of one direction of a connection arrive. They arrive in order, so
    /// only the oldest one is examined. Not thread-safe.
    public final class Pacer {

        private final int from;
        private final int to;

        /// When the oldest segment has been transmitted; empty until its transmission starts.
        private OptionalLong transmittedNanos = OptionalLong.empty();

        /// Segments that were due by this time share the packet that has already got through.
        private OptionalLong deliveredUntilNanos = OptionalLong.empty();

        public Pacer(int from, int to) {
            this.from = from;
            this.to = to;
        }

        boolean isImpaired() {
            for (var entry : entries) if (entry.route.includes(from, to)) return true;
            return false;
        }

        public long sampleLatencyNanos() {
            long nanos = 0;
            for (var delay : find(LinkCondition.Delay.class, from, to)) {
                long sample =
                        new LatencySampler(delay.condition.latency())
                                .sample(ThreadLocalRandom.current());
                if (hitIf(sample > 0, delay)) nanos += sample;
            }
            return nanos;
        }

        /// Returns 0 if the oldest segment arrives now, and otherwise when to ask again.
        ///
        /// @param dueNanos the time at which it was sent, plus its latency
        public long waitNanos(long dueNanos, long bytes, long nowNanos) {
            long waitNanos = isImpaired() ? remainingNanos(dueNanos, bytes, nowNanos) : 0;
            if (waitNanos > 0) return Math.min(waitNanos, RECHECK_NANOS);
            transmittedNanos = OptionalLong.empty();
            return 0;
        }

        private long remainingNanos(long dueNanos, long bytes, long nowNanos) {
            if (dueNanos > nowNanos) return dueNanos - nowNanos;
            long endNanos = transmittedNanos.orElseGet(() -> nowNanos + transmissionNanos(bytes));
            transmittedNanos = OptionalLong.of(endNanos);
            if (endNanos > nowNanos) return endNanos - nowNanos;
            if (deliveredUntilNanos.isPresent() && dueNanos <= deliveredUntilNanos.getAsLong())
                return 0;
            for (var loss : find(LinkCondition.Loss.class, from, to)) {
                if (!hitIf(occurs(loss.condition.probability()), loss)) continue;
                transmittedNanos = OptionalLong.of(nowNanos + RETRANSMISSION_NANOS);
                return RETRANSMISSION_NANOS;
            }
            deliveredUntilNanos = OptionalLong.of(nowNanos);
            return 0;
        }

        private long transmissionNanos(long bytes) {
            long nanos = 0;
            for (var limit : find(LinkCondition.Bandwidth.class, from, to)) {
                long needed = (long) (bytes * 1e9 / limit.condition.bytesPerSecond());
                if (hitIf(needed > nanos, limit)) nanos = needed;
            }
            return nanos;
        }
    }
}
