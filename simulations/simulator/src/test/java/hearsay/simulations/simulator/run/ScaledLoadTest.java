package hearsay.simulations.simulator.run;

import static hearsay.simulations.simulator.run.ScenarioFixture.answer;
import static hearsay.simulations.simulator.run.ScenarioFixture.parse;
import static hearsay.simulations.simulator.run.ScenarioFixture.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.recovery.Backlog;
import hearsay.simulations.simulator.judge.recovery.Margin;
import hearsay.simulations.simulator.judge.recovery.Recovery;
import hearsay.simulations.simulator.judge.recovery.Recovery.State;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.ScenarioRun.LoadOutcome;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScaledLoadTest {

    private static final String TEMPLATE =
            """
            world { standalone = yes, replicas = 0, %s }, lasts = %s, settles = 1s
            workloads = [{ kind = counters, clients = 3, rate = 30000, timeout = 500ms, retry.attempts = 1 }]
            faults = [{ at = 1s, pause = 7000, for = 1s }]
            """;

    private static final String CAPACITY = "capacity.commands = 100000";
    private static final String LARGE = TEMPLATE.formatted(CAPACITY, "9s");
    private static final String COARSE = LARGE + "world.capacity.scale = 300\n";

    @Test
    void a_scaled_run_reports_the_real_load_and_proves_no_exact_count() {
        RunResult result = run(COARSE + "limits = [\"worst lost writes = 0\"]");

        assertThat(result.history().requests().size()).isLessThan(1000);
        assertThat(MetricId.OPERATIONS.require(result.metrics())).isBetween(255e3, 285e3);
        assertThat(MetricId.PEAK_BACKLOG.require(result.metrics())).isBetween(15e3, 35e3);
        assertThat(result.metrics())
                .filteredOn(metric -> metric.id().equals(MetricId.RECOVERY_TIME))
                .singleElement()
                .matches(metric -> !metric.reading().isExact());
        assertThat(Answer.of(result).premises().toString()).contains("stands for 300");
        assertThat(answer(result)).contains("capacity margin 50 %");
        assertThat(Verdict.of(result).outcome()).isEqualTo(Outcome.UNDECIDED);
        assertThat(ScenarioFixture.saveAndLoad(result.scenario()).workloads())
                .isEqualTo(parse(LARGE).workloads());
    }

    @Test
    void limit_that_a_sample_cannot_meet_keeps_a_moderate_load_whole() {
        assertThat(ScaleFactor.of(parse(LARGE + "\nlimits = [\"worst lost writes < 1\"]"))).isOne();
        assertThat(ScaleFactor.of(parse(LARGE + "\nlimits = [\"worst failover < 9s\"]")))
                .isEqualTo(15);
    }

    @Test
    void a_round_is_as_short_as_with_the_real_load() {
        long nanos =
                ScenarioRun.start(
                        RunPlan.of(parse(COARSE).with(List.<String>of()), 1),
                        run -> {
                            var world = run.takeOver();
                            world.runFor(3_000_000_000L);
                            return world.longestRoundNanos();
                        });

        // Three reads of about 550 commands take 17 ms. The whole backlog would take 300 ms.
        assertThat(nanos).isBetween(10_000_000L, 30_000_000L);
    }

    @ParameterizedTest
    @CsvSource({"300, 15, 20, 8", "3, 6, 1, 4"})
    void pools_shrink_with_the_load(int real, int factor, int clients, int size) {
        String pools =
                "clients = %s, connection { mode = pooled, library = jedis }".formatted(real);
        var scaled = ScaledScenario.of(parse(LARGE.replace("clients = 3", pools)));

        Workload load = scaled.simulated().workloads().getFirst();
        assertThat(List.of(scaled.scale().factor(), load.clients(), load.connection().poolSize()))
                .containsExactly(factor, clients, size);
    }

    @Test
    void only_a_large_load_with_a_capacity_is_scaled() {
        assertThat(ScaleFactor.of(parse(LARGE))).isEqualTo(15);
        assertThat(ScaleFactor.of(parse(TEMPLATE.formatted(CAPACITY, "3s")))).isOne();
        assertThat(ScaleFactor.of(parse(TEMPLATE.formatted("capacity = none", "9s")))).isOne();
        for (String change : List.of("world.capacity.scale = 1", "world.network.bandwidth = 1mb"))
            assertThat(ScaleFactor.of(parse(LARGE + change))).as(change).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "none, the world has no capacity",
        "'{ commands = 100000, scale = 1 }', world.capacity.scale is 1",
        "'{ commands = 100000, scale = 5000 }', a scale above 300"
    })
    void a_load_that_cannot_fit_is_refused_before_it_runs(String capacity, String message) {
        Scenario scenario = parse(TEMPLATE.formatted("capacity = " + capacity, "10m"));

        assertThatThrownBy(() -> new MemoryEstimate(1 << 30).maxWorlds(scenario))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"100000, 300, CANNOT_TELL", "80, auto, CANNOT_TELL", "80, 1, RECOVERS"})
    void a_recovery_that_another_scale_contradicts_is_withdrawn(
            int capacity, String scale, State state) {
        String costs = "capacity { commands = %s, scale = %s }".formatted(capacity, scale);
        var scenario = parse(TEMPLATE.formatted(costs, "3s"));
        var reruns = new SeedRuns(ScaledScenario.of(scenario), trial(true), _ -> trial(false));

        assertThat(reruns.checkScale(recovered()).worst().state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({
        "95000, 0, 10",
        "80000, 10, 25",
        "70000, 25, 40",
        "55000, 40, 50",
        "30000, 50, 100"
    })
    void the_margin_encloses_the_capacity_that_is_needed(int needed, int percent, int failing) {
        var reruns =
                new SeedRuns(
                        ScaledScenario.of(parse(LARGE)),
                        trial(true),
                        other ->
                                trial(
                                        other.simulated()
                                                        .world()
                                                        .platform()
                                                        .capacity()
                                                        .shareOf(needed)
                                                < 1));

        assertThat(reruns.addOtherCapacities(recovered()).margin())
                .contains(new Margin(percent, failing));
    }

    @Test
    void margin_that_no_rerun_shows_is_narrow() {
        var undecided = new Recovery(0, Recovery.State.CANNOT_TELL, 0, "the load ends too early");
        var reruns =
                new SeedRuns(
                        ScaledScenario.of(parse(LARGE)),
                        trial(true),
                        _ -> new LoadOutcome(undecided, 0, false));

        assertThat(reruns.addOtherCapacities(recovered()).margin().orElseThrow().isNarrow())
                .isTrue();
    }

    @Test
    void setting_the_scale_keeps_a_capacity_that_is_a_number() {
        var settings = new TreeMap<>(Map.of("world.capacity.scale", "2"));

        var capacity =
                ScenarioCatalogue.scenario("choose-retries", settings)
                        .world()
                        .platform()
                        .capacity();

        assertThat(capacity.commands()).hasValue(500);
        assertThat(capacity.scale()).contains(2);
    }

    @Test
    void a_run_reports_its_progress() {
        var progress = new RunProgress();
        assertThat(progress.describe()).isEqualTo("simulating: 0 %");

        SeedRuns.of(
                RunPlan.of(parse("world.standalone = yes, lasts = 2s"), 1).reportingTo(progress));

        assertThat(progress.describe()).isEqualTo("settling and checking");
    }

    private static LoadOutcome trial(boolean recovers) {
        return new LoadOutcome(
                new Recovery(0, recovers ? State.RECOVERS : State.STAYS_DOWN, 0, ""), 1, true);
    }

    private static RecoverySummary recovered() {
        return new RecoverySummary(
                List.of(trial(true).worst()),
                new Backlog(0, 0, false),
                true,
                Optional.empty(),
                Optional.empty(),
                1);
    }
}
