package hearsay.simulations.rerun;

import static hearsay.simulations.rerun.AdviceFixture.settled;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.answer.Answer;
import hearsay.simulations.answer.Verdict;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.runner.VariantResults;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.scenario.ScenarioFile;
import hearsay.simulations.scenario.ScenarioRun;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SuspicionsTest {
    private static final String RESHARD =
            """
            workloads = [{ kind = sets, rate = 50 }], lasts = 3s, strict = all
            faults = [{ at = 1s, reshard = 7001, slots = "0-9" }]
            """;

    /// The estimate of the queue behind these WAITs is too pessimistic.
    private static final String SLOW_WAITS =
            """
            world.standalone = yes, lasts = 12s, faults = [{ at = 2s, pause = 7001, for = 5s }]
            workloads = [{ kind = sets, reads = 0, rate = 20, clients = 2, wait { replicas = 1, timeout = 300ms } }]
            """;

    private static RunResult run(String text) {
        return ScenarioRun.of(
                ScenarioFile.read("about = test\n" + text, "test.conf", new TreeMap<>()), 1);
    }

    @Test
    void improvement_that_changes_no_result_gets_no_warning() {
        RunResult run = run(RESHARD);

        assertThat(Verdict.of(run).has(Kind.MODEL_DIFFERENCE)).isTrue();
        assertThat(Verdict.of(run).exitCode()).isNotZero();
        assertThat(settled(run).warnings()).isEmpty();
        assertThat(settled(run).verdict().exitCode()).isZero();
    }

    @Test
    void doubt_remains_if_its_second_run_fills_the_heap() throws Exception {
        var first = VariantResults.of(List.of(run(RESHARD)));
        var rerunner =
                new Rerunner(
                        AdviceFixture.rerunnerOf(first, OptionalInt.empty()).loader(),
                        OptionalInt.empty(),
                        _ -> {
                            throw new OutOfMemoryError();
                        });

        SecondRuns runs = rerunner.settle(first);

        Answer answer = runs.addTo(runs.applyTo(first).answer());
        assertThat(answer.verdict().has(Kind.MODEL_DIFFERENCE)).isTrue();
        assertThat(answer.findings().advice())
                .anyMatch(text -> text.matches("Not tried .*version=redis-7.2.11."));
    }

    @Test
    void limit_within_the_range_of_the_estimate_is_decided_by_a_measurement() {
        double estimate = MetricId.AVAILABILITY.require(run(SLOW_WAITS).metrics());
        double measured =
                MetricId.AVAILABILITY.require(
                        run(SLOW_WAITS.replace("rate =", "arrivals = independent, rate ="))
                                .metrics());
        String limit =
                String.format(
                        Locale.ROOT,
                        "limits = [\"worst availability > %.2f%%\"]",
                        (estimate + measured) / 2);
        RunResult run = run(SLOW_WAITS + limit);

        assertThat(Verdict.of(run).exitCode() == 0).isEqualTo(estimate > measured);
        assertThat(settled(run).verdict().exitCode() == 0).isEqualTo(measured > estimate);
    }

    @Test
    void limit_that_only_the_estimate_meets_has_a_warning_until_it_is_measured() {
        double low = MetricId.POSSIBLE_AVAILABILITY.require(run(SLOW_WAITS).metrics());
        String limit = "limits = [\"worst availability > %s%%\"]";
        RunResult within = run(SLOW_WAITS + limit.formatted((int) low + 1));

        assertThat(Verdict.of(within).has(Kind.REDUCED_LOAD)).isTrue();
        assertThat(settled(within).warnings()).isEmpty();
        assertThat(Verdict.of(run(SLOW_WAITS + limit.formatted((int) low - 1))).warnings())
                .isEmpty();
    }
}
