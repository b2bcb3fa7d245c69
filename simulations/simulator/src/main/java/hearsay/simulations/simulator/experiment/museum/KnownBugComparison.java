package hearsay.simulations.simulator.experiment.museum;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.ScenarioRun;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.time.Duration;
import java.util.List;

/// Two runs of a known bug's scenario with the same seed: one under the old rule and one under the
/// rule that fixed the bug.
public record KnownBugComparison(KnownBug knownBug, RunResult before, RunResult now) {

    private static final int MAX_SEEDS = 60;

    /// Returns the first seed that reproduces the bug, or 1 if none of the first few does.
    ///
    /// @param before the scenario under the old rule
    /// @param now the scenario under the new rule
    public static long findSeed(KnownBug knownBug, Scenario before, Scenario now) {
        for (long seed = 1; seed <= MAX_SEEDS; seed++) {
            RunResult old = run(before, seed);
            if (knownBug.symptom().judge(old) == Judgement.HOLDS
                    && new KnownBugComparison(knownBug, old, run(now, seed)).reproducesBug())
                return seed;
        }
        return 1;
    }

    private static RunResult run(Scenario scenario, long seed) {
        return ScenarioRun.start(RunPlan.of(scenario, seed), ScenarioRun::complete);
    }

    /// Returns whether the bug appears only under the old rule, and no invariant is violated under
    /// the new one.
    public boolean reproducesBug() {
        return knownBug.symptom().judge(before) == Judgement.HOLDS
                && knownBug.symptom().judge(now) == Judgement.FAILS
                && now.verdicts().stream().noneMatch(InvariantResult.Violated.class::isInstance);
    }

    /// Describes the run under the old rule in a sentence or two.
    public String describeBefore() {
        return knownBug.oldBehavior().render(before);
    }

    /// Describes the run under the new rule.
    public String describeAfter() {
        return knownBug.now().render(now);
    }

    /// Returns the time at which the two event logs diverge; negative if they do so during the
    /// boot.
    public Duration divergedAt() {
        List<EventLogEntry> oldEntries = before.eventLog().entries();
        List<EventLogEntry> fixedEntries = now.eventLog().entries();
        int commonPrefix = 0;
        while (commonPrefix < oldEntries.size() && commonPrefix < fixedEntries.size()) {
            if (!isSame(oldEntries.get(commonPrefix), fixedEntries.get(commonPrefix))) break;
            commonPrefix++;
        }
        long nanos =
                Math.min(
                        nanosAt(oldEntries, commonPrefix, before),
                        nanosAt(fixedEntries, commonPrefix, now));
        return Duration.ofNanos(before.clock().nanos(nanos));
    }

    private static boolean isSame(EventLogEntry a, EventLogEntry b) {
        return a.nanos() == b.nanos() && a.source().equals(b.source()) && a.text().equals(b.text());
    }

    private static long nanosAt(List<EventLogEntry> entries, int index, RunResult result) {
        return index < entries.size() ? entries.get(index).nanos() : result.nanos();
    }
}
