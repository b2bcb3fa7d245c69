package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.program.RespConnection;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// Runs add, reshard, rebalance, fix and remove in sequence on a cluster of JVMs.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReshardCommandsIT {

    private static final int PORT = FreePorts.reserveRangeWithBuses(5);
    private static final int KEY_COUNT = 600;

    @TempDir private static Path directory = Path.of("");

    @BeforeAll
    void startCluster() throws Exception {
        assertThat(
                        run(
                                "up",
                                "--masters",
                                "3",
                                "--replicas",
                                "0",
                                "--jvms",
                                "2",
                                "--port",
                                "" + PORT))
                .endsWith("exit 0");
        for (int i = 0; i < KEY_COUNT; i++) set("key:" + i, "value " + i);
    }

    @AfterAll
    void stopCluster() {
        assertThat(run("down", "--purge")).endsWith("exit 0");
    }

    @Test
    @Order(1)
    void rejects_invalid_reshard_before_moving_slots() {
        assertThat(run("cluster", "reshard", "--to", "12999", "--slots", "10", "--yes"))
                .startsWith("'12999' matches no node; expected a port")
                .endsWith("exit 1");
        assertThat(run("cluster", "reshard", "--to", "" + (PORT + 1), "--slots", "10923", "--yes"))
                .isEqualTo(
                        "10923 slots are too many: together the sources have only 10922.\nexit 1");
        assertThat(
                        run(
                                "cluster",
                                "reshard",
                                "--from",
                                "" + (PORT + 1),
                                "--to",
                                "" + (PORT + 1),
                                "--slots",
                                "5",
                                "--yes"))
                .startsWith("127.0.0.1:" + (PORT + 1) + " cannot be both source and target")
                .endsWith("exit 1");
        assertThat(run("cluster", "reshard", "--to", "" + (PORT + 1), "--yes"))
                .isEqualTo("Use either --slots (how many) or --slot (which).\nexit 2");
        assertThat(run("cluster", "reshard", "--slots", "5", "--yes")).endsWith("exit 2");
        assertThat(run("cluster", "rebalance"))
                .isEqualTo("Every master is within 2.0 % of its share.\nexit 0");
        assertThat(run("cluster", "fix"))
                .isEqualTo(
                        "Nothing is wrong: every slot has one owner, and its keys are there.\nexit 0");
    }

    @Test
    @Order(2)
    void added_master_receives_slots_and_keys() throws Exception {
        assertThat(run("cluster", "add"))
                .contains(
                        "Starting a node on port " + (PORT + 3) + " ... ", "It serves no slot yet:")
                .endsWith("exit 0");
        assertThat(run("cluster", "reshard", "--to", "" + (PORT + 3), "--slots", "90", "--yes"))
                .contains("127.0.0.1:" + PORT + "  127.0.0.1:" + (PORT + 3) + "  30     0-29\n")
                .contains("Moved 90 slots with ")
                .endsWith("exit 0");
        assertThat(
                        run(
                                "cluster",
                                "reshard",
                                "--to",
                                "" + (PORT + 3),
                                "--slot",
                                "100,200-201",
                                "--yes"))
                .contains(
                        "127.0.0.1:"
                                + PORT
                                + "  127.0.0.1:"
                                + (PORT + 3)
                                + "  3      100 200-201\n")
                .endsWith("exit 0");
        assertAllKeysPresent();
    }

    @Test
    @Order(3)
    void open_slot_blocks_reshard_until_fixed() throws Exception {
        String sourceId = call(PORT, "CLUSTER", "MYID");
        String targetId = call(PORT + 1, "CLUSTER", "MYID");
        call(PORT + 1, "CLUSTER", "SETSLOT", "300", "IMPORTING", sourceId);
        call(PORT, "CLUSTER", "SETSLOT", "300", "MIGRATING", targetId);
        assertThat(run("cluster", "reshard", "--to", "" + (PORT + 3), "--slots", "9", "--yes"))
                .startsWith("Slot 300 is half moved: another reshard is running")
                .endsWith("exit 1");
        assertThat(run("cluster", "fix", "--dry-run"))
                .startsWith(
                        "Slot 300: of 127.0.0.1:"
                                + PORT
                                + ", migrating from 127.0.0.1:"
                                + PORT
                                + " to 127.0.0.1:"
                                + (PORT + 1))
                .endsWith("exit 1");
        assertThat(run("cluster", "fix", "--yes")).endsWith("Repaired.\nexit 0");
        assertThat(run("cluster", "fix")).startsWith("Nothing is wrong");
        assertAllKeysPresent();
    }

    @Test
    @Order(4)
    void adds_and_removes_replica() {
        assertThat(run("cluster", "add", "--replica-of", "" + (PORT + 1)))
                .contains("Making it a replica of " + (PORT + 1) + " ... ")
                .containsPattern((PORT + 4) + " .* replica of " + (PORT + 1))
                .endsWith("exit 0");
        assertThat(run("cluster", "remove", "" + (PORT + 4), "--yes"))
                .endsWith("Removed 127.0.0.1:" + (PORT + 4) + "\nexit 0");
        assertThat(run("status")).doesNotContain("\n" + (PORT + 4)).endsWith("exit 0");
    }

    @Test
    @Order(5)
    void removing_master_moves_its_slots_to_others() throws Exception {
        assertThat(run("cluster", "remove", "" + (PORT + 3), "--yes"))
                .contains("Moved 93 slots with ")
                .endsWith("Removed 127.0.0.1:" + (PORT + 3) + "\nexit 0");
        assertThat(run("status")).doesNotContain("\n" + (PORT + 3)).endsWith("exit 0");
        assertThat(PortInspector.isFree("127.0.0.1", PORT + 3)).isTrue();
        assertAllKeysPresent();
    }

    @Test
    @Order(6)
    void removing_master_keeps_shared_jvm_running() throws Exception {
        // A slot can have the same number as a port, but only a port begins a line.
        String pid = run("status").replaceAll("(?s).*\n" + PORT + " +(\\d+).*", "$1");
        assertThat(run("status")).containsPattern((PORT + 2) + " +" + pid);
        assertThat(run("cluster", "remove", "" + (PORT + 2), "--yes"))
                .endsWith("Removed 127.0.0.1:" + (PORT + 2) + "\nexit 0");
        assertThat(run("status")).containsPattern(PORT + " +" + pid).endsWith("exit 0");
        assertAllKeysPresent();
    }

    private void assertAllKeysPresent() throws Exception {
        long keyCount = 0;
        for (int port = PORT; port < PORT + 4; port++)
            if (!PortInspector.isFree("127.0.0.1", port))
                keyCount += Long.parseLong(call(port, "DBSIZE"));
        assertThat(keyCount).isEqualTo(KEY_COUNT);
        for (int i = 0; i < KEY_COUNT; i += 7) assertThat(get("key:" + i)).isEqualTo("value " + i);
    }

    private void set(String key, String value) throws Exception {
        assertThat(callOwner("SET", key, value)).isEqualTo("OK");
    }

    private String get(String key) throws Exception {
        return callOwner("GET", key);
    }

    private String callOwner(String... args) throws Exception {
        int port = PORT;
        while (true) {
            try {
                return call(port, args);
            } catch (RespConnection.ErrorReplyException moved) {
                String text = String.valueOf(moved.getMessage());
                assertThat(text).startsWith("MOVED ");
                port = Integer.parseInt(text.substring(text.lastIndexOf(':') + 1));
            }
        }
    }

    private static String call(int port, String... args) throws Exception {
        try (var node = RespConnection.to("127.0.0.1", port, 5_000)) {
            return node.call(args);
        }
    }

    private String run(String... arguments) {
        List<String> args = new ArrayList<>(List.of(arguments));
        args.addAll(List.of("--dir", directory.resolve("cluster").toString()));
        var output = new StringWriter();
        var commandLine = Launcher.commandLine();
        commandLine.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        int exitCode = commandLine.execute(args.toArray(String[]::new));
        return output + "exit " + exitCode;
    }
}
