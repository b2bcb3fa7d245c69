package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.judge.recovery.Margin;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary;
import hearsay.simulations.simulator.run.RecoveryWatch;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.ScaledScenario;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.ScenarioRun.LoadOutcome;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.CapacityPlan;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// The runs of one seed: that of the scenario and, in a world with a capacity, second runs at
/// another scale and at other capacities. Limits read their results, so no budget leaves them out.
///
/// @param first the outcome of the scenario's own run
/// @param secondRun runs another load or capacity with the same seed
public record SeedRuns(
        ScaledScenario scenario,
        LoadOutcome first,
        Function<ScaledScenario, LoadOutcome> secondRun) {

    /// A lower capacity may be one that its author has scaled down together with the rates.
    private static final double MIN_USUAL_CAPACITY = 5_000;

    private static final int ENLARGEMENT = 20;

    /// Makes them on the calling thread.
    public static RunResult of(Scenario scenario, long seed) {
        return of(RunPlan.of(scenario, seed));
    }

    /// Makes them with all that a page shows.
    public static RunResult recorded(Scenario scenario, long seed) {
        return of(RunPlan.of(scenario, seed).recorded());
    }

    public static RunResult of(RunPlan plan) {
        return of(plan, _ -> {});
    }

    /// @param setUp gets the scenario's own run at time 0
    public static RunResult of(RunPlan plan, Consumer<ScenarioRun> setUp) {
        // Its world is released first, so that a second run has the memory.
        var own =
                ScenarioRun.start(
                        plan,
                        run -> {
                            setUp.accept(run);
                            return Map.entry(run.complete(), run.loadOutcome());
                        });
        if (!RecoveryWatch.needsReruns(plan.scenario().written())) return own.getKey();
        var runs =
                new SeedRuns(
                        plan.scenario(),
                        own.getValue().orElseThrow(),
                        other ->
                                ScenarioRun.start(
                                        plan.withLoadOf(other), ScenarioRun::completeLoad));
        return own.getKey().withRecovery(found -> runs.addOtherCapacities(runs.checkScale(found)));
    }

    /// Withdraws a finding that another scale contradicts.
    public RecoverySummary checkScale(RecoverySummary found) {
        int factor = scenario.scale().factor();
        if (factor > 1 && isContradictedBy(ScaledScenario.of(scenario.written(), 2 * factor)))
            return found.undecided(
                    "the result depends on the scale, because it differs between simulating 1 in %s requests and 1 in %s. Lower world.capacity.scale"
                            .formatted(factor, 2 * factor));
        if (factor == 1
                && mayOweRecoveryToSmallScale()
                && isContradictedBy(scenario.enlarged(ENLARGEMENT)))
            return found.undecided(
                    "a failover ends the overload, but not with %s times the capacity and rate. Write your real figures, or confirm these with world.capacity.scale = 1"
                            .formatted(ENLARGEMENT));
        return found;
    }

    /// A read holds as many requests at any capacity. At a low one it takes so long that the master
    /// is replaced, which discards its backlog.
    private boolean mayOweRecoveryToSmallScale() {
        CapacityPlan capacity = scenario.written().world().platform().capacity();
        return first.worst().serves()
                && first.failovers() > 0
                && first.hadLongRound()
                && capacity.scale().isEmpty()
                && capacity.commands().orElse(MIN_USUAL_CAPACITY) < MIN_USUAL_CAPACITY;
    }

    private boolean isContradictedBy(ScaledScenario other) {
        if (first.worst().serves()) return secondRun.apply(other).worst().staysDown();
        return first.worst().staysDown() && secondRun.apply(other).worst().serves();
    }

    public RecoverySummary addOtherCapacities(RecoverySummary found) {
        LoadOutcome half = withLoss(50);
        var reruns =
                new RecoverySummary.Reruns(
                        half.worst(), secondRun.apply(scenario.withCapacityTimes(2)).worst());
        if (found.worst().serves()) return found.withReruns(reruns, Optional.of(findMargin(half)));
        return found.withReruns(
                reruns, found.worst().staysDown() ? Optional.of(Margin.NONE) : Optional.empty());
    }

    /// Bisects the losses of 10, 25, 40 and 50 %.
    private Margin findMargin(LoadOutcome half) {
        Margin margin = narrow(new Margin(0, 100), 50, half);
        if (margin.percent() > 0) return margin;
        margin = narrow(margin, 25, withLoss(25));
        int next = margin.percent() > 0 ? 40 : Margin.NARROW_PERCENT;
        return narrow(margin, next, withLoss(next));
    }

    /// A run that the overload gives a further failover says nothing about smaller losses.
    private Margin narrow(Margin margin, int percent, LoadOutcome outcome) {
        if (outcome.worst().staysDown()) return new Margin(margin.percent(), percent);
        boolean isShown = outcome.worst().serves() && outcome.failovers() <= first.failovers();
        return isShown ? new Margin(percent, margin.failingPercent()) : margin;
    }

    private LoadOutcome withLoss(int percent) {
        return secondRun.apply(scenario.withCapacityTimes(1 - percent / 100.0));
    }
}
