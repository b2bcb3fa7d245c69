package hearsay.simulations.simulator.judge.recovery;

import static hearsay.simulations.simulator.judge.recovery.Series.TICKS_PER_SECOND;
import static hearsay.simulations.simulator.judge.recovery.Series.tickOf;

import java.util.BitSet;
import java.util.List;

/// The load on one shard over time.
///
/// @param slot the first slot that the shard had at the start
/// @param offered operations by the time at which they were due; retries do not count
/// @param served commands that the nodes executed, even if no client waited for them any longer
/// @param useful operations by the time of their success
/// @param harmed operations that failed or were late, in every tick in which they were pending
/// @param backlog the commands that waited at the busiest node
/// @param waitNanos the age of the oldest waiting command
/// @param failed operations that failed or were late, by the time at which they were due
/// @param busyTicks the longest time for which one node had worked without a break
/// @param fullAcceptQueues the nodes that dropped new connections
/// @param charged the applications' requests that had a cost at a master
public record ShardLoad(
        int slot,
        Series offered,
        Series served,
        Series useful,
        Series harmed,
        Series backlog,
        Series waitNanos,
        Series failed,
        Series busyTicks,
        Series fullAcceptQueues,
        Series charged) {
    /// A generous timeout must not hide that operations hang.
    private static final long LATE_NANOS = 1_000_000_000;

    /// A busy node that keeps up often has a few commands waiting, but not for this long.
    private static final long BACKLOG_WAIT_NANOS = 100_000_000;

    private static final double TOLERATED_HARM = 0.01;

    public ShardLoad(int slot) {
        this(
                slot,
                new Series(),
                new Series(),
                new Series(),
                new Series(),
                new Series(),
                new Series(),
                new Series(),
                new Series(),
                new Series(),
                new Series());
    }

    public void addOperation(long dueNanos, long endNanos, boolean isUseful) {
        offered.add(tickOf(dueNanos), 1);
        if (isUseful) useful.add(tickOf(endNanos), 1);
        if (!isUseful || endNanos - dueNanos > LATE_NANOS) addHarm(dueNanos, endNanos);
    }

    /// Adds an operation that was pending when its client was stopped.
    public void addUnfinished(long dueNanos, long stopNanos) {
        offered.add(tickOf(dueNanos), 1);
        if (stopNanos - dueNanos > LATE_NANOS) addHarm(dueNanos, stopNanos);
    }

    /// Adds the operations that clients dropped. They have no key, so each shard gets a part in
    /// proportion to its other operations.
    public static void spreadDropped(Series dropped, List<ShardLoad> shards) {
        double total = Math.max(1, shards.stream().mapToLong(shard -> shard.offered.total()).sum());
        int end = dropped.end();
        for (ShardLoad shard : shards) {
            double share = shard.offered.total() / total;
            double owed = 0;
            for (int tick = 0; tick < end; tick++) {
                owed += share * dropped.get(tick);
                long count = (long) owed;
                owed -= (double) count;
                shard.offered.add(tick, count);
                shard.harmed.add(tick, count);
                shard.failed.add(tick, count);
            }
        }
    }

    private void addHarm(long dueNanos, long endNanos) {
        failed.add(tickOf(dueNanos), 1);
        for (int tick = tickOf(dueNanos); tick <= tickOf(endNanos); tick++) harmed.add(tick, 1);
    }

    /// Adds the state of one node at the end of a tick.
    public void addSample(int tick, long servedCount, long waitingCount, long oldestNanos) {
        served.add(tick, servedCount);
        backlog.raise(tick, waitingCount);
        waitNanos.raise(tick, oldestNanos);
    }

    /// Records that one node has worked without a break for this many ticks.
    public void addBusySpell(int tick, int length) {
        busyTicks.raise(tick, length);
    }

    /// Returns the load in real requests, if each simulated one stands for so many.
    public ShardLoad times(int factor) {
        return new ShardLoad(
                slot,
                offered.times(factor),
                served.times(factor),
                useful.times(factor),
                harmed.times(factor),
                backlog.times(factor),
                waitNanos,
                failed.times(factor),
                busyTicks,
                fullAcceptQueues,
                charged.times(factor));
    }

    boolean failsRarely(int from, int until) {
        return failed.sum(from, until) <= TOLERATED_HARM * offered.sum(from, until);
    }

    /// Returns the ticks with a standing queue. The queue behind one slow command, which is gone
    /// within a second, is none.
    BitSet backlogTicks(int until) {
        var ticks = new BitSet();
        int first = -1;
        int end = waitNanos.end();
        for (int tick = 0; tick <= end; tick++) {
            boolean waits = waitNanos.get(tick) >= BACKLOG_WAIT_NANOS;
            if (waits && first < 0) first = tick;
            if (waits || first < 0) continue;
            if (tick - first >= TICKS_PER_SECOND) ticks.set(first, tick);
            first = -1;
        }
        return ticks.get(0, until);
    }

    /// Returns the ticks with a backlog, or in which operations failed or hung.
    BitSet degradedTicks(int until) {
        BitSet ticks = backlogTicks(until);
        for (int tick = 0; tick < until; tick++)
            if (harmed.get(tick) > TOLERATED_HARM * offered.get(tick)) ticks.set(tick);
        return ticks;
    }
}
