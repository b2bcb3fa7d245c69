package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.faults.testbed.OperationState;
import hearsay.simulations.simulator.output.report.AnswerText;
import org.junit.jupiter.api.Test;

class RunAsWrittenTest {
    private static final String SLOW_KEY =
            """
            world { version = redis-7.2.11, node-timeout = 200s, capacity.durations.restore-asking = %s }
            faults = [{ at = 0s, send = 7000, command = "SET {b}big v" }, { at = 1s, reshard = 7001, slots = 3300 }]
            lasts = 90s
            """;

    @Test
    void node_gets_no_masterauth_if_another_has_one() {
        var result =
                ScenarioFixture.run(
                        """
                        world { redis-conf.requirepass = secret, masters = 1, sentinels.count = 1, nodes.7001.redis-conf.masterauth = secret }
                        steps = [{ send = 7000, command = "CONFIG GET masterauth", reply = "*secret*" }]
                        """);

        assertThat(ScenarioFixture.failedInvariants(result)).containsExactly("steps");
        assertThat(result.doubts()).noneMatch(doubt -> doubt.subject().equals("masterauth"));
    }

    @Test
    void plain_answer_names_the_address_that_pods_are_made_to_announce() {
        var result = ScenarioFixture.run("world.kubernetes.start-delay = 1s, lasts = 1s");

        assertThat(ScenarioFixture.screenOf(AnswerText.of(result, false), result))
                .contains("cluster-announce-ip");
    }

    @Test
    void reshard_waits_for_a_slow_key_as_long_as_redis_cli_does() {
        assertThat(statusOfReshard("50s")).isEqualTo(OperationState.Status.COMPLETED);
        assertThat(statusOfReshard("70s")).isEqualTo(OperationState.Status.STOPPED);
    }

    @Test
    void plain_answer_says_that_a_failed_reshard_was_run_again() {
        var result =
                ScenarioFixture.run(
                        """
                        world.node-timeout = 1s, lasts = 8s
                        faults = [{ at = 1s, crash = 7000 }, { at = 1100ms, reshard = 7001, slots = 3300 }]
                        """);

        assertThat(ScenarioFixture.screenOf(AnswerText.of(result, false), result))
                .containsIgnoringWhitespaces("ran a migration again after an error");
    }

    private static OperationState.Status statusOfReshard(String restoreTime) {
        return ScenarioFixture.run(SLOW_KEY.formatted(restoreTime))
                .operations()
                .getFirst()
                .state()
                .status();
    }
}
