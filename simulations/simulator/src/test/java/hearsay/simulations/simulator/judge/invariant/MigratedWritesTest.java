package hearsay.simulations.simulator.judge.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Acknowledged writes whose keys have migrated")
class MigratedWritesTest {

    /// The only key of each workload moves from 7000 to 7001, which later restarts empty.
    private static RunResult run(String kind, String until, String moreFaults) {
        String text =
                """
                about = "The target of a migration restarts empty."
                world { masters = 2, replicas = 0, nodes { 7000 { slots = 1-16383 }, 7001 { slots = 0 } } }
                workloads = [{ kind = %1$s, keys = 1, clients = 1, rate = 20, reads = 0, until = %2$s }]
                faults = [
                  { at = 500ms, reshard = 7001, slots = %3$s }
                  { at = 3s, crash = 7001, for = 100ms }
                  %4$s
                ]
                lasts = 4s, world.redis-conf.enable-debug-command = yes
                """;
        int slot = HashSlot.of(kind.substring(0, kind.length() - 1) + ":0");
        return SeedRuns.of(
                QuickScenario.read(
                        text.formatted(kind, until, slot, moreFaults), "m.conf", new TreeMap<>()),
                1);
    }

    private static InvariantResult verdict(RunResult result) {
        return result.verdicts().stream()
                .filter(verdict -> verdict.invariant().equals(AcknowledgedWrites.INVARIANT))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"counters", "registers", "lists", "sets"})
    void crash_of_the_migration_target_explains_their_loss(String kind) {
        var result = run(kind, "2s", "");

        assertThat(verdict(result)).isInstanceOf(InvariantResult.Satisfied.class);
        assertThat(MetricId.lostBy("crash").require(result.metrics()))
                .isPositive()
                .isEqualTo(MetricId.ACKNOWLEDGED_WRITES.require(result.metrics()));
    }

    @Test
    void crash_of_a_demoted_migration_target_explains_nothing() {
        String text =
                """
                about = "The target of a migration is demoted, and its new master drops the key."
                world { masters = 2, replicas = 1, nodes { 7000 { slots = 1-16383 }, 7001 { slots = 0 } } }
                workloads = [{ kind = sets, keys = 1, clients = 1, rate = 20, reads = 0, from = 2s, until = 2500ms }]
                faults = [
                  { at = 100ms, send = 7000, command = "SET {set:0}migrated 1" }
                  { at = 500ms, reshard = 7001, slots = %s }
                  { at = 1s, send = best replica of slot 0, command = SAVE }
                  { at = 1500ms, failover = best replica of slot 0, kind = normal }
                  { at = 3s, crash = 7001, for = 100ms }
                  { at = 3500ms, send = master of slot 0, command = "DEBUG RELOAD NOSAVE" }
                ]
                lasts = 4s, world.redis-conf.enable-debug-command = yes
                """
                        .formatted(HashSlot.of("set:0"));

        var result = SeedRuns.of(QuickScenario.read(text, "m.conf", new TreeMap<>()), 1);

        assertThat(verdict(result)).isInstanceOf(InvariantResult.Violated.class);
    }

    @ParameterizedTest
    @CsvSource({"counters, 600ms", "counters, 2900ms", "registers, 600ms", "lists, 2s", "sets, 2s"})
    void later_crash_does_not_explain_writes_that_were_already_gone(String kind, String until) {
        var result =
                run(
                        kind,
                        until,
                        "{ at = 0s, send = 7001, command = SAVE }, { at = 700ms, send = 7001, command = DEBUG RELOAD NOSAVE }");

        assertThat(verdict(result)).isInstanceOf(InvariantResult.Violated.class);
    }
}
