package hearsay.simulations.generated;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.answer.RunRow;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
import hearsay.simulations.runner.SeedResult;
import hearsay.simulations.scenario.ScenarioFile;
import hearsay.simulations.scenario.ScenarioRun;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.tiers.ComputeOnly;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Compares the estimated availability of drawn scenarios with that of independent arrivals.
@ComputeOnly
@Timeout(1200)
class AvailabilityDrawIT {
    private static final int SCENARIO_COUNT = Integer.getInteger("hearsay.draw.count", 40);

    /// Other arrivals give a seed another history, and so a somewhat longer or shorter failover.
    private static final double CHANCE_POINTS = 3;

    @Test
    void range_of_an_estimate_contains_the_measured_availability() {
        List<Double> errors = new ArrayList<>();
        List<String> outside = new ArrayList<>();
        for (long seed = Long.getLong("hearsay.draw.first", 1);
                errors.size() < SCENARIO_COUNT;
                seed++) {
            Draft draft = new Generator(seed).next();
            if (draft.has("^steps|like|places|limits|capacity") || draft.mayEndEarly()) continue;
            Optional<RunRow> estimated = run(draft, Map.of());
            if (estimated.isEmpty()) continue;
            Reading range = estimated.get().reading(MetricId.POSSIBLE_AVAILABILITY);
            if (range.high() - range.low() <= 1) continue;
            Optional<RunRow> measured = run(draft, Map.of("workloads.arrivals", "independent"));
            if (measured.isEmpty()) continue;
            double truth = measured.get().valueOf(MetricId.AVAILABILITY);
            errors.add(Math.abs(estimated.get().valueOf(MetricId.AVAILABILITY) - truth));
            if (truth < range.low() - CHANCE_POINTS || truth > range.high() + CHANCE_POINTS)
                outside.add("%s: %.1f, but %s".formatted(seed, truth, range));
        }
        errors.sort(null);
        System.out.printf(
                "Errors of the estimate: median %.1f, worst %.1f points; %s over 3. Outside the range: %s%n",
                errors.get(errors.size() / 2),
                errors.getLast(),
                errors.stream().filter(error -> error > 3).count(),
                outside);
        assertThat(outside).hasSizeLessThanOrEqualTo(SCENARIO_COUNT / 10);
    }

    private static Optional<RunRow> run(Draft draft, Map<String, String> settings) {
        try {
            var scenario =
                    ScenarioFile.read(draft.toString(), "drawn.conf", new TreeMap<>(settings));
            return Optional.of(SeedResult.of(ScenarioRun.of(scenario, draft.seed())).toRow())
                    .filter(row -> row.reading(MetricId.AVAILABILITY).hasValue());
        } catch (InvalidScenarioException _) {
            return Optional.empty();
        }
    }
}
