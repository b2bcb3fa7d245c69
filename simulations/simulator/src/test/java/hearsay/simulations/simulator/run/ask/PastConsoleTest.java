package hearsay.simulations.simulator.run.ask;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PastConsoleTest {
    static final Scenario SCENARIO =
            QuickScenario.read(
                    """
                    about = test, lasts = 9s, world.redis-conf { requirepass = secret, masterauth = secret }
                    faults = [{ at = 1s, send = 7000, command = "SET b 1" }, { at = 2s, isolate = 7000 }]
                    """,
                    "test.conf",
                    new TreeMap<>());

    private static PastConsole.Result ask(long millis, int port, String line) {
        Duration moment = Duration.ofMillis(millis);
        return PastConsole.ask(SCENARIO, 1, moment, Optional.of("" + port), line);
    }

    private static String reply(long millis, int port, String line) {
        return ask(millis, port, line).route().steps().getLast().text();
    }

    @Test
    void reply_is_that_of_the_moment() {
        assertThat(reply(900, 7001, "GET b")).isEqualTo("(nil)");
        assertThat(reply(1100, 7001, "GET b")).isEqualTo("\"1\"");
        assertThat(reply(8900, 7001, "CLUSTER NODES")).contains("master,fail");
    }

    @Test
    void node_behind_a_partition_answers() {
        assertThat(reply(8000, 7000, "CLUSTER INFO")).contains("cluster_state:fail");
    }

    @Test
    void moment_after_the_healing_has_the_healed_world() {
        assertThat(reply(12_000, 7000, "ROLE")).contains("slave");
    }

    @Test
    void write_changes_no_later_reply_and_is_offered_as_a_fault() {
        assertThat(ask(1100, 7001, "SET b 2").fault())
                .hasValue("send = 7000, command = \"SET b 2\"");
        assertThat(ask(1200, 7001, "GET b").fault()).isEmpty();
        assertThat(ask(1200, 7001, "cluster nodes").fault()).isEmpty();
        assertThat(reply(1200, 7001, "GET b")).isEqualTo("\"1\"");
    }

    @Test
    void has_the_guards_of_the_live_console() {
        assertThat(reply(900, 7000, "CONFIG GET requirepass")).doesNotContain("secret");
        assertThat(reply(900, 7000, "BLPOP b 0")).startsWith("No reply came");
        assertThat(reply(900, 7000, "EVAL \"return string.rep('x', 70000)\" 0"))
                .contains("longer than 64 kB");
        assertThatThrownBy(() -> ask(900, 7000, "SUBSCRIBE a")).hasMessageContaining("stays open");
        assertThatThrownBy(() -> ask(900, 7777, "PING")).hasMessageContaining("no node '7777'");
        assertThatThrownBy(() -> ask(-1000, 7000, "PING"))
                .hasMessageContaining("not within the run");
        assertThatThrownBy(() -> ask(900_000, 7000, "PING"))
                .hasMessageContaining("not within the run");
    }
}
