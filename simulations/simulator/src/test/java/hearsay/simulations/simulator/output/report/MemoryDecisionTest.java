package hearsay.simulations.simulator.output.report;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.rerun.AdviceFixture;
import hearsay.simulations.simulator.experiment.runner.Results;
import hearsay.simulations.simulator.experiment.runner.SeedRange;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.Variant;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.run.QuickScenario;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemoryDecisionTest {

    private static final String SCENARIO =
            """
            about = test, lasts = 20s, settles = 10s
            world { masters = 1, memory = %s, data { size = 100mb, copy-on-write = 50mb } }
            faults = [{ at = 1s, restart = 7001 }]
            """;

    @ParameterizedTest
    @CsvSource({
        "110mb, 0, OUT OF MEMORY,     is killed at its memory limit",
        "165mb, 0, too close to tell, Limit undecided",
        "200mb, 1, meets all limits,  Assumed"
    })
    void names_the_result_and_its_first_cause(
            String limit, int approved, String cell, String note) {
        var scenario = QuickScenario.read(SCENARIO.formatted(limit), "test.conf", new TreeMap<>());
        var runs = List.of(SeedResult.of(SeedRuns.of(scenario, 1)));
        var point = new VariantResults(Variant.of(scenario, new SeedRange(1, 1)), runs);
        var results = new Results(List.of(point), true);
        var decision = new Decision(results, (_, _) -> "");

        assertThat(results.approved()).hasSize(approved);
        assertThat(decision.rows().getFirst().cells().getFirst().text()).isEqualTo(cell);
        assertThat(new SweepReport(results, (_, _) -> "", "").summary())
                .contains(note, "the fault restart on 7001 at 1s.");
    }

    @Test
    void master_that_refuses_all_writes_does_not_show_that_they_fit() {
        String text =
                SCENARIO.formatted("1gb")
                        + "world { data.writes = 5mb, redis-conf.maxmemory = 100mb }";
        var run = SeedRuns.of(QuickScenario.read(text, "test.conf", new TreeMap<>()), 1);

        assertThat(SeedResult.of(run).verdict().gaps())
                .anyMatch(gap -> gap.contains("takes none of the declared writes"));
    }

    @Test
    void standalone_world_assumes_no_failure_detection() {
        String text = SCENARIO.formatted("1gb") + "world.standalone = yes";
        var scenario = QuickScenario.read(text, "test.conf", new TreeMap<>());
        var runs = List.of(SeedResult.of(SeedRuns.of(scenario, 1)));
        var point = new VariantResults(Variant.of(scenario, new SeedRange(1, 1)), runs);

        assertThat(new SweepReport(new Results(List.of(point), true), (_, _) -> "", "").summary())
                .contains("1 master and 1 replica")
                .doesNotContain("down-after");
    }

    @Test
    void second_run_does_not_repeat_the_assumptions() {
        String text =
                SCENARIO.formatted("${limit}")
                        + "parameters.limit = 110mb, fix { about = more memory, set.limit = 200mb }";
        var scenario = QuickScenario.read(text, "test.conf", new TreeMap<>());
        assertThat(AdviceFixture.advice(SeedRuns.of(scenario, 1)))
                .contains("A second run with more memory")
                .doesNotContain("Assumed");
    }

    @Test
    void reshard_that_a_kill_stopped_is_not_told_to_run_longer() {
        String text =
                """
                about = test, lasts = 5s, settles = 0s
                world { masters = 2, replicas = 0, data = 1000mb, memory = 1005mb }
                faults = [{ at = 1s, reshard = 7001, slots = 0-99 }]
                """;
        var run = SeedRuns.of(QuickScenario.read(text, "test.conf", new TreeMap<>()), 1);

        assertThat(run.operations().getFirst().describe())
                .contains("7001 ran out of memory")
                .doesNotContain("raise lasts");
    }
}
