package hearsay.simulations.generated;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Soak;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Compares the worst of many seeds for a fault at a fixed time with the worst for one at any time
/// within two minutes. It prints a row for each drawn scenario.
@Soak
@ComputeOnly
@Timeout(7200)
class FairSampleIT {
    private static final List<String> SUBJECTS =
            List.of(
                    "endpoint = dns",
                    "kubernetes",
                    "sentinels.count",
                    "conf.save",
                    "^world.node-timeout");
    private static final int SCENARIOS_PER_SUBJECT = 4;
    private static final int SEEDS = 40;
    private static final int SEEDS_FOR_RARE_RACE = 300;
    private static final int FAULT_SECONDS = 30;
    private static final int RANGE_SECONDS = 120;
    private static final int RECOVERY_SECONDS = 50;
    private static final double TOLERANCE = 0.2;

    @Test
    void fault_at_a_fixed_time_finds_the_longest_outage(@TempDir Path directory) {
        var cli = new Cli(directory);
        long seed = Long.getLong("hearsay.draw.first", 1);
        List<String> exceptions = new ArrayList<>();
        for (String subject : SUBJECTS)
            for (int found = 0; found < SCENARIOS_PER_SUBJECT; seed++) {
                Draft draft = new Generator(seed).next();
                if (!draft.has(subject) || !hasOneTimedFault(draft)) continue;
                try {
                    String time = "at = %ss".formatted(FAULT_SECONDS);
                    Answer fixed = ask(draft, time, 0, SEEDS, cli);
                    if (worst(fixed, "outage ms") < 100) continue;
                    String range =
                            "between = [%ss, %ss]"
                                    .formatted(FAULT_SECONDS, FAULT_SECONDS + RANGE_SECONDS);
                    Answer ranged = ask(draft, range, RANGE_SECONDS, SEEDS, cli);
                    found++;
                    String row =
                            "outage %.0f / %.0f ms, lost writes %.0f / %.0f: %s"
                                    .formatted(
                                            worst(fixed, "outage ms"),
                                            worst(ranged, "outage ms"),
                                            worst(fixed, LossRecount.LOST),
                                            worst(ranged, LossRecount.LOST),
                                            draft);
                    System.out.println(row);
                    double least = (1 - TOLERANCE) * worst(ranged, "outage ms");
                    if (worst(fixed, "outage ms") >= least || isEndless(fixed)) continue;
                    // A rare race needs more seeds, whereas no seed has a phase that is not drawn.
                    if (worst(ask(draft, time, 0, SEEDS_FOR_RARE_RACE, cli), "outage ms") < least)
                        exceptions.add(row);
                } catch (Cli.RefusedException _) {
                    // The generator draws some invalid combinations.
                }
            }

        assertThat(exceptions).isEmpty();
    }

    private static boolean hasOneTimedFault(Draft draft) {
        List<String> faults = draft.values("fault");
        return faults.size() == 1
                && faults.getFirst().startsWith("at = ")
                && !draft.has("^(steps|each|load|ends-when-healthy|workload.(until|from)) ");
    }

    private static Answer ask(Draft draft, String trigger, int rangeSeconds, int seeds, Cli cli) {
        String fault = draft.values("fault").getFirst().replaceFirst("at = \\w+", trigger);
        Draft timed =
                draft.without("^fault ")
                        .with("fault = " + fault)
                        .with(
                                "lasts = %ss"
                                        .formatted(
                                                FAULT_SECONDS + rangeSeconds + RECOVERY_SECONDS));
        return cli.ask(timed, List.of(), "--seeds", Integer.toString(seeds));
    }

    /// An outage without an end is as long as the rest of the run.
    private static boolean isEndless(Answer answer) {
        return answer.json().getJSONObject("result").getBoolean("endsInOutage");
    }

    private static double worst(Answer answer, String figure) {
        return Answer.objects(answer.json(), "seeds").stream()
                .map(run -> run.optJSONObject("figures", new JSONObject()))
                .mapToDouble(figures -> figures.optDouble(figure, 0))
                .max()
                .orElseThrow();
    }
}
