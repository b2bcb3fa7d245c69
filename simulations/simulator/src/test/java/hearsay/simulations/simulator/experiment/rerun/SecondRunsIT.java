package hearsay.simulations.simulator.experiment.rerun;

import static hearsay.simulations.simulator.experiment.rerun.AdviceFixture.advice;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

@ComputeOnly
class SecondRunsIT {
    /// A master keeps one of its two replicas, so that requiring one changes nothing.
    private static final String CUT_OFF_PAIR =
            """
            world { masters = 1, replicas = 2, sentinels { count = 3, down-after = 1s, failover-timeout = 5s } }
            world.redis-conf.repl-diskless-sync-delay = 0
            workloads = [{ kind = counters, clients = 2, rate = 20, arrivals = independent, timeout = 1s }]
            faults = [{ at = 1s, partition = "7000, 7001", clients = with-targets, for = 8s }]
            lasts = 35s
            """;

    private static final String CACHE =
            "lasts = 1s, world { standalone = yes, replicas = 0, memory = 12gb, data { %s } }";

    private static Scenario parse(String text, Map<String, String> settings) {
        return QuickScenario.read("about = test\n" + text, "test.conf", new TreeMap<>(settings));
    }

    private static RunResult run(String text) {
        return SeedRuns.of(parse(text, Map.of()), 1);
    }

    @Test
    void only_the_setting_that_reduces_the_loss_is_advised() {
        assertThat(advice(run(CUT_OFF_PAIR)))
                .containsPattern(
                        "What helps: .*write=2 cuts the lost writes from \\d{3} to \\d\\d?\\.")
                .contains("The price is in the outage")
                .doesNotContain("write=1");
    }

    @Test
    void answer_names_what_did_not_fit_into_the_budget() {
        var first = VariantResults.of(List.of(run(CUT_OFF_PAIR)));

        assertThat(advice(first, OptionalInt.of(1)))
                .containsPattern("Not tried within the budget .*write=2")
                .doesNotContain("What helps");
        assertThat(advice(first, OptionalInt.of(0))).isEmpty();
    }

    @Test
    void unstated_fragmentation_is_tried_where_the_limit_turns() {
        assertThat(advice(run(CACHE.formatted("size = 10gb"))))
                .contains("fragmentation=1.21", "ran out of memory");
        assertThat(advice(run(CACHE.formatted("size = 10gb, fragmentation = 1")))).isEmpty();
        assertThat(advice(run(CACHE.formatted("size = 3gb")))).isEmpty();
    }

    @Test
    void unstated_disk_does_not_hide_split_votes() {
        Scenario zone =
                parse(
                        """
                        world { masters = 12, zones = 3, node-timeout = 1s, age = young }
                        world.redis-conf.repl-diskless-sync-delay = 0
                        lasts = 9s, faults = [{ at = 1s, crash = zone 1 }]
                        """,
                        Map.of());
        var first =
                VariantResults.of(
                        LongStream.rangeClosed(1, 8)
                                .mapToObj(seed -> SeedRuns.of(zone, seed))
                                .toList());

        assertThat(advice(first, OptionalInt.of(8)))
                .containsPattern(
                        "fsync of 2 to 8 ms .* needs a second election after a split vote in \\d of 8 runs");
    }

    @Test
    void advice_keeps_a_master_that_only_stalls() {
        String stall =
                """
                world { masters = 1, replicas = 1, sentinels { count = 3, down-after = 2s } }
                world.redis-conf.enable-debug-command = yes, lasts = 8s
                workloads = [{ kind = counters, clients = 2, rate = 2, reads = 0 }]
                faults = [{ at = 1s, send = master, command = "DEBUG SLEEP 5" }]
                """;

        assertThat(advice(run(stall)))
                .contains("down-after=16s avoids the harm \"a master that had only stalled")
                .doesNotContain("down-after=1s");
    }

    @Test
    void setting_of_the_workloads_changes_each() {
        Map<String, String> setting = Map.of("workloads.retry.attempts", "2");

        assertThat(parse("workloads = [{ kind = sets }, { kind = counters }]", setting).workloads())
                .hasSize(2)
                .allMatch(workload -> workload.retry().orElseThrow().attempts() == 2);
        assertThatThrownBy(() -> parse("", setting)).isInstanceOf(InvalidScenarioException.class);
    }
}
