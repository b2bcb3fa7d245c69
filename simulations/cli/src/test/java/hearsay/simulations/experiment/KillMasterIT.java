package hearsay.simulations.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.check.Operation;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.launch.CommandLines;
import hearsay.simulations.launch.PortInspector;
import hearsay.simulations.realtime.PortRangeAllocator;
import hearsay.simulations.realtime.RealRunOutcome;
import hearsay.simulations.realtime.Recovery;
import hearsay.simulations.realtime.ScenarioLauncher;
import hearsay.simulations.realtime.WorldKind;
import hearsay.simulations.run.ScenarioExperiment;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `kill-master`, `sentinel-failover` and `lost-writes` once on real processes.
class KillMasterIT {

    private static final int PORT = FreePorts.reserveRangeWithBuses(6);

    @TempDir private Path directory = Path.of("");

    @Test
    @Soak
    void replica_takes_over_and_killed_master_resyncs() throws Exception {
        Path file = directory.resolve("runs.json");
        String output =
                run(
                        "dev",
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
                        "--out-file",
                        file.toString());
        assertThat(output)
                .contains(
                        PORT + "     crash ",
                        "crash to first accepted write  ",
                        "restart to in sync  ")
                .endsWith("exit 0");
        assertThat(Files.readString(file))
                .contains(
                        "\"victimPort\": " + PORT,
                        "\"promotedPort\": " + (PORT + 3),
                        "\"MOVED\": ");
        for (int port = PORT; port < PORT + 6; port++)
            assertThat(PortInspector.isFree("127.0.0.1", port)).isTrue();
    }

    /// A busy machine stretches every duration, so `CutReplicationIT` checks those in virtual time.
    @Test
    @Soak
    void writes_are_lost_while_replication_is_cut() throws Exception {
        ExternalTools.require("redis-server");
        var command = new KillMasterCommand();
        CommandLines.of(command).parseArgs("--cut-replication=1000", "--rate=100");
        var launcher =
                new ScenarioLauncher(WorldKind.REDIS_SERVER, false, false, 60, Optional.empty());
        var ports = new PortRangeAllocator(FreePorts.reserveRangeWithBuses(6));

        List<RealRunOutcome> runs =
                new ScenarioExperiment(
                                command::scenario,
                                launcher,
                                ports,
                                new PrintWriter(new StringWriter()))
                        .untilFailover()
                        .runQuietly(1, 1, 1, (number, outcome) -> {});

        RealRunOutcome run = runs.getFirst();
        Recovery recovery = run.recovery().orElseThrow();
        long pauseNanos = nanosOf(WorldEvent.PAUSE, run);
        long cutNanos = nanosOf(WorldEvent.FAULT, run);
        long crashNanos = recovery.crashNanos();
        long resumeNanos = nanosOf(WorldEvent.RESUME, run);
        assertThat(List.of(pauseNanos, cutNanos, crashNanos, resumeNanos)).isSorted();
        Recovery.Shard shard = recovery.crashedShard();
        List<Operation> lost = shard.lostWrites();
        assertThat(shard.writes())
                .filteredOn(write ->
                        write.isOk()
                                && write.invokedNanos() > cutNanos
                                && write.completedNanos() < crashNanos)
                .as("writes that were acknowledged during the cut")
                .isNotEmpty()
                .isSubsetOf(lost);
        long oldestNanos = lost.stream().mapToLong(Operation::completedNanos).min().orElseThrow();
        assertThat(shard.writes())
                .filteredOn(write ->
                        write.isOk()
                                && write.completedNanos() < crashNanos
                                && !lost.contains(write))
                .as("surviving writes of the old master, which must precede all lost ones")
                .isNotEmpty()
                .allMatch(write -> write.invokedNanos() < oldestNanos);
        assertThat(lost).allMatch(write -> write.invokedNanos() < resumeNanos);

        String json =
                new ObjectMapper()
                        .writeValueAsString(command.toJson(Map.of(WorldKind.REDIS_SERVER, runs)));
        assertThat(numericField(json, "cutBeforeKillSeconds"))
                .isEqualTo((crashNanos - cutNanos) / 1e9);
        assertThat(numericField(json, "lostOfVictims")).isEqualTo(lost.size());
        assertThat(numericField(json, "oldestLostMillisBeforeKill"))
                .isEqualTo((crashNanos - oldestNanos) / 1e6);
        assertThat(numericField(json, "lostOfOthers")).isZero();
        assertThat(numericField(json, "othersErrors")).isPositive();
    }

    @Test
    @Soak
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
                                "dev",
                                command,
                                "--on=redis-server",
                                "--runs=1",
                                "--out-file=" + file));
        arguments.addAll(List.of(options));
        assertThat(run(arguments.toArray(String[]::new))).endsWith("exit 0");
        return Files.readString(file);
    }

    private static long nanosOf(String event, RealRunOutcome run) {
        return run.result().eventLog().entries().stream()
                .filter(entry -> entry.is(event))
                .findFirst()
                .orElseThrow()
                .nanos();
    }

    /// Returns the first value of a field, or the minimum if the field holds statistics.
    private static double numericField(String json, String field) {
        Matcher value =
                Pattern.compile("\"" + field + "\": ?(?:\\{\\s*\"min\": ?)?([-0-9.]+)")
                        .matcher(json);
        assertThat(value.find()).as("%s in %s", field, json).isTrue();
        return Double.parseDouble(value.group(1));
    }

    @Test
    void rejects_invalid_options_before_starting_nodes() {
        assertThat(run("dev", "kill-master", "--masters", "2"))
                .isEqualTo(
                        "--masters must be at least 3, so that a majority is left to vote.\nexit 1");
        assertThat(run("dev", "kill-master", "--cut-replication", "2000"))
                .contains("--cut-replication must be from 0 to less than --node-timeout")
                .endsWith("exit 1");
        assertThat(run("dev", "kill-master", "--runs", "0"))
                .contains("'--runs': must be at least 1, but was 0")
                .endsWith("exit 2");
        assertThat(run("run")).contains("Missing the scenario").endsWith("exit 64");
    }

    private static String run(String... arguments) {
        var output = new StringWriter();
        var commandLine = Launcher.commandLine();
        commandLine.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        int exitCode = commandLine.execute(arguments);
        return output + "exit " + exitCode;
    }
}
