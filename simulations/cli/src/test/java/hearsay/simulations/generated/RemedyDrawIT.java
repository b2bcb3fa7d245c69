package hearsay.simulations.generated;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.Harm;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Follows the advice for drawn scenarios with ten seeds that it has not seen.
@ComputeOnly
@Randomized
@Timeout(1200)
class RemedyDrawIT {
    private static final int SCALE = Integer.getInteger("hearsay.draw.scale", 1);
    private static final SeedRange OTHER_SEEDS = SeedRange.of(1_000_001, 10);

    @Test
    void nine_of_ten_remedies_help_with_other_seeds(@TempDir Path directory) throws Exception {
        var cli = new Cli(directory);
        int scenarioCount = 0;
        int remedyCount = 0;
        List<String> failures = new ArrayList<>();
        for (long seed = Long.getLong("hearsay.draw.first", 1);
                scenarioCount < 15 * SCALE;
                seed++) {
            Draft draft = new Generator(seed).next();
            if (draft.has("^steps|like|places|limits")) continue;
            List<JSONObject> remedies = remediesFor(draft, cli);
            if (remedies.isEmpty()) continue;
            scenarioCount++;
            List<SeedResult> before = run(draft, new TreeMap<>());
            for (JSONObject remedy : remedies) {
                remedyCount++;
                SortedMap<String, String> settings = new TreeMap<>();
                remedy.getJSONObject("settings")
                        .toMap()
                        .forEach((name, value) -> settings.put(name, value.toString()));
                String text = remedy.getString("text");
                double was = before.stream().mapToDouble(harmIn(text)).sum();
                double is = run(draft, settings).stream().mapToDouble(harmIn(text)).sum();
                if (is > 0.9 * was || was == 0)
                    failures.add("%s: %.0f to %.0f with %s".formatted(seed, was, is, text));
            }
        }
        System.out.printf(
                "%s of %s remedies did not help: %s%n", failures.size(), remedyCount, failures);
        assertThat(failures).hasSizeLessThanOrEqualTo(remedyCount / 10);
    }

    private static List<JSONObject> remediesFor(Draft draft, Cli cli) {
        try {
            return Answer.objects(
                            cli.ask(draft, List.of(), Cli.SECOND_RUNS, "6").json(), "secondRuns")
                    .stream()
                    .filter(each -> each.getString("purpose").equals("remedy"))
                    .filter(each -> each.optBoolean("matters"))
                    .toList();
        } catch (Cli.RefusedException _) {
            return List.of();
        }
    }

    private static List<SeedResult> run(Draft draft, SortedMap<String, String> settings)
            throws Exception {
        var scenario = ScenarioFile.read(draft.toString(), "drawn.conf", settings);
        return new Experiment(List.of(Variant.of(scenario, OTHER_SEEDS))).run().first().runs();
    }

    private static ToDoubleFunction<SeedResult> harmIn(String advice) {
        if (advice.contains("cuts the lost writes"))
            return run -> MetricId.LOST_WRITES.find(run.metrics()).orElse(0);
        if (advice.contains("cuts the outage") || advice.contains("avoids the outage at the end"))
            return run -> {
                var outage = run.readings().of(MetricId.OUTAGE);
                return outage.isNever() ? run.durationNanos() / 1e6 : Math.max(0, outage.low());
            };
        return run ->
                run.verdict().violated().size()
                        + run.runSummary().stream()
                                .flatMap(summary -> summary.harms().stream())
                                .map(Harm::kind)
                                .filter(Harm.Kind::isSerious)
                                .count();
    }
}
