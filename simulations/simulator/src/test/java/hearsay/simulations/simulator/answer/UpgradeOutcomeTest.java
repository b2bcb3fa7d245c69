package hearsay.simulations.simulator.answer;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An upgrade from one version to another")
class UpgradeOutcomeTest {

    @Test
    void upgrade_from_redis_7_2_to_valkey_9_0_completes() {
        assertThat(summarize(Map.of()))
                .containsSequence("All 6 nodes run valkey-9.0.3 now.")
                .anyMatch(line -> line.endsWith("no acknowledged write was lost."));
    }

    @Test
    void upgrade_from_redis_7_4_aborts_when_node_cannot_load_rdb() {
        assertThat(summarize(Map.of("from", "redis-7.4")))
                .anyMatch(line -> line.startsWith("No request fails"))
                .contains(
                        "The upgrade to valkey-9.0.3 stops after 0 of 6 nodes, and 7003 goes back to redis-7.4.7: 7003 logs"
                                + " \"Can't handle RDB format version 12\".");
    }

    @Test
    void upgrade_from_redis_7_4_aborts_when_replica_cannot_sync() {
        assertThat(summarize(Map.of("from", "redis-7.4", "appendonly", "no")))
                .containsSequence(
                        "The upgrade to valkey-9.0.3 stops after 0 of 6 nodes, and 7003 goes back to redis-7.4.7: 7003 logs"
                                + " \"Can't handle RDB format version 12\".");
    }

    private static List<String> summarize(Map<String, String> settings) {
        return OutcomeReport.of(
                SeedRuns.of(
                        ScenarioCatalogue.scenario("rolling-upgrade", new TreeMap<>(settings)), 1));
    }
}
