package hearsay.simulations.simulator.load.pattern;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.client.demonstration.Settings;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.QuickScenario;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A conversation in a scenario")
class ScriptedSessionTest {

    private static final String SCENARIO =
            """
            about = "Two connections to one master."
            world { masters = 2, replicas = 0, sentinels { count = 1 } }
            lasts = 3s
            workloads = [{ kind = conversation, clients = 1, with { commands = \"""
              1> SET stock 5
              1> MULTI
              1> DECR stock
              before: 1b> GET stock
              1> EXEC
              wait 200ms
              after: 1b> GET stock
              2> GET stock
              3> GET stock
              1> INFO server | redis_mode
            \""" } }]
            """;

    @Test
    void uses_separate_connections_and_records_named_replies() {
        var run = SeedRuns.of(QuickScenario.read(SCENARIO, "talk.conf", new TreeMap<>()), 1);
        var lines =
                run.history().workerRecords().entries().stream()
                        .map(SessionLine::of)
                        .flatMap(Optional::stream)
                        .toList();
        assertThat(lines)
                .containsExactly(
                        new SessionLine("", "1> SET stock 5", "OK"),
                        new SessionLine("", "1> MULTI", "OK"),
                        new SessionLine("", "1> DECR stock", "QUEUED"),
                        new SessionLine("before", "1b> GET stock", "\"5\""),
                        new SessionLine("", "1> EXEC", "1) (integer) 4"),
                        new SessionLine("", "(200 ms later)", ""),
                        new SessionLine("after", "1b> GET stock", "\"4\""),
                        new SessionLine("", "2> GET stock", "(nil)"),
                        new SessionLine("", "3> GET stock", "(error) there is no master 3"),
                        new SessionLine(
                                "", "1> INFO server | redis_mode", "redis_mode:standalone"));
    }

    @Test
    void rejects_invalid_lines_before_running() {
        assertRejects(
                "GET stock",
                "commands: 'GET stock' is not a valid line; expected one such as '> SET stock 5'");
        assertRejects("> GET \"stock", "commands: unbalanced quotes in '> GET \"stock'");
        assertRejects("", "commands: expected lines such as '> SET stock 5'");
    }

    private static void assertRejects(String line, String expectedMessage) {
        var settings = new Settings(Map.of("commands", line));
        assertThatThrownBy(() -> new ScriptedSession(settings))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(expectedMessage);
    }
}
