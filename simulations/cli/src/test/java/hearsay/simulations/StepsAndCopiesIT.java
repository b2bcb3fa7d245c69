package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.tiers.ComputeOnly;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks which events a step counts after a step that polls, and which nodes and ports the steps
/// mean in a copy of a deployment.
@ComputeOnly
class StepsAndCopiesIT {

    private static final String INFO =
            """
            # Server
            uptime_in_seconds:1000
            # Memory
            used_memory:4294967296
            # Replication
            role:master
            master_repl_offset:1024000
            """;

    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    64 | between two attempts | { expect = state-ok, node = 7001, within = 1s }
                    64 | between two attempts | { expect = elected, within = 1s }, { expect = state-ok, node = 7001 and 7002, within = 1s }
                    1 | between two attempts | { expect = auth-ack, within = 1s }
                    0 | All steps passed     | { never = auth-req, for = 1s }
                    64 | between two attempts | { never = elected, for = 1s }
                    1 | It occurred          | { expect = elected, within = 1s }, { never = state-ok, node = 7001, for = 1s }
                    1 | did not occur        | { expect = state-ok, node = 7001, within = 1s }, { expect = elected, within = 1s }
                    1 | did not occur        | { send = 7001, command = PING }, { expect = state-ok, node = 7001, within = 1s }
                    """)
    void event_between_two_polls_counts_if_it_follows_the_change(
            int exitCode, String text, String steps) throws IOException {
        assertSim(
                exitCode,
                text,
                "",
                "{ crash = 7000 }, { send = 7003, command = ROLE, reply = \"master*\", within = 10s }, "
                        + steps);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0 | 0 | start healthy in the copy | { crash = 7001 }, { expect = elected, node = 7004 }
                    3 | 0 | start healthy in the copy | { crash = 7003 }, { crash = 7002 }, { expect = elected, node = 7005 }
                    3 | 0 | Left out of the copy      | { crash = 7002 }, { expect = elected, node = 7005 }
                    3 | 1 | remove its flag           | { crash = 7000 }, { expect = elected, within = 5s }
                    3 | 0 | Left out of the copy      | { crash = master of slot 7003 }, { expect = elected }
                    """)
    void failed_node_is_copied_only_for_its_slots_or_its_port(
            int failed, int exitCode, String text, String steps) throws IOException {
        write("nodes.txt", nodes(6379, 0, failed));

        assertSim(exitCode, text, "like = nodes.txt", steps);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    7001 | 1 | 64 | any of 10.0.0.3:7003, 10.0.0.4:7004 | { crash = 7000 }, { expect = votes, with { candidate = 7003 } }
                    7001 | 1 | 64 | any of 10.0.0.1:7001, 10.0.0.2:7002 | { crash = 7001 }, { expect = elected }
                    7000 | 0 | 64 | may be any of         | { crash = 7000 }, { expect = elected, node = 7003 }
                    7001 | 1 | 0  | 7000 is 10.0.0.1:7001 | { send = 7000, command = "GET a", reply = "MOVED*:7002" }
                    7001 | 1 | 0  | All steps passed      | { crash = 7003 }, { expect = elected, node = 7006 }
                    7001 | 1 | 0  | All steps passed      | { crash = "10.0.0.1:7001" }, { expect = elected, node = 7004 }
                    """)
    void port_that_may_be_the_copys_or_the_users_is_refused(
            int firstPort, int stride, int exitCode, String text, String steps) throws IOException {
        write("nodes.txt", nodes(firstPort, stride, -1));

        assertSim(exitCode, text, "like = nodes.txt", steps);
    }

    @Test
    void info_after_the_nodes_replaces_the_data_of_a_study_but_not_the_users() throws IOException {
        var settings = new TreeMap<>(Map.of("like", write("nodes.txt", nodes(6379, 0, -1) + INFO)));
        String own = write("choose-upgrade.conf", "about = mine, world.data = 1mb");

        assertThat(sizeOf(ScenarioCatalogue.find("choose-upgrade", settings)))
                .isCloseTo(4L << 30, withinPercentage(1));
        assertThat(sizeOf(ScenarioCatalogue.find(own, settings))).isEqualTo(1 << 20);
        settings.put("maxmemory", "8gb");
        assertThat(sizeOf(ScenarioCatalogue.find(own, settings))).isEqualTo(1 << 20);
    }

    private static long sizeOf(Scenario scenario) {
        return scenario.world().platform().data().orElseThrow().size();
    }

    private void assertSim(int exitCode, String text, String world, String steps)
            throws IOException {
        String file =
                write(
                        "test.conf",
                        "about = test, world { node-timeout = 1s, %s }, steps = [%s]"
                                .formatted(world, steps));

        var result = CliResult.run("sim", file, "--all");

        assertThat(result.exitCode()).as(result.output()).isEqualTo(exitCode);
        assertThat(result.output()).contains(text);
    }

    /// Returns CLUSTER NODES of three masters and then their replicas.
    ///
    /// @param stride the difference between the ports of two neighbours
    /// @param failed the index of the failed node, or -1
    private static String nodes(int firstPort, int stride, int failed) {
        List<String> slots = List.of("0-5460", "5461-10922", "10923-16383", "", "", "");
        var text = new StringBuilder();
        for (int i = 0; i < slots.size(); i++)
            text.append(
                    "%s 10.0.0.%s:%s@1%3$s %s%s %s 0 0 %s connected %s\n"
                            .formatted(
                                    idOf(i),
                                    i + 1,
                                    firstPort + i * stride,
                                    i < 3 ? "master" : "slave",
                                    i == failed ? ",fail" : "",
                                    i < 3 ? "-" : idOf(i - 3),
                                    i % 3 + 1,
                                    slots.get(i)));
        return text.toString();
    }

    private static String idOf(int index) {
        return Integer.toString(index + 1).repeat(40);
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }
}
