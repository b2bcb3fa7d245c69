package hearsay.simulations.simulator.run;

import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.simulator.judge.recovery.RecoveryJudge;
import hearsay.simulations.simulator.judge.recovery.Series;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.function.BooleanSupplier;

/// Decides whether a run can end before its duration is over, in any runtime.
public final class EarlyEnd {
    /// The interval at which a run asks. An operation that takes longer counts as a failure.
    public static final long POLL_NANOS = 100_000_000;

    /// The least healthy time in a world with a capacity, which must show that it has recovered.
    static final long RECOVERY_NANOS = 2 * Series.TICK_NANOS * RecoveryJudge.PROOF_TICKS;

    private final Scenario scenario;
    private final FaultScheduler scheduler;
    private long unhealthyNanos;

    public EarlyEnd(Scenario scenario, FaultScheduler scheduler) {
        this.scenario = scenario;
        this.scheduler = scheduler;
    }

    /// Workers, and a world without faults, are what a scenario examines, so they get all its time.
    public boolean isPossible() {
        return scenario.schedule().healthyTime().isPresent()
                && scenario.programs().isEmpty()
                && !scenario.faults().isEmpty();
    }

    /// @param elapsedNanos the time since the start of the scenario
    public boolean isDue(long elapsedNanos, BooleanSupplier isHealthy) {
        if (!isPossible()) return false;
        boolean isWaiting =
                !scheduler.isOver()
                        || scenario.workloads().stream()
                                .anyMatch(load -> load.lastChange().toNanos() > elapsedNanos);
        if (isWaiting || !isHealthy.getAsBoolean()) unhealthyNanos = elapsedNanos;
        if (scenario.world().hasCapacity() && elapsedNanos - unhealthyNanos < RECOVERY_NANOS)
            return false;
        return elapsedNanos - unhealthyNanos
                >= scenario.schedule().healthyTime().orElseThrow().toNanos();
    }
}
