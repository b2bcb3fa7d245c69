package hearsay.simulations.simulator.output.report;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.console.Terminal;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.Sweep;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AnswerTextTest {

    private static final String RESTART =
            """
            about = "The only node restarts, and has its data only if it had an AOF."
            parameters { aof = no, load = 20 }, lasts = 3s, settles = 1s
            world { standalone = yes, replicas = 0, redis-conf { appendonly = ${aof}, appendfsync = always } }
            workloads = [{ kind = sets, rate = ${load} }]
            faults = [{ at = 1s, crash = 7000, for = 1s }]
            """;
    private static final String LOOSE_LIMIT =
            "limits = [\"worst outage < 10s\", \"lost writes < 1000\"]";

    @Test
    void lost_writes_are_in_the_first_line_with_or_without_a_limit() {
        String loss = "\\d+ acknowledged writes were lost\\.";
        assertThat(run("").toString()).containsPattern("^SERIOUS HARM: " + loss);
        assertThat(run(LOOSE_LIMIT).toString())
                .containsPattern("^PASSED WITH HARM: All limits are met, but " + loss);
        assertThat(run("limits = [\"worst outage < 100ms\"]").toString())
                .containsPattern(
                        "^LIMIT EXCEEDED: worst outage < 100ms .* 1.0 s. Serious harm: " + loss);
    }

    @Test
    void a_sweep_does_not_give_every_setting_the_worst_loss() {
        assertThat(sweep("", new Sweep.Axis("load", List.of("20", "200"))))
                .containsPattern("writes were lost \\(up to \\d+ with load=20\\)\\.");
    }

    @Test
    void a_sweep_names_an_error_that_only_one_setting_has() {
        String scenario =
                """
                about = test, parameters.needed = 0, lasts = 6s, settles = 1s
                world { standalone = yes, redis-conf { min-replicas-to-write = ${needed}, repl-diskless-sync-delay = 0 } }
                workloads = [{ kind = sets, rate = 20 }]
                faults = [{ at = 1s, crash = 7001, for = 500ms }]
                """;

        assertThat(sweepOf(scenario, new Sweep.Axis("needed", List.of("0", "1"))))
                .contains("needed=1: Some requests fail with NOREPLICAS.");
    }

    @Test
    void one_run_says_nothing_about_other_seeds() {
        assertThat(run(LOOSE_LIMIT).toString())
                .containsPattern("worst outage < 10s +met +maximum: 1.0 s\n");
    }

    @Test
    void only_the_verdict_has_a_colour() {
        assertThat(run("").format(new Terminal(100, true)))
                .matches("\033\\[1;31mSERIOUS HARM\033\\[0m: [^\033]*");
    }

    @Test
    void a_sweep_does_not_recommend_a_setting_that_loses_writes() {
        assertThat(sweep(LOOSE_LIMIT, "no", "yes"))
                .containsPattern(
                        "^PASSED.*: All limits are met by: aof=yes. With aof=no, \\d+ acknowledged writes were lost")
                .containsPattern("aof=no +LOSES WRITES +met");
        assertThat(sweep(LOOSE_LIMIT, "no"))
                .startsWith("PASSED WITH HARM: The limits are met only with harm, by aof=no.");
        assertThat(sweep("", "no"))
                .startsWith("SERIOUS HARM: With aof=no, ")
                .doesNotContain("invariants held");
    }

    private static AnswerText run(String limits) {
        return AnswerText.of(SeedRuns.of(scenario(RESTART + limits, Map.of()), 1), false);
    }

    private static String sweep(String limits, String... values) {
        return sweep(limits, new Sweep.Axis("aof", List.of(values)));
    }

    private static String sweep(String limits, Sweep.Axis axis) {
        return sweepOf(RESTART + limits, axis);
    }

    private static String sweepOf(String text, Sweep.Axis axis) {
        var sweep = new Sweep(List.of(axis), Map.of());
        List<VariantResults> points =
                sweep
                        .variants(settings -> scenario(text, settings), SeedRange.of(1, 1), false)
                        .stream()
                        .map(variant ->
                                new VariantResults(
                                        variant,
                                        List.of(SeedResult.of(SeedRuns.of(variant.scenario(), 1)))))
                        .toList();
        return new SweepReport(new Results(points, true), (_, _) -> "", "").text(false).toString();
    }

    private static Scenario scenario(String text, Map<String, String> settings) {
        return QuickScenario.read(text, "test.conf", new TreeMap<>(settings));
    }
}
