package hearsay.simulations.simulator.run.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.ScenarioFixture;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.WorldAge;
import java.util.DoubleSummaryStatistics;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class WorldAgeTest {
    @Test
    void cached_name_expires_at_any_time_within_its_ttl() {
        var outages =
                overSeeds(
                        """
                        world { managed { endpoint = dns, down-after = 1s }, dns.ttl = 20s }
                        workloads = [{ kind = counters, rate = 5, clients = 1, timeout = 500ms }]
                        faults = [{ at = 10s, crash = master }]
                        lasts = 35s
                        """,
                        run -> ScenarioFixture.metric(MetricId.OUTAGE, run) / 1000);

        assertThat(outages.getMin()).isLessThan(8);
        assertThat(outages.getMax()).isGreaterThan(18);
    }

    @Test
    void save_point_is_reached_at_any_time_within_its_period() {
        var seconds = overSeeds(SAVE_POINT, WorldAgeTest::secondsUntilFirstSave);

        assertThat(seconds.getMin()).isLessThan(10);
        assertThat(seconds.getMax()).isGreaterThan(30);
    }

    @Test
    void young_world_reaches_its_save_point_at_the_same_time_with_every_seed() {
        var seconds =
                overSeeds(SAVE_POINT + "world.age = young", WorldAgeTest::secondsUntilFirstSave);

        assertThat(seconds.getMax() - seconds.getMin()).isLessThan(1.5);
    }

    @Test
    void steps_have_a_young_world_unless_they_ask_for_another() {
        String steps = "about = test, steps = [{ wait = 1s }]\n";

        assertThat(ageOf(steps)).isEqualTo(WorldAge.YOUNG);
        assertThat(ageOf(steps + "world.age = drawn")).isEqualTo(WorldAge.DRAWN);
    }

    @Test
    void saved_scenario_states_its_age_and_an_older_format_is_young() {
        String saved = ScenarioFormatter.of(read("about = test"));
        String unstated = saved.replace("world.age = drawn\n", "");

        assertThat(ageOf(saved)).isEqualTo(WorldAge.DRAWN);
        assertThat(ageOf(unstated.replace("format = " + ScenarioFormat.CURRENT, "format = 1")))
                .isEqualTo(WorldAge.YOUNG);
        assertThat(ageOf(unstated.replace("format = " + ScenarioFormat.CURRENT, "")))
                .isEqualTo(WorldAge.YOUNG);
    }

    private static final String SAVE_POINT =
            """
            world { standalone = yes, replicas = 0, redis-conf.save = "40 1" }
            workloads = [{ kind = counters, rate = 5, clients = 1 }]
            lasts = 42s
            """;

    private static double secondsUntilFirstSave(RunResult run) {
        long start = run.shards().startNanos();
        return run.eventLog().entries().stream()
                .filter(entry -> entry.nanos() >= start && entry.text().endsWith("Saving..."))
                .mapToDouble(entry -> (entry.nanos() - start) / 1e9)
                .findFirst()
                .orElseThrow();
    }

    private static DoubleSummaryStatistics overSeeds(
            String text, ToDoubleFunction<RunResult> measure) {
        var scenario = read("about = test\n" + text);
        return LongStream.rangeClosed(1, 16)
                .mapToObj(seed -> SeedRuns.of(scenario, seed))
                .mapToDouble(measure)
                .summaryStatistics();
    }

    private static WorldAge ageOf(String text) {
        return read(text).schedule().age();
    }

    private static Scenario read(String text) {
        return QuickScenario.read(text, "test.conf", new TreeMap<>());
    }
}
