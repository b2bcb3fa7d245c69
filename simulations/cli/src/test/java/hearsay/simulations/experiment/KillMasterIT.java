package hearsay.simulations.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.launch.PortInspector;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `kill-master`, `sentinel-failover` and `lost-writes` once on real processes.
@Soak
class KillMasterIT {

    private static final int PORT = FreePorts.reserveRangeWithBuses(6);

    @TempDir private Path directory = Path.of("");
    private String lastOutput = "";

    @Test
    void replica_takes_over_and_killed_master_resyncs() throws Exception {
        Path file = directory.resolve("runs.json");
        String output =
                run(
                        "experiment",
                        "kill-master",
                        "--tls",
                        "--runs",
                        "1",
                        "--rate",
                        "150",
                        "--timeout",
                        "240",
                        "--port",
                        Integer.toString(PORT),
                        "--out",
                        file.toString());
        assertThat(output)
                .contains(
                        PORT + "     crash ",
                        "crash to first accepted write (ms)",
                        "restart to in sync (ms)")
                .endsWith("exit 0");
        assertThat(Files.readString(file))
                .contains(
                        "\"victimPort\": " + PORT,
                        "\"promotedPort\": " + (PORT + 3),
                        "\"MOVED\": ");
        for (int port = PORT; port < PORT + 6; port++)
            assertThat(PortInspector.isFree("127.0.0.1", port)).isTrue();
    }

    @Test
    void writes_are_lost_while_replication_is_cut() throws Exception {
        String json =
                runOnRedis(
                        "kill-master",
                        "--cut-replication=1000",
                        "--rate=100",
                        "--port=" + FreePorts.reserveRangeWithBuses(6));
        assertThat(numericField(json, "cutBeforeKillSeconds")).isBetween(0.99, 1.5);
        // The links close at some time after the pause, which a busy machine delays.
        double pausedSeconds = eventSeconds("crash") - eventSeconds("pause");
        assertThat(numericField(json, "lostOfVictims")).isBetween(50.0, 100 * pausedSeconds + 50);
        assertThat(numericField(json, "oldestLostMillisBeforeKill"))
                .isBetween(800.0, 1000 * pausedSeconds + 100);
        assertThat(numericField(json, "lostOfOthers")).isZero();
        assertThat(numericField(json, "othersErrors")).isPositive();
    }

    @Test
    void sentinels_report_the_new_master_after_down_after() throws Exception {
        ExternalTools.require("redis-sentinel");
        String json =
                runOnRedis(
                        "sentinel-failover",
                        "--rate=100",
                        "--port=" + FreePorts.reserveRangeWithBuses(3));
        assertThat(numericField(json, "killToFirstWriteSeconds")).isGreaterThan(1);
        assertThat(numericField(json, "killToFirstChangedAnswerSeconds"))
                .isBetween(
                        numericField(json, "killToFirstWriteSeconds"),
                        numericField(json, "killToLastChangedAnswerSeconds"));
        assertThat(numericField(json, "acknowledged")).isGreaterThan(100);
        assertThat(json)
                .contains("\"redis-server\": {", "\"READONLY\": ", "restartToInSyncSeconds");
    }

    @Test
    void process_kill_loses_no_aof_writes() throws Exception {
        String json = runOnRedis("lost-writes", "--appendfsync=always", "--rate=500");
        assertThat(numericField(json, "acknowledged")).isPositive();
        assertThat(numericField(json, "lost")).isZero();
        assertThat(numericField(json, "backSeconds")).isPositive();
    }

    /// Runs an experiment once on redis-server, and returns its JSON.
    private String runOnRedis(String command, String... options) throws IOException {
        ExternalTools.require("redis-server");
        Path file = directory.resolve(command + ".json");
        var arguments =
                new ArrayList<>(
                        List.of(
                                "experiment",
                                command,
                                "--on=redis-server",
                                "--runs=1",
                                "--out=" + file));
        arguments.addAll(List.of(options));
        lastOutput = run(arguments.toArray(String[]::new));
        assertThat(lastOutput).endsWith("exit 0");
        return Files.readString(file);
    }

    /// Returns the time of an event in the printed timeline.
    private double eventSeconds(String event) {
        Matcher line = Pattern.compile("([0-9.]+) +[0-9]+ +" + event + " ").matcher(lastOutput);
        assertThat(line.find()).as("%s in %s", event, lastOutput).isTrue();
        return Double.parseDouble(line.group(1));
    }

    /// Returns the first value of a field, or the minimum if the field holds statistics.
    private static double numericField(String json, String field) {
        Matcher value =
                Pattern.compile("\"" + field + "\": (?:\\{\\s*\"min\": )?([-0-9.]+)").matcher(json);
        assertThat(value.find()).as("%s in %s", field, json).isTrue();
        return Double.parseDouble(value.group(1));
    }

    @Test
    void rejects_invalid_options_before_starting_nodes() {
        assertThat(run("experiment", "kill-master", "--masters", "2"))
                .isEqualTo(
                        "--masters must be at least 3, so that a majority is left to vote.\nexit 1");
        assertThat(run("experiment", "kill-master", "--cut-replication", "2000"))
                .contains("--cut-replication must be from 0 to less than --node-timeout")
                .endsWith("exit 1");
        assertThat(run("experiment", "kill-master", "--runs", "0"))
                .contains("'--runs': must be at least 1, but was 0")
                .endsWith("exit 2");
        assertThat(run("experiment")).contains("Missing the scenario").endsWith("exit 64");
    }

    private static String run(String... arguments) {
        var output = new StringWriter();
        var commandLine = Launcher.commandLine();
        commandLine.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        int exitCode = commandLine.execute(arguments);
        return output + "exit " + exitCode;
    }
}
