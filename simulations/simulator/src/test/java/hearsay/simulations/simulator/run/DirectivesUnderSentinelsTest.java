package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.sentinel.model.Milestone;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Renamed commands and settings of single nodes work under Sentinels")
class DirectivesUnderSentinelsTest {

    private static final String HIDDEN_CONFIG =
            "redis-conf.rename-command = [\"CONFIG HIDDEN\", \"FLUSHALL ''\"]";
    private static final String SENTINELS_KNOW_IT =
            "sentinels.sentinel-conf = \"rename-command CONFIG HIDDEN\"";

    @Test
    void no_failover_ends_if_sentinels_do_not_know_the_new_name_of_config() {
        assertThat(newMasters(HIDDEN_CONFIG)).isEmpty();
        assertThat(newMasters(HIDDEN_CONFIG + "\n" + SENTINELS_KNOW_IT)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"7001, 7002", "7002, 7001"})
    void a_replica_whose_own_priority_is_zero_is_not_promoted(int excluded, String promoted) {
        assertThat(newMasters("nodes.%s.redis-conf.replica-priority = 0".formatted(excluded)))
                .containsExactly(promoted);
    }

    @Test
    void the_default_priority_does_not_replace_that_of_redis_conf() {
        assertThat(newMasters("redis-conf.replica-priority = 0")).isEmpty();
    }

    @Test
    void a_value_is_checked_by_the_parser_of_the_version() {
        String handover = "redis-conf.shutdown-on-sigterm = nosave failover";
        assertThat(scenario("version = valkey-9.0\n" + handover).world().directives())
                .containsEntry("shutdown-on-sigterm", "nosave failover");
        assertThatThrownBy(() -> scenario(handover)).hasMessageContaining("shutdown-on-sigterm");
    }

    @Test
    void a_single_node_takes_the_values_of_the_version() {
        String handover = "nodes.7001.redis-conf.shutdown-on-sigterm = failover";
        assertThat(scenario("version = valkey-9.0\n" + handover).world().directivesOf(7001))
                .containsEntry("shutdown-on-sigterm", "failover");
        assertThatThrownBy(() -> scenario(handover)).hasMessageContaining("shutdown-on-sigterm");
    }

    @Test
    void a_formatted_scenario_has_the_same_world() {
        var scenario =
                scenario(
                        HIDDEN_CONFIG
                                + "\n"
                                + SENTINELS_KNOW_IT
                                + "\nnodes.7001 { machine = a, redis-conf.save = [\"60 1\", \"5 100\"] }");
        var again = QuickScenario.read(ScenarioFormatter.of(scenario), "s.conf", new TreeMap<>());
        assertThat(again.world()).isEqualTo(scenario.world());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "redis-conf.rename-command = CONFGI X | No such command",
                "redis-conf.rename-command = CONFIG | wrong number of arguments",
                "sentinels.sentinel-conf = auth-pas x | auth-pass",
                "sentinels.sentinel-conf = auth-pass mymaster x | without the master's name",
                "nodes.7002.replica-of = 7001 | changes the topology",
                "nodes.7003.machine = a | changes the topology"
            })
    void mistakes_are_refused_before_the_run(String world, String message) {
        assertThatThrownBy(() -> scenario(world)).hasMessageContaining(message);
    }

    private static List<String> newMasters(String world) {
        return ScenarioRun.start(
                        RunPlan.of(scenario(world).with(List.<String>of()), 1),
                        run -> {
                            var running = run.takeOver();
                            running.runFor(Duration.ofSeconds(15).toNanos());
                            return running.reached();
                        })
                .stream()
                .flatMap(record ->
                        record.milestone() instanceof Milestone.Switched switched
                                ? Stream.of(Integer.toString(switched.to().port()))
                                : Stream.empty())
                .distinct()
                .toList();
    }

    private static Scenario scenario(String world) {
        String text =
                """
                about = "The master crashes."
                world {
                  masters = 1, replicas = 2, sentinels { count = 3, down-after = 2s }
                  %s
                }
                lasts = 12s, settles = 5s
                faults = [{ at = 1s, crash = 7000 }]
                """
                        .formatted(world);
        return QuickScenario.read(text, "s.conf", new TreeMap<>());
    }
}
