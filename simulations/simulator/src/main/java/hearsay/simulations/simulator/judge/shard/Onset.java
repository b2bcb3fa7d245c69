package hearsay.simulations.simulator.judge.shard;

import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.simulator.judge.shard.NodeObstacles.Obstacle;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// The cause of a failover, and its start.
record Onset(LossCause cause, OptionalLong nanos) {

    /// A shutdown's save, the exit, the start and the load follow each other with small gaps.
    private static final long CONTIGUOUS_NANOS = 100_000_000;

    /// Finds the latest exit after which a master was still down at some time.
    ///
    /// @param failures those of the master that call for a failover, in the order of their starts
    static Optional<Onset> ofExit(List<Obstacle> failures, long nanos) {
        return failures.reversed().stream()
                .filter(each -> each.cause() == LossCause.DOWN && each.untilNanos() >= nanos)
                .findFirst()
                .map(exit ->
                        new Onset(LossCause.DOWN, OptionalLong.of(startOfChain(exit, failures))));
    }

    /// Finds out why a master is being replaced. A failure that has ended can still be the cause,
    /// because an election goes on when the master returns.
    ///
    /// @param impairments the faults of its links that need not have cut it off, the likeliest
    ///   cause first
    /// @param isOrdered whether an operator has asked for the failover
    static Onset of(
            List<Obstacle> failures,
            List<Obstacle> impairments,
            long nowNanos,
            long timeoutNanos,
            boolean isOrdered) {
        long noticedNanos = timeoutNanos / 4;
        long recentNanos = nowNanos - ShardHistory.failoverNanos(timeoutNanos);
        // A failure that has only just begun cannot have been detected.
        Optional<Obstacle> detected =
                failures.stream()
                        .filter(each -> each.untilNanos() == Span.OPEN)
                        .findFirst()
                        .filter(each ->
                                isOrdered
                                        || nowNanos - startOfChain(each, failures) >= noticedNanos);
        Optional<Obstacle> recent =
                failures.stream()
                        .filter(each ->
                                each.untilNanos() >= recentNanos
                                        && Math.min(each.untilNanos(), nowNanos) - each.fromNanos()
                                                >= noticedNanos)
                        .findFirst();
        Optional<Obstacle> ended =
                failures.stream()
                        .filter(each -> each.untilNanos() - each.fromNanos() >= noticedNanos)
                        .max(Comparator.comparingLong(Obstacle::untilNanos));
        Obstacle chosen =
                detected.or(() -> recent)
                        .or(() -> impairments.stream().findFirst())
                        .or(() -> ended)
                        .orElse(null);
        if (chosen == null) return new Onset(LossCause.UNKNOWN, OptionalLong.empty());
        long from =
                chosen.cause().callsForFailover()
                        ? startOfChain(chosen, failures)
                        : chosen.fromNanos();
        boolean wasDown =
                failures.stream()
                        .anyMatch(
                                each -> each.cause() == LossCause.DOWN && each.untilNanos() > from);
        return new Onset(
                wasDown ? LossCause.DOWN : isOrdered ? LossCause.ORDERED : chosen.cause(),
                OptionalLong.of(from));
    }

    /// A cause counts only from when its node became the master.
    Onset since(long tenureNanos) {
        return new Onset(
                cause, nanos.stream().map(from -> Math.max(from, tenureNanos)).findFirst());
    }

    private static long startOfChain(Obstacle last, List<Obstacle> failures) {
        long from = last.fromNanos();
        for (Obstacle earlier : failures.reversed())
            if (earlier.untilNanos() >= from - CONTIGUOUS_NANOS)
                from = Math.min(from, earlier.fromNanos());
        return from;
    }
}
