package hearsay.simulations.simulator.run;

import static hearsay.simulations.simulator.run.ScenarioFixture.parse;
import static hearsay.simulations.simulator.run.ScenarioFixture.saveAndLoad;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplacementTest {

    @ParameterizedTest
    @ValueSource(strings = {"kill", "term"})
    void peers_follow_a_node_to_its_new_address(String signal) {
        assertPasses(
                """
                steps = [
                  { restart = 7000, address = new, signal = %s }
                  { send = 7001, command = "GET b", reply = "MOVED 3300 10.128.0.1:7000", within = 5s }
                  { send = 7003, command = ROLE, reply = "slave 10.128.0.1 7000 connected*", within = 20s }
                ]
                """
                        .formatted(signal));
    }

    @Test
    void sentinel_comes_back_at_a_new_address_as_another_version() {
        assertPasses(
                """
                world { masters = 1, sentinels.count = 3 }
                steps = [
                  { restart = 26379, address = new, version = valkey-9.1.0 }
                  { send = 26380, command = "SENTINEL SENTINELS mymaster", reply = "*10.128.0.1*", within = 9s }
                  { send = 26379, command = "INFO server", reply = "*valkey_version:9.1.0*" }
                ]
                """);
    }

    @Test
    void one_node_has_its_own_version_until_it_comes_back_as_another() {
        assertPasses(
                """
                world.nodes { 7003 { version = valkey-8.0.1 } }
                steps = [
                  { send = 7003, command = "INFO server", reply = "*valkey_version:8.0.1*" }
                  { restart = 7003, version = valkey-9.1.0 }
                  { send = 7003, command = "INFO server", reply = "*valkey_version:9.1.0*", within = 1s }
                  { send = 7000, command = "INFO server", reply = "*redis_version:7.2.11*" }
                ]
                """);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    nat = yes         | address = new                    | addresses are fixed
                    managed {}        | address = new                    | addresses are fixed
                    heartbeats = fast | address = new                    | addresses are fixed
                    kubernetes {}     | address = new                    | expected delete-pod
                    masters = 3       | address = new, disk = initial    | expected two restarts
                    masters = 3       | version = valkey-9.1, server = x | remove one of them
                    masters = 3       | server = "missing/server"        | is not an executable file
                    """)
    void restart_that_cannot_work_is_refused(String world, String options, String reason) {
        assertThatThrownBy(() ->
                        parse(
                                "world { %s }, steps = [{ restart = 7000, %s }]"
                                        .formatted(world, options)))
                .hasMessageContaining(reason);
    }

    @Test
    void steps_see_a_pod_being_replaced() {
        assertPasses(
                """
                world.kubernetes {}
                steps = [
                  { delete-pod = 7003 }
                  { expect = pod-deleted, node = 7003 }
                  { expect = pod-created, node = 7003, with { address = "10.128.0.1" } }
                  { expect = pod-ready, node = 7003 }
                  { never = container-restarted, for = 1s }
                ]
                """);
        assertThat(
                        ScenarioFixture.failedInvariants(
                                ScenarioFixture.run(
                                        "world.kubernetes {}, steps = [{ crash = 7003 }, { never = container-restarted, node = 7003, for = 15s }]")))
                .containsExactly("steps");
        assertThatThrownBy(() -> parse("steps = [{ never = pod-ready, for = 1s }]"))
                .hasMessageContaining("cannot observe");
    }

    @Test
    void log_has_the_lines_that_are_also_events() {
        assertPasses(
                "steps = [{ restart = 7000 }, { expect = log, with.text = \"Cluster state changed: ok\" }]");
        assertPasses(
                "world { masters = 1, sentinels.count = 3 }, steps = [{ crash = 7000 }, { expect = log, with.text = \"+sdown master*\" }]");
    }

    private static void assertPasses(String text) {
        RunResult run = SeedRuns.of(saveAndLoad(parse(text)), 1);
        assertThat(Verdict.of(run).exitCode()).as(() -> ScenarioFixture.answer(run)).isZero();
    }
}
