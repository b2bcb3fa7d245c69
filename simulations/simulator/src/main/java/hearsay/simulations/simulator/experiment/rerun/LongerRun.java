package hearsay.simulations.simulator.experiment.rerun;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.simulator.answer.Harm;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Suggestion;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.recovery.Recovery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Plans the trial of a run whose load has ended before its memory or its backlog showed a result.
final class LongerRun {
    private static final int FACTOR = 3;

    private LongerRun() {}

    static Optional<Trial> plan(VariantResults first) {
        String longer = "lasts=" + Quantities.of(first.scenario().duration().multipliedBy(FACTOR));
        var settings = Suggestion.of(longer).settings();
        String condition = "In a longer run (%s)".formatted(Trial.describe(settings));
        return first.runs().stream()
                .filter(run -> isMemoryRising(run) || isRecoveryOpen(run))
                .findFirst()
                .map(run ->
                        new Trial(
                                Trial.Purpose.DURATION,
                                settings,
                                List.of(run),
                                1,
                                FACTOR,
                                runs -> judge(condition, runs)));
    }

    private static Trial.Finding judge(String condition, Comparison runs) {
        SeedResult before = runs.before().getFirst();
        SeedResult after = runs.after().getFirst();
        if (!runs.isConclusive())
            return new Trial.Finding(false, condition + ", the result is undecided.");
        List<String> clauses = new ArrayList<>();
        Reading peak = read(MetricId.PEAK_MEMORY, after);
        if (isMemoryRising(before) && peak.hasValue())
            clauses.add(
                    "the memory %s %s"
                            .formatted(
                                    isMemoryRising(after) ? "still rises at" : "peaks at",
                                    MetricId.PEAK_MEMORY.unit().format(peak.value())));
        if (isRecoveryOpen(before) && !isRecoveryOpen(after))
            after.toRow()
                    .recovery()
                    .ifPresent(found -> clauses.add("the service " + found.worst().describe()));
        clauses.addAll(runs.turnedLimits((was, _) -> was.outcome() == Outcome.UNDECIDED));
        clauses.addAll(runs.newDamage());
        if (clauses.isEmpty())
            return new Trial.Finding(false, condition + ", nothing more is decided.");
        String seed = runs.first().runs().size() == 1 ? "" : " (seed %s)".formatted(before.seed());
        return new Trial.Finding(true, "%s, %s%s.".formatted(condition, Harm.join(clauses), seed));
    }

    private static boolean isMemoryRising(SeedResult run) {
        return read(MetricId.RISING_MEMORY, run).low() > 0;
    }

    private static boolean isRecoveryOpen(SeedResult run) {
        return run.toRow()
                .recovery()
                .filter(found -> found.worst().state() == Recovery.State.CANNOT_TELL)
                .isPresent();
    }

    private static Reading read(MetricId metric, SeedResult run) {
        return run.toRow().reading(metric);
    }
}
