package hearsay.simulations.simulator.judge.recovery;

import static hearsay.simulations.simulator.judge.recovery.Series.TICKS_PER_SECOND;
import static hearsay.simulations.simulator.judge.recovery.Series.TICK_NANOS;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.judge.recovery.Recovery.State;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/// Judges whether each shard recovers. Every queue drains once the clients have stopped, so only
/// the time under load counts.
///
/// ```
///  start      fault     calm                     end of the load
///  --|----------xxxxxxxxx|xxxxxx----------------------|
///               |← recovery time →|←  at least 5 s  →|
/// ```
///
/// @param start the tick in which the load began
/// @param calm the tick of the last fault, or of the failover that followed it
/// @param end the tick in which the load ended
/// @param disturbances the ticks in which a fault began or ended, or a rate changed
/// @param scale the real requests for each one in `shards`
public record RecoveryJudge(
        List<ShardLoad> shards,
        Clients clients,
        int start,
        int calm,
        int end,
        BitSet disturbances,
        int scale) {
    /// The time for which a shard must be seen to serve, or not to improve.
    public static final int PROOF_TICKS = 5 * TICKS_PER_SECOND;

    /// A shard that completes a smaller share of its operations is down.
    private static final double MIN_USEFUL_SHARE = 0.9;

    /// A backlog or a load that changes by a smaller share is steady.
    private static final double MIN_CHANGE = 0.05;

    /// Random arrivals alone can move a backlog by this many commands.
    private static final int MIN_SWING = 50;

    /// A burst of random arrivals is over within this time.
    private static final int BRIEF_TICKS = 2 * TICKS_PER_SECOND;

    private static final String RUN_LONGER = ", so let the load run longer";

    public enum Clients {
        INDEPENDENT,
        CLOSED_LOOP,
        /// No workload runs. The operations of the user's own code are not known.
        UNSEEN
    }

    public Recovery judge(ShardLoad shard) {
        BitSet degraded = shard.degradedTicks(end);
        clearRareFailures(shard, degraded);
        boolean endsWell = degraded.isEmpty() || end - degraded.length() >= ticksToProve(degraded);
        if (clients == Clients.UNSEEN)
            return endsWell
                    ? finding(
                            shard,
                            State.NOT_TESTED,
                            "only the operations of a workload are counted, and none ran")
                    : cannotTell(shard, "commands still queue up when the clients stop");
        Recovery found = endsWell ? judgeServing(shard, degraded) : judgeDegraded(shard, degraded);
        if (clients == Clients.INDEPENDENT || found.staysDown()) return found;
        return finding(
                shard,
                State.NOT_TESTED,
                "its clients wait for each reply, so their load falls when a node is slow, which hides a collapse. Give the workload a rate and arrivals = independent");
    }

    /// Random arrivals cause an occasional timeout at a busy node. That is no relapse, if the shard
    /// has served again, and all its later degradation is brief, rare and over when the load ends.
    private void clearRareFailures(ShardLoad shard, BitSet degraded) {
        if (degraded.length() >= end) return;
        int served = end;
        for (int last = degraded.length() - 1; last >= calm; ) {
            int first = degraded.previousClearBit(last) + 1;
            if (last + 1 - first >= BRIEF_TICKS) break;
            last = degraded.previousSetBit(first - 1);
            int since = Math.max(calm, last + 1);
            if (first - since >= TICKS_PER_SECOND && shard.failsRarely(since, end)) served = since;
        }
        degraded.clear(served, end);
    }

    /// A shard that has relapsed must serve for longer than it did before the relapse.
    private int ticksToProve(BitSet degraded) {
        int needed = PROOF_TICKS;
        int previous = calm;
        for (int tick : degraded.stream().filter(each -> each >= calm).toArray()) {
            needed = Math.max(needed, tick - previous);
            previous = tick;
        }
        return needed;
    }

    private Recovery judgeServing(ShardLoad shard, BitSet degraded) {
        if (end - calm < PROOF_TICKS) return tooShort(shard);
        if (offered(calm, end) == 0)
            return cannotTell(shard, "the clients sent nothing after the last fault");
        // Replicated writes are in no backlog, and no client waits for them.
        if (shard.busyTicks().get(end - 1) >= PROOF_TICKS)
            return cannotTell(
                    shard,
                    "the clients are served, but the master or a replica has had no idle time for %s, and may be falling behind"
                            .formatted(format((int) shard.busyTicks().get(end - 1))));
        if (degraded.isEmpty()) return finding(shard, State.KEEPS_UP, "");
        int first = degraded.nextSetBit(0);
        if (shard.offered().total() > 0 && shard.useful().sum(degraded.length(), end) == 0)
            return cannotTell(shard, "no operation reached the shard after it was degraded");
        if (hasLoadFallen(first) || hasLoadMovedAway(shard, first))
            return cannotTell(
                    shard,
                    "it serves again only under less load than before, so end the run at the usual rate");
        return new Recovery(shard.slot(), State.RECOVERS, millis(longestEpisode(degraded)), "");
    }

    /// A disturbance after a proven recovery begins a new episode. A relapse without one does not.
    private int longestEpisode(BitSet degraded) {
        int first = degraded.nextSetBit(0);
        int previous = first;
        int longest = 0;
        for (int tick : degraded.stream().toArray()) {
            // An operation that a fault harms may have become due in the tick before it.
            if (disturbances.previousSetBit(tick + 1) > previous + PROOF_TICKS) first = tick;
            longest = Math.max(longest, tick + 1 - first);
            previous = tick;
        }
        return longest;
    }

    /// Returns whether both a shard's rate and its share of the load have fallen. Every shard is
    /// tested, so four standard deviations are allowed.
    private boolean hasLoadMovedAway(ShardLoad shard, int firstDegraded) {
        int until = Math.max(firstDegraded, start + TICKS_PER_SECOND);
        double before = shard.offered().sum(start, until);
        double after = shard.offered().sum(end - PROOF_TICKS, end);
        if (after / PROOF_TICKS >= (1 - MIN_CHANGE) * before / (until - start)) return false;
        double allBefore = offered(start, until);
        double allAfter = Math.max(1, offered(end - PROOF_TICKS, end));
        double share = (before + after) / (allBefore + allAfter);
        double deviation = Math.sqrt(share * (1 - share) * (1 / allBefore + 1 / allAfter));
        return before / allBefore - after / allAfter > 4 * deviation;
    }

    /// Compares the final load with the median second before the degradation, which a short spike
    /// does not raise. Arrivals are random, so two standard deviations are allowed.
    private boolean hasLoadFallen(int firstDegraded) {
        long[] before =
                IntStream.range(0, Math.max(1, (firstDegraded - start) / TICKS_PER_SECOND))
                        .map(second -> start + second * TICKS_PER_SECOND)
                        .mapToLong(from -> offered(from, from + TICKS_PER_SECOND))
                        .sorted()
                        .toArray();
        long usual = before[(before.length - 1) / 2];
        return perSecond(offered(end - PROOF_TICKS, end))
                < (1 - MIN_CHANGE) * usual - 2 * Math.sqrt(usual);
    }

    private long offered(int from, int until) {
        return shards.stream().mapToLong(shard -> shard.offered().sum(from, until)).sum();
    }

    private Recovery judgeDegraded(ShardLoad shard, BitSet degraded) {
        int since = Math.max(calm, degraded.nextSetBit(0));
        if (end - calm < PROOF_TICKS) return tooShort(shard);
        if (end - since < PROOF_TICKS)
            return cannotTell(shard, "it degrades just before the load ends" + RUN_LONGER);
        if (end - degraded.length() >= TICKS_PER_SECOND
                && shard.useful().sum(degraded.length(), end) > 0)
            return cannotTell(
                    shard,
                    "it has served for only %s when the load ends%s"
                            .formatted(format(end - degraded.length()), RUN_LONGER));
        int trend = trendOf(shard.backlog(), Math.max(PROOF_TICKS, (end - since) / 2));
        boolean isFalling = trend < 0 || trendOf(shard.backlog(), PROOF_TICKS) < 0;
        if (isFalling && !hasRefilled(shard.backlog()) && !hasGrownToAcceptLimit(shard))
            return cannotTell(
                    shard, "the backlog is still shrinking when the load ends" + RUN_LONGER);
        double offered = scale * perSecond(shard.offered().sum(end - PROOF_TICKS, end));
        double useful = scale * perSecond(shard.useful().sum(end - PROOF_TICKS, end));
        boolean isDown = useful < MIN_USEFUL_SHARE * offered;
        // A closed loop that merely falls behind its rate is slow, not down.
        if (clients == Clients.CLOSED_LOOP ? !isDown : !isDown && trend == 0)
            return cannotTell(
                    shard,
                    "most operations succeed, but some still fail or wait when the load ends");
        String operations =
                isDown
                        ? String.format(
                                Locale.ROOT,
                                "%,.0f of %,.0f operations a second succeed",
                                useful,
                                offered)
                        : String.format(
                                Locale.ROOT,
                                "most of the %,.0f operations a second still succeed",
                                offered);
        return finding(
                shard,
                State.STAYS_DOWN,
                String.format(
                        Locale.ROOT,
                        "after %s, %s, while the nodes execute %,.0f commands a second%s",
                        format(end - degraded.nextSetBit(0)),
                        operations,
                        scale * perSecond(shard.served().sum(end - PROOF_TICKS, end)),
                        trend > 0 ? " and the backlog grows" : ""));
    }

    /// Returns 1 or -1 if a backlog rises or falls through all thirds of the last ticks, else 0.
    private int trendOf(Series backlog, int ticks) {
        int third = ticks / 3;
        long first = backlog.sum(end - 3 * third, end - 2 * third);
        long middle = backlog.sum(end - 2 * third, end - third);
        long last = backlog.sum(end - third, end);
        // A change by a few commands is noise.
        boolean isSteady = Math.abs(last - first) <= Math.max(MIN_CHANGE * first, 5.0 * third);
        if (isSteady || Long.signum(middle - first) * Long.signum(last - middle) < 0) return 0;
        return Long.signum(last - first);
    }

    /// Returns whether the backlog has already returned to its peak from as low as it ends. With a
    /// full accept queue, it falls during each round of the event loop and then fills up again.
    private boolean hasRefilled(Series backlog) {
        long peak = 0;
        long trough = 0;
        for (int tick = calm; tick < end; tick++) {
            long waiting = backlog.get(tick);
            trough = Math.min(trough, waiting);
            if (waiting < (1 - MIN_CHANGE) * peak) continue;
            boolean hadFallen = peak - trough > Math.max(MIN_SWING, 2 * MIN_CHANGE * peak);
            if (hadFallen && backlog.get(end - 1) >= (1 - MIN_CHANGE) * trough) return true;
            peak = Math.max(peak, waiting);
            trough = waiting;
        }
        return false;
    }

    /// Returns whether the backlog has grown since the last disturbance, and falls only because
    /// further connections are dropped.
    private boolean hasGrownToAcceptLimit(ShardLoad shard) {
        return shard.fullAcceptQueues().sum(end - PROOF_TICKS, end) > 0
                && shard.backlog().get(end - 1)
                        > shard.backlog().max(calm, calm + TICKS_PER_SECOND) + MIN_SWING;
    }

    private Recovery tooShort(ShardLoad shard) {
        return cannotTell(
                shard,
                "that takes %s of load after the last fault, failover or change of rate, but the run has %s%s"
                        .formatted(
                                format(PROOF_TICKS),
                                end > calm ? format(end - calm) : "none",
                                RUN_LONGER));
    }

    private static Recovery cannotTell(ShardLoad shard, String reason) {
        return finding(shard, State.CANNOT_TELL, reason);
    }

    private static Recovery finding(ShardLoad shard, State state, String reason) {
        return new Recovery(shard.slot(), state, 0, reason);
    }

    private static double perSecond(long countDuringProof) {
        return (double) countDuringProof * TICKS_PER_SECOND / PROOF_TICKS;
    }

    private static String format(int ticks) {
        return Durations.formatNanos(ticks * TICK_NANOS);
    }

    static long millis(int ticks) {
        return ticks * 1000L / TICKS_PER_SECOND;
    }
}
