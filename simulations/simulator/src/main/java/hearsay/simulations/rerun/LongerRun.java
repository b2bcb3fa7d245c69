package hearsay.simulations.rerun;

import hearsay.simulations.answer.Harm;
import hearsay.simulations.answer.Outcome;
import hearsay.simulations.answer.Suggestion;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.fault.Quantities;
import hearsay.simulations.limit.Judgement;
import hearsay.simulations.recovery.Recovery;
import hearsay.simulations.runner.SeedResult;
import hearsay.simulations.runner.VariantResults;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Plans the trial of a run that has ended before it showed a result.
final class LongerRun {
    private static final int FACTOR = 3;

    private LongerRun() {}

    static Optional<Trial> plan(VariantResults first) {
        boolean endsEarly = false;
        String longer = "lasts=" + Quantities.of(first.scenario().duration().multipliedBy(FACTOR));
        var settings = Suggestion.of(endsEarly ? "ends-when-healthy=off" : longer).settings();
        String condition = "In a longer run (%s)".formatted(Trial.describe(settings));
        return first.runs().stream()
                .filter(run -> endsEarly || isUnfinished(run, first))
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

    private static boolean isUnfinished(SeedResult run, VariantResults first) {
        return read(MetricId.OUTAGE, run).isNever()
                || isMemoryRising(run)
                || isRecoveryOpen(run)
                || run.verdict().outcome() == Outcome.UNDECIDED
                || first.scenario().criteria().limits().stream()
                        .anyMatch(limit -> {
                            Reading reading = read(limit.metric(), run);
                            return reading.isMeasured()
                                    && limit.bound().judge(reading) == Judgement.UNDECIDED;
                        });
    }

    private static Trial.Finding judge(String condition, Comparison runs) {
        SeedResult before = runs.before().getFirst();
        SeedResult after = runs.after().getFirst();
        if (!runs.isConclusive())
            return new Trial.Finding(false, condition + ", the result is inconclusive.");
        List<String> clauses = new ArrayList<>();
        Reading outage = read(MetricId.OUTAGE, after);
        if (read(MetricId.OUTAGE, before).isNever() && outage.isMeasured())
            clauses.add(
                    outage.isNever()
                            ? "the outage does not end either"
                            : "the outage lasts " + MetricId.OUTAGE.format(outage));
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
        if (false)
            clauses.add(
                    "the availability is "
                            + MetricId.AVAILABILITY.format(read(MetricId.AVAILABILITY, after)));
        if (before.verdict().outcome() == Outcome.UNDECIDED
                && after.verdict().outcome() == Outcome.PASSED)
            clauses.add("the undecided invariants hold");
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
