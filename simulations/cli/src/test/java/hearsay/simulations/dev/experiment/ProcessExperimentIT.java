package hearsay.simulations.dev.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.command.PortInspector;
import hearsay.tiers.ExternalTools;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs a short scenario on real JVMs with `hearsay run`: one master is killed and restarted, and
/// another is paused briefly.
class ProcessExperimentIT {

    private static final int PORT = FreePorts.reserveRangeWithBuses(6);

    private static final String SCENARIO =
            """
            about = "A master is killed and comes back; another one stops for a moment."
            lasts = 15s
            settles = 60s
            world { node-timeout = 2s }
            workloads = [
              { kind = counters, rate = 100 }
              { kind = sets, rate = 50, clients = 3 }
            ]
            faults = [
              { at = 2s, crash = master of slot 0, for = 8s }
              { at = 13s, pause = master of slot 16383, for = 500ms }
            ]
            """;

    @TempDir private Path directory = Path.of("");

    @Test
    void invariants_hold_and_event_log_records_election() throws Exception {
        Path file = Files.writeString(directory.resolve("short.conf"), SCENARIO);
        Path outputDir = directory.resolve("out");
        String output =
                run(
                        "run",
                        file.toString(),
                        "--on",
                        "jvms",
                        "--port",
                        Integer.toString(PORT),
                        "--timeout",
                        "180",
                        "--all",
                        "--out",
                        outputDir.toString());

        assertThat(output)
                .contains("short: A master is killed", "run 1 of 1, seed 1: 15s")
                .contains(PORT + "     crash            is killed (SIGKILL")
                .contains((PORT + 2) + "     pause            is paused (SIGSTOP)")
                .containsPattern("[0-9]+ invariants held; [0-9]+ were not exercised")
                .contains(
                        "failover",
                        "acknowledged writes",
                        "crash to first accepted write",
                        "restart to in sync")
                .endsWith("exit 0");
        assertThat(
                        Files.readString(outputDir.resolve("events.txt"))
                                .lines()
                                .map(l -> l.substring(11)))
                .anyMatch(line ->
                        line.startsWith(
                                (PORT + 3) + "     asks-for-votes   asks for votes in epoch"))
                .anyMatch(line ->
                        line.startsWith(
                                (PORT + 1) + "     votes            votes for " + (PORT + 3)))
                .anyMatch(line -> line.startsWith((PORT + 3) + "     elected"))
                .anyMatch(line ->
                        line.startsWith(PORT + "     follows          follows " + (PORT + 3)));
        assertThat(Files.readString(outputDir.resolve("shiviz.log")))
                .contains("to " + (PORT + 3) + ": FAILOVER_AUTH_ACK");
        assertThat(Files.readString(outputDir.resolve("trace.json")))
                .contains("\"down\"", "\"paused\"");
        for (int port = PORT; port < PORT + 6; port++)
            assertThat(PortInspector.isFree("127.0.0.1", port)).isTrue();
    }

    @Test
    void a_metric_that_both_the_clients_and_the_probe_measure_is_counted_once() throws Exception {
        ExternalTools.require("redis-server");
        Path file =
                Files.writeString(
                        directory.resolve("crash.conf"),
                        """
                        about = "A master is killed."
                        lasts = 5s
                        world { node-timeout = 1s }
                        workloads = [{ kind = counters, rate = 100 }]
                        faults = [{ at = 1s, crash = master of slot 0 }]
                        """);

        String output =
                run(
                        "run",
                        file.toString(),
                        "--on=redis-server",
                        "--port=" + FreePorts.reserveRangeWithBuses(6),
                        "--all");

        assertThat(output)
                .contains("errors of other shards")
                .containsPattern("outage of other shards .* any +all");
    }

    @Test
    void rejects_unsupported_scenarios_and_options_before_launch() {
        assertThat(run("run", "partition-minority", "--on", "jvms"))
                .contains(
                        "isolate does not work with JVMs (--on jvms), because it needs clients on machines of their own",
                        "hearsay sim partition-minority")
                .endsWith("exit 64");
        assertThat(run("run", "random-faults", "--on", "jvms")).endsWith("exit 64");
        assertThat(run("run", "pause-mastr"))
                .contains("pause-mastr", "pause-master")
                .endsWith("exit 64");
        assertThat(run("run", "pause-master", "--set", "paus=1s")).endsWith("exit 2");
        assertThat(run("run", "pause-master", "--on", "moon"))
                .contains(
                        "--on must be virtual, jvms, redis-server, mixed, network or network-jvms, but was 'moon'.")
                .endsWith("exit 2");
        assertThat(run("run", "pause-master", "--on", "virtual,moon"))
                .contains(
                        "--on must be virtual, jvms, redis-server, mixed, network or network-jvms, but was 'moon'.")
                .endsWith("exit 2");
        assertThat(run("run", "pause-master", "--on", "virtual", "--seeds", "5", "--runs", "2"))
                .contains("--runs does not apply to --seeds")
                .endsWith("exit 2");
        assertThat(run("run", "sentinel-failover.conf", "--on", "virtual,mixed"))
                .contains("it needs Sentinels")
                .endsWith("exit 64");
        assertThat(run("run", "pause-master", "--runs", "0"))
                .contains("'--runs': must be at least 1, but was 0")
                .endsWith("exit 2");
        assertThat(run("run")).contains("Missing the scenario").endsWith("exit 2");
    }

    private static String run(String... arguments) {
        var output = new StringWriter();
        var line = Launcher.commandLine();
        line.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        int exitCode = line.execute(arguments);
        return output + "exit " + exitCode;
    }
}
