package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hearsay.simulations.JsonResult;
import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.Eventually;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Drives launched clusters as a script does: with `--json`, `--port 0` and `wait`.
class ScriptingIT {

    @TempDir private Path directory = Path.of("");

    @AfterEach
    void stopNodes() {
        run("down --purge");
    }

    @Test
    void wait_failover_reports_each_failover_once_even_if_it_has_completed() {
        JSONObject up = run("up --port 0 --cluster-node-timeout 1000").assertSuccess();
        int master = (int) up.query("/nodes/0/port");
        int replica = (int) up.query("/nodes/3/port");
        assertThat(master + 5 + 10_000).as("the last bus port").isLessThan(32_768);
        assertThat(up.query("/nodes/3/masterPort")).isEqualTo(master);
        run("wait replicated").assertSuccess();
        assertThat(run("wait failover --timeout 0").json().query("/error/message"))
                .asString()
                .contains("no replica has been promoted");

        assertThat(run("kill master of slot 0").assertSuccess().query("/ports/0"))
                .isEqualTo(master);
        assertThat(run("wait healthy").assertSuccess().query("/nodes/3/role")).isEqualTo("master");

        assertThat(run("wait failover").assertSuccess().query("/promoted/0")).isEqualTo(replica);
        assertThat(run("wait failover --timeout 0").exitCode()).isEqualTo(1);
        assertThat(run("status").json().query("/healthy")).isEqualTo(false);

        run("pause " + (replica + 1)).assertSuccess();
        assertThat(run("wait replicated --timeout 0").errors())
                .contains(replica + 1 + " is paused");
    }

    @Test
    void a_dropped_reply_shows_in_the_log_and_an_unmatched_fault_is_reported() throws IOException {
        int port =
                (int)
                        run("up --port 0 --cluster no --replicas 0")
                                .assertSuccess()
                                .query("/nodes/0/port");
        run("log start").assertSuccess();
        run("fault drop-reply --command INCR --times 1").assertSuccess();
        run("fault reset-connection --key never").assertSuccess();

        assertThatIOException().isThrownBy(() -> call(port, "INCR", "jobs"));
        assertThat(call(port, "INCR", "jobs")).isEqualTo("2");

        assertThat(run("log count --command INCR").assertSuccess().get("executions")).isEqualTo(2);
        assertThat(run("log list").assertSuccess().query("/commands/0/delivery")).isEqualTo("lost");
        run("fault silence").assertSuccess();
        assertThat(run("status").assertSuccess().query("/faults/0/applied")).isEqualTo(1);
        assertThat(run("heal").assertSuccess().getJSONArray("removed")).hasSize(3);
        assertThat(call(port, "GET", "jobs")).isEqualTo("2");

        run("kill " + port).assertSuccess();
        assertThat(run("log count").exitCode()).as("a lost log counts as no answer").isEqualTo(1);
        JSONObject down = run("down --purge").assertSuccess();
        assertThat(down.getJSONArray("unmatchedFaults")).hasSize(2);
        assertThat(down.query("/unmatchedFaults/0/text")).isEqualTo("reset-connection key=never");
        assertThat(directory).doesNotExist();
    }

    @Test
    void the_primary_address_follows_the_master_and_survives_a_stop() throws IOException {
        ExternalTools.require("redis-server");
        JSONObject up =
                run("up --managed --on redis-server --port 0 --down-after 2000 --appendonly yes")
                        .assertSuccess();
        int address = (int) up.query("/primary/port");
        int first = (int) up.query("/primary/masterPort");

        try (var old = RespConnection.to("127.0.0.1", address, 10_000)) {
            old.call("SET", "key", "before");
            assertThat(run("failover --old-connections readonly").assertSuccess().get("masterPort"))
                    .isEqualTo(first + 1);
            assertThatIOException()
                    .isThrownBy(() -> old.call("SET", "key", "stale"))
                    .withMessageStartingWith("READONLY");
        }
        run("wait healthy").assertSuccess();
        run("down").assertSuccess();
        assertThat(run("up").assertSuccess().query("/primary/masterPort")).isEqualTo(first + 1);

        run("kill master of slot 0").assertSuccess();
        assertThat(run("wait failover").assertSuccess().query("/promoted/0")).isEqualTo(first);
        assertThat(call(address, "GET", "key")).isEqualTo("before");
        assertThat(run("fault silence").errors()).contains("proxy 127.0.0.1:" + first);
    }

    @Test
    void a_proxy_applies_faults_to_a_real_server() throws Exception {
        ExternalTools.require("redis-server");
        Object server =
                run("up --cluster no --replicas 0 --on redis-server --port 0")
                        .assertSuccess()
                        .query("/nodes/0/port");
        var output = new StringWriter();
        var proxyCommand =
                Launcher.commandLine()
                        .setOut(new PrintWriter(output))
                        .setErr(new PrintWriter(Writer.nullWriter()));
        Thread proxy =
                Thread.ofPlatform()
                        .start(() -> proxyCommand.execute("proxy", server.toString(), "--json"));
        try {
            Eventually.holdsWithin(
                    Duration.ofSeconds(30), () -> assertThat(output.toString()).endsWith("\n"));
            var ready = new JSONObject(output.toString());
            int port = (int) ready.query("/servers/0/port");
            String option = " --proxy " + ready.get("controlPort");

            run("fault error-reply --error LOADING --command GET" + option).assertSuccess();
            assertThatIOException()
                    .isThrownBy(() -> call(port, "GET", "key"))
                    .withMessage("LOADING");
            assertThat(run("fault remove 1" + option).assertSuccess().query("/removed/0/applied"))
                    .isEqualTo(1);
            assertThat(call(port, "GET", "key")).isEmpty();
        } finally {
            proxy.interrupt();
            proxy.join();
        }
    }

    private static String call(int port, String... command) throws IOException {
        try (var connection = RespConnection.to("127.0.0.1", port, 10_000)) {
            return connection.call(command);
        }
    }

    @Test
    void a_scenario_reports_its_hash_and_verdicts() {
        JSONObject run = JsonResult.run("sim", "torn-aof", "--seed", "3").assertSuccess();
        JSONObject replay = JsonResult.run("replay", "3", "torn-aof").assertSuccess();

        assertThat(run.query("/verdicts/0/verdict")).isEqualTo("held");
        assertThat(replay.get("hash")).isEqualTo(run.get("hash"));
        assertThat(replay.getJSONArray("events")).isNotEmpty();
    }

    private JsonResult run(String command) {
        return JsonResult.run((command + " --dir " + directory).split(" ", -1));
    }
}
