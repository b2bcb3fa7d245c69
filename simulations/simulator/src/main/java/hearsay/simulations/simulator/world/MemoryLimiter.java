package hearsay.simulations.simulator.world;

import hearsay.simulations.faults.text.ByteSizes;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.memory.MemoryPlan.Victim;
import hearsay.simulations.simulator.world.memory.MemoryReport;
import hearsay.simulations.simulator.world.memory.MemoryTimeline;
import hearsay.simulations.simulator.world.memory.MemoryUse;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Samples the memory of one node, and kills it above its limit as the kernel would. Until then, it
/// has no effect on the run.
final class MemoryLimiter {

    /// Half of a node's tick, so that no step of a snapshot or a load is missed.
    private static final long SAMPLE_NANOS = 50_000_000;

    /// Estimates for repeated snapshots of the same data differ by less than this factor.
    private static final double PEAK_TOLERANCE = 1.02;

    private static final long RECENT_NANOS = 1_000_000_000;

    private final Host host;
    private final WorldPlan plan;
    private final EventQueue eventQueue;
    private final MemoryTimeline timeline;
    private final List<MemoryReport.Kill> kills = new ArrayList<>();
    private @Nullable MemoryGauge gauge;
    private int startCount;
    private boolean hasForked;
    private long peakNanos;
    private long mostWaitingBytes;
    private long mostWaitingNanos;

    private MemoryLimiter(Host host, WorldPlan plan, EventQueue eventQueue) {
        this.host = host;
        this.plan = plan;
        this.eventQueue = eventQueue;
        timeline =
                new MemoryTimeline(
                        host.name(), plan.memoryLimitOf(host.port()), eventQueue.nanos());
        timeline.add(eventQueue.nanos(), MemoryUse.NONE);
    }

    /// The first sample is queued, so that the checks of a run are in place before any kill.
    static MemoryLimiter attach(Host host, WorldPlan plan, EventQueue eventQueue) {
        var limiter = new MemoryLimiter(host, plan, eventQueue);
        var _ = eventQueue.after(0, limiter::sample);
        return limiter;
    }

    static MemoryReport report(List<MemoryLimiter> limiters) {
        return new MemoryReport(
                limiters.stream().map(limiter -> limiter.timeline).toList(),
                limiters.stream()
                        .flatMap(limiter -> limiter.kills.stream())
                        .sorted(Comparator.comparingLong(MemoryReport.Kill::nanos))
                        .toList(),
                limiters.stream().anyMatch(limiter -> limiter.hasForked || limiter.hasChild()),
                limiters.stream()
                        .filter(MemoryLimiter::isRising)
                        .map(limiter -> limiter.host.name())
                        .toList(),
                limiters.stream()
                        .mapToDouble(limiter -> limiter.data().certainCopyShare())
                        .min()
                        .orElse(1));
    }

    /// Returns whether unfinished work is heading for a new peak.
    private boolean isRising() {
        // The first fork came after the last sample, so nothing shows what a fork needs.
        if (!hasForked && hasChild()) return true;
        if (gauge == null || !host.isUp() || !gauge.isWorking()) return false;
        // A replica that keeps falling behind will outgrow the peak of any earlier snapshot.
        if (mostWaitingBytes > 0 && eventQueue.nanos() - mostWaitingNanos < RECENT_NANOS)
            return true;
        var need = gauge.estimateNeed();
        if (need.isPresent()) return need.getAsLong() > timeline.peak().total() * PEAK_TOLERANCE;
        return eventQueue.nanos() - peakNanos < RECENT_NANOS;
    }

    private DataPlan data() {
        return plan.platform().data().orElse(DataPlan.EMPTY);
    }

    private boolean hasChild() {
        var node = host.components();
        return node != null && node.storage().hasChild();
    }

    private void sample() {
        var _ = eventQueue.after(SAMPLE_NANOS, this::sample);
        var node = host.components();
        if (node == null) {
            timeline.add(eventQueue.nanos(), MemoryUse.NONE);
            return;
        }
        if (gauge == null || startCount != host.startCount()) {
            gauge = new MemoryGauge(node, data(), plan.hardware().bandwidth());
            startCount = host.startCount();
        }
        MemoryUse use = gauge.read(eventQueue.nanos());
        if (use.total() > timeline.peak().total()) peakNanos = eventQueue.nanos();
        timeline.add(eventQueue.nanos(), use);
        if (gauge.waitingBytes() > mostWaitingBytes) {
            mostWaitingBytes = gauge.waitingBytes();
            mostWaitingNanos = eventQueue.nanos();
        }
        hasForked |= gauge.hasChild();
        long limit = timeline.limit().orElse(Long.MAX_VALUE);
        if (use.total() > limit) kill(gauge, use, limit);
    }

    private void kill(MemoryGauge process, MemoryUse use, long limit) {
        boolean childFreesEnough = use.total() - use.copyOnWrite() <= limit;
        Victim victim = childFreesEnough ? plan.platform().memory().victim() : Victim.CONTAINER;
        kills.add(
                new MemoryReport.Kill(
                        eventQueue.nanos(),
                        host.name(),
                        victim,
                        process.work(),
                        use,
                        limit,
                        process.estimateNeed(),
                        process.estimateLeastNeed()));
        String reason =
                " at its memory limit of %s: %s".formatted(ByteSizes.format(limit), use.describe());
        if (victim == Victim.CHILD) {
            log(WorldEvent.FAULT, "loses its child process" + reason);
            process.onChildKilled();
            host.killChild();
        } else {
            log(WorldEvent.CRASH, "is killed" + reason);
            host.crash();
        }
    }

    private void log(String type, String text) {
        host.logEvent(
                WorldEvent.of(type, text)
                        .withDetail(PlatformEvents.CAUSE, PlatformEvents.Cause.MEMORY));
    }
}
