package hearsay.simulations.generated;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Randomized;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Checks that no campaign passes whose own metrics, in any seed, contradict a limit. Each limit
/// names no statistic, and its bound is the value of one seed, so the other seeds often exceed it.
@ComputeOnly
@Randomized
@Timeout(7200)
class LimitDrawIT {
    private static final String FIXED_SEEDS =
            "1.." + 8 * Integer.getInteger("hearsay.draw.scale", 1);
    private static final int SEED_COUNT = 3;

    /// The keys of `figures` on which users set limits.
    private static final List<String> METRICS =
            List.of(
                    "outage ms",
                    "availability %",
                    "lost acknowledged writes",
                    "failover ms",
                    "failovers",
                    "full syncs");

    /// A limit on a metric, which is given by its key in `figures`.
    private record Drawn(String key, String comparison, double bound) {
        boolean holds(JSONObject run) {
            JSONObject range = run.getJSONObject("ranges").optJSONObject(key, new JSONObject());
            double value =
                    range.has("never")
                            ? Double.POSITIVE_INFINITY
                            : run.getJSONObject("figures").optDouble(key);
            if (Double.isNaN(value)) return key.equals("failover ms");
            return switch (comparison) {
                case "<=" -> value <= bound;
                case ">=" -> value >= bound;
                default -> value == bound;
            };
        }

        @Override
        public String toString() {
            return "%s %s %s%s"
                    .formatted(
                            key.replaceFirst(" (ms|%)$", ""),
                            comparison,
                            (long) bound,
                            key.endsWith("%") ? "%" : "");
        }
    }

    private final List<String> contradictions = new ArrayList<>();
    private final Map<String, Integer> outcomeCounts = new TreeMap<>();
    private final WarningShare withoutLimit = new WarningShare();
    private final WarningShare withLimit = new WarningShare();

    @Test
    void no_seed_contradicts_a_pass(@TempDir Path directory) {
        var cli = new Cli(directory);
        for (long seed :
                GeneratedScenariosIT.parse(System.getProperty("hearsay.draw.seeds", FIXED_SEEDS)))
            examine(new Generator(seed), new SplittableRandom(seed), cli);
        System.out.printf(
                "SUMMARY: %s%nWithout a limit: %s%nWith one, on %s seeds: %s%n",
                outcomeCounts, withoutLimit, SEED_COUNT, withLimit);

        assertThat(contradictions).isEmpty();
        assertThat(outcomeCounts).containsKeys(Answer.MET, Answer.EXCEEDED);
    }

    private void examine(Generator generator, RandomGenerator random, Cli cli) {
        Draft draft = generator.next().without("^each ");
        Answer first;
        try {
            first = cli.ask(draft, List.of());
        } catch (Cli.RefusedException _) {
            examine(generator, random, cli);
            return;
        }
        withoutLimit.add(draft.seed(), first);
        JSONObject figures = first.json().optJSONObject("figures", new JSONObject());
        List<String> measured = METRICS.stream().filter(figures::has).toList();
        if (measured.isEmpty()) return;
        String key = Table.pick(measured, random);
        Drawn limit = draw(key, figures.getDouble(key), random);
        Answer answer =
                cli.ask(
                        draft,
                        List.of(),
                        "--limit",
                        limit.toString(),
                        "--seeds",
                        "%s..%s".formatted(draft.seed(), draft.seed() + SEED_COUNT - 1));
        withLimit.add(draft.seed(), answer);
        String outcome = answer.result().getString("outcome");
        outcomeCounts.merge(outcome, 1, Integer::sum);
        if (outcome.equals(Answer.UNDECIDED))
            System.out.printf(
                    "UNDECIDED: seed %s: %s%n",
                    draft.seed(), answer.result().get("undecidedBecause"));
        if (answer.exitCode() != 0) return;
        for (JSONObject run : Answer.objects(answer.json(), "seeds"))
            if (!limit.holds(run) || hasBrokenDown(run))
                contradictions.add("'%s' passes despite %s in%n%s".formatted(limit, run, draft));
    }

    private static Drawn draw(String key, double value, RandomGenerator random) {
        double slack = random.nextBoolean() ? 1 : 1.5;
        if (key.endsWith("%")) return new Drawn(key, ">=", Math.floor(value / slack));
        boolean isEquality = !key.endsWith("ms") && slack == 1 && value == Math.rint(value);
        return new Drawn(key, isEquality ? "=" : "<=", Math.ceil(value * slack));
    }

    /// No drawn limit allows any of these.
    private static boolean hasBrokenDown(JSONObject run) {
        return run.getJSONObject("ranges").optJSONObject("outage ms", new JSONObject()).has("never")
                || Stream.of(
                                "oom kills",
                                "shards that lost their declared data",
                                "shards that stay down")
                        .anyMatch(key -> run.getJSONObject("figures").optDouble(key, 0) > 0);
    }
}
