package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.JsonResult;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.Eventually;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.json.JSONObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends SIGTERM to commands that run with `--json`. The JVM handles SIGINT in the same way.
class InterruptedJsonIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir private Path directory = Path.of("");

    @Test
    void an_interrupted_campaign_prints_its_completed_seeds() throws Exception {
        Files.writeString(
                directory.resolve("short.conf"),
                """
                about = "A short run without faults."
                lasts = 1s
                world { masters = 3, replicas = 0 }
                workloads = [{ kind = counters, rate = 10 }]
                """);
        try (var processes = new CliProcesses(directory)) {
            // A campaign prints nothing while it runs, so each attempt gets more CPU time.
            for (int seconds = 4; ; seconds *= 2) {
                Process sim =
                        processes.start(
                                "sim",
                                "sim",
                                "short.conf",
                                "--seeds=1..100000",
                                "--parallel=1",
                                "--json");
                var cpuTime = Duration.ofSeconds(seconds);
                Eventually.holdsWithin(
                        TIMEOUT.multipliedBy(3),
                        () ->
                                assertThat(sim.info().totalCpuDuration().orElseThrow())
                                        .isGreaterThan(cpuTime));

                sim.destroy();

                JSONObject json = awaitJson(sim, "sim");

                if (!processes.output("sim").contains("interrupted after")) continue;
                assertThat(json.query("/seeds/0/seed")).isEqualTo(1);
                assertThat(processes.output("sim"))
                        .contains(
                                "interrupted after "
                                        + json.getJSONArray("seeds").length()
                                        + " runs");
                return;
            }
        }
    }

    @Test
    void an_interrupted_reshard_prints_the_moved_slots() throws Exception {
        ExternalTools.require("redis-server");
        String dir = "--dir=" + directory.resolve("cluster");
        JSONObject up =
                JsonResult.run("up", "--on=redis-server", "--replicas=0", "--port=0", dir)
                        .assertSuccess();
        int source = (int) up.query("/nodes/0/port");
        int target = (int) up.query("/nodes/1/port");
        try (var processes = new CliProcesses(directory);
                var node = RespConnection.to("127.0.0.1", source, 10_000)) {
            // The pause blocks the MIGRATE of this key, in slot 0, until the signal has been sent.
            node.call("SET", "{06S}", "value");
            node.call("CLIENT", "PAUSE", "600000", "WRITE");
            Process reshard =
                    processes.start(
                            "reshard",
                            "cluster",
                            "reshard",
                            dir,
                            "--from=" + source,
                            "--to=" + target,
                            "--slots=5000",
                            "--yes",
                            "--json");
            Eventually.holdsWithin(
                    TIMEOUT,
                    () -> assertThat(node.call("INFO", "clients")).contains("blocked_clients:1"));

            reshard.destroy();
            node.call("CLIENT", "UNPAUSE");

            JSONObject json = awaitJson(reshard, "reshard");
            assertThat(json.getBoolean("complete")).isFalse();
            assertThat(json.getInt("plannedSlots")).isEqualTo(5000);
            assertThat(json.getInt("movedSlots")).isBetween(1, 4999);
        } finally {
            JsonResult.run("down", "--purge", dir).assertSuccess();
        }
    }

    private JSONObject awaitJson(Process process, String name)
            throws IOException, InterruptedException {
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        String output = Files.readString(directory.resolve(name + ".txt"));
        assertThat(output).hasLineCount(1);
        var json = new JSONObject(output);
        assertThat(json.getBoolean("interrupted")).isTrue();
        return json;
    }
}
