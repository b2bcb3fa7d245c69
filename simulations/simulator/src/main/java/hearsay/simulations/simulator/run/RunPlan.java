package hearsay.simulations.simulator.run;

import hearsay.simulations.simulator.judge.invariant.InvariantMonitor;
import hearsay.simulations.simulator.judge.invariant.RunMonitor;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.ProcessBehavior;

/// Says how a [ScenarioRun] is made.
public record RunPlan(
        ScaledScenario scenario,
        long seed,
        ProcessBehavior behavior,
        RunMonitor.Factory monitors,
        RunProgress progress,
        boolean isRecorded) {

    public static RunPlan of(Scenario scenario, long seed) {
        return new RunPlan(
                ScaledScenario.of(scenario),
                seed,
                ProcessBehavior.DEFAULT,
                InvariantMonitor::new,
                new RunProgress(),
                false);
    }

    /// Lets the processes deviate from Redis' rules, to test whether the invariants detect it.
    public RunPlan with(ProcessBehavior other) {
        return new RunPlan(scenario, seed, other, monitors, progress, isRecorded);
    }

    public RunPlan monitoredBy(RunMonitor.Factory other) {
        return new RunPlan(scenario, seed, behavior, other, progress, isRecorded);
    }

    /// Records each node's view and, for diagrams, the messages through which nodes reach
    /// decisions. That does not affect the run.
    public RunPlan recorded() {
        return new RunPlan(scenario, seed, behavior, monitors, progress, true);
    }

    public RunPlan reportingTo(RunProgress other) {
        return new RunPlan(scenario, seed, behavior, monitors, other, isRecorded);
    }

    /// Returns the plan of a run that only shows how another load or capacity ends.
    public RunPlan withLoadOf(ScaledScenario other) {
        return new RunPlan(
                other.withoutInvariants(), seed, behavior, InvariantMonitor::new, progress, false);
    }
}
