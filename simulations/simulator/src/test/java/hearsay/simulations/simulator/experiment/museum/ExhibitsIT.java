package hearsay.simulations.simulator.experiment.museum;

import static hearsay.simulations.simulator.experiment.museum.ExhibitsTest.manualPath;
import static hearsay.simulations.simulator.experiment.museum.ExhibitsTest.scenario;
import static hearsay.simulations.simulator.experiment.museum.ExhibitsTest.shortName;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.experiment.runner.ExhibitResults;
import hearsay.simulations.simulator.experiment.runner.Experiment;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs every known-bug scenario under both the buggy rule and the fixed one.
@ComputeOnly
class ExhibitsIT {

    private static final Pattern TIME_PATTERN = Pattern.compile("\\d+(\\.\\d+)? m?s\\b");

    @ParameterizedTest
    @MethodSource("hearsay.simulations.simulator.experiment.museum.ExhibitsTest#names")
    void bug_reproduces_only_under_old_rule(String name) throws IOException, InterruptedException {
        var exhibit = KnownBug.of(name);

        var before = scenario(name, exhibit.oldRule());
        var now = scenario(name, exhibit.newRule());
        var runs =
                Experiment.record(
                        List.of(before, now), KnownBugComparison.findSeed(exhibit, before, now));
        var comparison = new KnownBugComparison(exhibit, runs.getFirst(), runs.getLast());

        assertThat(exhibit.symptom().judge(comparison.before()))
                .as(comparison.describeBefore())
                .isEqualTo(Judgement.HOLDS);
        assertThat(exhibit.symptom().judge(comparison.now()))
                .as(comparison.describeAfter())
                .isEqualTo(Judgement.FAILS);
        assertThat(comparison.now().verdicts())
                .noneMatch(InvariantResult.Violated.class::isInstance);
        assertThat(comparison.describeBefore() + comparison.describeAfter())
                .doesNotContain("{", "}");
        assertThat(comparison.divergedAt())
                .as("after the beginning of the boot")
                .isGreaterThan(Duration.ofNanos(comparison.before().clock().nanos(0)));

        assertThat(extractTimes(metricsInManual(exhibit)))
                .as("times in the manual match the current run")
                .isSubsetOf(extractTimes(comparison.describeBefore() + comparison.describeAfter()));
    }

    /// Returns a known bug's measurements from the manual, such as `writes refused for 41.4 s; now
    /// 7.7 s`.
    private static String metricsInManual(KnownBug exhibit) throws IOException {
        var row =
                Files.readAllLines(manualPath()).stream()
                        .filter(line -> line.startsWith("| `" + shortName(exhibit) + "` |"))
                        .findFirst()
                        .orElseThrow();
        return row.substring(row.lastIndexOf("| ", row.length() - 2) + 2, row.length() - 2);
    }

    private static List<String> extractTimes(String text) {
        return TIME_PATTERN.matcher(text).results().map(MatchResult::group).toList();
    }

    @Soak
    @ParameterizedTest
    @MethodSource("hearsay.simulations.simulator.experiment.museum.ExhibitsTest#names")
    void every_fix_helps_over_many_seeds(String name) throws Exception {
        assertFixHelps(name, 60);
    }

    @Test
    void fix_of_split_votes_is_not_shown_by_a_chosen_seed() throws Exception {
        assertFixHelps("museum/split-votes", 20);
    }

    private static void assertFixHelps(String name, int seedCount) throws Exception {
        var exhibit = KnownBug.of(name);
        List<Variant> variants =
                Stream.of(exhibit.oldRule(), exhibit.newRule())
                        .map(rule -> Variant.of(scenario(name, rule), SeedRange.of(1, seedCount)))
                        .toList();

        var results = new ExhibitResults(exhibit.symptom(), new Experiment(variants).run());

        assertThat(results.outcome()).as(results.conclusion()).isEqualTo(Outcome.PASSED);
        assertThat(results.isSignificant()).isTrue();
    }
}
