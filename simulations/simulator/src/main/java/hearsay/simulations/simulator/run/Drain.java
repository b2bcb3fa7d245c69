package hearsay.simulations.simulator.run;

import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.time.Duration;
import java.util.function.Supplier;

/// Decides for how long the faults of a run stay after its [Overtime], in any runtime. No request
/// and no fault begins meanwhile.
///
/// An earlier healing would decide the result. It would answer requests that wait for a hung
/// master, save the writes of one that is about to be replaced, or restart one without its data
/// before a replica has taken over.
public final class Drain {
    /// The time after which requests that still wait or retry are abandoned.
    private static final long MAX_REQUEST_NANOS = Duration.ofMinutes(10).toNanos();

    private final Scenario scenario;
    private final FaultScheduler faults;
    private final Supplier<ShardHistory> shards;
    private final long startNanos;
    private long nextLookNanos;

    /// @param shards returns the history of the masters so far
    public Drain(Scenario scenario, FaultScheduler faults, Supplier<ShardHistory> shards) {
        this.scenario = scenario;
        this.faults = faults;
        this.shards = shards;
        startNanos = faults.healedNanos();
    }

    /// Returns whether pending requests may still end by themselves.
    public boolean allowsRequests(long nowNanos) {
        return nowNanos - startNanos < MAX_REQUEST_NANOS;
    }

    /// Returns whether the faults must stay although the clients have stopped.
    public boolean keepsFaults(long nowNanos) {
        return !faults.attempts().isEmpty() && awaitsFailover(nowNanos);
    }

    /// A test without clients ends with its last step, so that the steps decide what is healed
    /// when.
    private boolean awaitsFailover(long nowNanos) {
        if (scenario.world().isStandalone()) return false;
        if (scenario.hasSteps() && scenario.workloads().isEmpty()) return false;
        long failoverNanos = ShardHistory.failoverNanos(scenario.world());
        long quietNanos = nowNanos - faults.lastChangeNanos();
        if (nowNanos < nextLookNanos) return true;
        // Without an active fault, the healing cannot interfere with a failover that is due.
        if (quietNanos <= failoverNanos && !faults.hasNoActiveFaults()) return true;
        if (quietNanos > RecoveryTimeout.MAX_FAILOVER_TIMES * failoverNanos
                || !shards.get().lacksMaster()) return false;
        nextLookNanos = nowNanos + failoverNanos / 4;
        return true;
    }
}
