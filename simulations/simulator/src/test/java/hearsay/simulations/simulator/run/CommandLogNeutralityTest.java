package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLogNeutralityTest {

    @ParameterizedTest
    @ValueSource(strings = {"silence = all, for = 500ms", "failover = master of slot 0"})
    void the_log_does_not_change_what_a_fault_does_to_a_blocked_client(String fault) {
        String text =
                """
                world { managed.down-after = 2s, redis-conf.repl-diskless-sync-delay = 0 }
                workloads = [{ kind = streams, rate = 20, clients = 3, keys = 6 }]
                faults = [{ at = 1s, %s }]
                lasts = 2s, settles = 2s
                """
                        .formatted(fault);

        assertThat(ScenarioFixture.run(text + "command-log = on").hashText())
                .isEqualTo(ScenarioFixture.run(text).hashText());
    }
}
