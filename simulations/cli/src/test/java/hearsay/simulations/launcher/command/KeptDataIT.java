package hearsay.simulations.launcher.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.process.ClusterPhase;
import hearsay.simulations.launcher.process.StateFile;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks that only `down --purge` deletes data. Most cases use real servers, which start quickly.
class KeptDataIT {

    private static final String REAL_PAIR = "--on redis-server --cluster no";
    private static final String REAL_NODE = REAL_PAIR + " --replicas 0";

    private final int port = FreePorts.reserveRangeWithBuses(6);
    private final Path directory;
    private final ClusterCommands hearsay;
    private final LaunchedKeys keys;

    KeptDataIT(@TempDir Path parent) {
        ExternalTools.require("redis-server");
        directory = parent.resolve("cluster");
        hearsay = new ClusterCommands(directory);
        keys = new LaunchedKeys(directory);
    }

    @AfterEach
    void purge() {
        hearsay.run("down --purge");
        assertThat(directory).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--jvms 2",
                "--masters 1 --cluster-bus akka",
                "--on redis-server --sentinels 1 --sentinel-port 0",
                "--on redis-server --managed",
                REAL_PAIR + " --appendonly yes",
                REAL_NODE + " --rename-command SHUTDOWN hidden --dbfilename other.rdb"
            })
    void keys_survive_down_and_the_same_up(String options) throws IOException {
        survive(options);
    }

    @Soak
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--on hearsay",
                "--cluster-bus akka",
                "--sentinels 3 --sentinel-port 0",
                "--on redis-server",
                "--on mixed --tls",
                "--cluster no --replicas 0 --rdb-key-save-delay 60000",
                "--on redis-server --masters 1 --rdb-key-save-delay 60000"
            })
    void keys_survive_in_full_launches_and_snapshots_of_a_minute(String options)
            throws IOException {
        survive(options);
    }

    private void survive(String options) throws IOException {
        up(options);
        keys.write();
        assertThat(hearsay.require("down")).contains("the data stays in");
        assertThat(up(options)).contains(" again");
        keys.assertAllPresent();
    }

    @Test
    void down_saves_without_save_points_and_reports_a_slow_snapshot() throws IOException {
        up(REAL_NODE);
        assertThat(call(port, "CONFIG", "GET", "save")).endsWith("3600 1 300 100 60 10000]");
        keys.write();
        call(port, "CONFIG", "SET", "save", "", "rdb-key-save-delay", "3000");

        assertThat(hearsay.require("down")).contains("Waiting for " + port + " to save and exit");
        hearsay.require("up");
        keys.assertAllPresent();
    }

    @Test
    void only_a_cluster_without_keys_and_functions_is_removed() throws IOException {
        up(REAL_PAIR);
        call(port, "EVAL", "redis.call('SELECT', 9) redis.call('SET', 'a', 'b') return 1", "0");
        assertThat(hearsay.require("down")).contains("the data stays in");

        hearsay.require("up");
        call(port, "FLUSHALL");
        call(
                port,
                "FUNCTION",
                "LOAD",
                "#!lua name=f\nredis.register_function('f', function() end)");
        assertThat(hearsay.require("down")).contains("the data stays in");

        hearsay.require("up");
        assertThat(call(port, "FUNCTION", "FLUSH")).isEqualTo("[OK]");
        hearsay.require("wait replicated");
        assertThat(hearsay.require("down")).contains("there was no data to keep");
        assertThat(StateFile.read(directory)).isEmpty();
    }

    @Test
    void up_of_another_shape_names_both_ways_out_unless_there_is_no_data() throws IOException {
        up(REAL_PAIR);
        hearsay.require("kill %s", port + 1);
        assertThat(hearsay.require("kill all"))
                .contains("Already down: " + (port + 1), "Killed " + port);
        assertThat(hearsay.require("down")).contains("no data was saved, and the files stay");
        assertThat(up(REAL_NODE)).contains("Starting 1 node");
        keys.write();
        assertThat(hearsay.run("down --keep-data")).contains("Leave it out").endsWith("exit 2");
        hearsay.require("down");

        assertThat(hearsay.run("up --port %s %s --requirepass sesame", port, REAL_PAIR))
                .contains("--requirepass, masters and replicas", " up --dir", " down --purge --dir")
                .doesNotContain("sesame")
                .endsWith("exit 1");
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThat(hearsay.run("up")).contains("needs port " + port).endsWith("exit 1");
        }
        hearsay.require("up");
        keys.assertAllPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--on redis-server --masters 1",
                "--on redis-server --sentinels 1 --sentinel-port 0 --down-after 10m",
                "--cluster no"
            })
    void a_crashed_master_does_not_come_back_with_less_than_its_replica(String options)
            throws IOException {
        up(options);
        keys.write();
        call(port, "SAVE");
        keys.write();
        hearsay.require("wait replicated");
        hearsay.require("kill %s", port);

        assertThat(hearsay.require("down")).contains("newer snapshot of its replica " + (port + 1));
        hearsay.require("up");
        keys.assertAllPresent();

        keys.write();
        hearsay.require("wait replicated");
        hearsay.require("kill %s", port);
        hearsay.require("restart all");
        hearsay.require("wait healthy");
        keys.assertAllPresent();
    }

    @Test
    void paused_nodes_save_and_a_replica_that_is_behind_replaces_nothing() throws IOException {
        up("--masters 1 --cluster-replica-validity-factor 0");
        hearsay.require("partition %s", port + 1);
        keys.write();
        hearsay.require("pause all");

        hearsay.require("down");
        assertThat(hearsay.require("up")).contains("replica of " + port);
        keys.assertAllPresent();
    }

    @Test
    void a_node_that_cannot_save_keeps_running() throws IOException {
        up(REAL_NODE);
        keys.write();
        Path obstacle = Files.createDirectory(directory.resolve(port + "/dump.rdb"));

        assertThat(hearsay.run("down")).contains("it cannot save", "--purge").endsWith("exit 1");
        assertThat(hearsay.run("restart all")).contains("it cannot save").endsWith("exit 1");
        keys.assertAllPresent();

        Files.delete(obstacle);
        call(port, "CONFIG", "SET", "requirepass", "changed");
        assertThat(hearsay.run("down")).contains("--pass").endsWith("exit 1");
        hearsay.require("down --pass changed");
        hearsay.require("up");
        keys.assertAllPresent();
    }

    @Test
    void an_aof_that_was_switched_off_does_not_replace_the_final_snapshot() throws IOException {
        up(REAL_NODE + " --appendonly yes");
        keys.write();
        call(port, "CONFIG", "SET", "appendonly", "no");
        keys.write();

        hearsay.require("down");
        hearsay.require("up");
        keys.assertAllPresent();
    }

    @Test
    void an_interrupted_purge_is_completed_and_never_restarted() throws IOException {
        up(REAL_NODE);
        keys.write();
        hearsay.require("down");
        ClusterPhase.PURGING.enter(directory);

        assertThat(hearsay.run("restart all")).contains("is partly deleted").endsWith("exit 1");
        assertThat(up(REAL_NODE)).contains("Starting 1 node");
        assertThat(call(port, "DBSIZE")).isEqualTo("[0]");
    }

    @Test
    void a_lost_state_file_loses_no_data() throws IOException {
        up(REAL_NODE);
        keys.write();
        Files.delete(directory.resolve(StateFile.FILE_NAME));
        assertThat(hearsay.require("down")).contains("the data stays in");

        Files.delete(directory.resolve(StateFile.FILE_NAME));
        assertThat(hearsay.run("up --port %s %s", port, REAL_NODE))
                .contains("has data that belongs to no launched cluster")
                .endsWith("exit 1");
        assertThat(directory.resolve(port + "/dump.rdb")).content(ISO_8859_1).contains("key:999");
    }

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.2", "redis-8.8"})
    void restart_asks_a_real_server_about_a_directive_before_it_stops_the_node(String version) {
        up("--cluster no --replicas 0 --on " + ExternalTools.requireServer(version));
        long pid = hearsay.probe().getFirst().member().pid();
        String restart = "restart all --redis-conf";

        assertThat(hearsay.runWithArgument(restart, "dual-channel-replication-enabled yes"))
                .contains("refuses dual-channel-replication-enabled")
                .endsWith("exit 2");
        assertThat(hearsay.probe().getFirst().member().process().orElseThrow().pid())
                .isEqualTo(pid);
        assertThat(hearsay.runWithArgument(restart, "maxmemory 77mb")).endsWith("exit 0");
    }

    private String up(String options) {
        return hearsay.require("up --port %s --timeout 300 %s", port, options);
    }

    private static String call(int port, String... command) throws IOException {
        try (var node = RespConnection.to("127.0.0.1", port, 60_000)) {
            return node.callFlattened(command).toString();
        }
    }
}
