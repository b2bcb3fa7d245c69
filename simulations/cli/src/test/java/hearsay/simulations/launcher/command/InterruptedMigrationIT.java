package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.tiers.Eventually;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/// Interrupts `reshard --hold` and `--roll-back`. The JVM handles SIGTERM as it does Ctrl-C.
class InterruptedMigrationIT {

    private static final int SOURCE = FreePorts.reserveRangeWithBuses(4);
    private static final int OTHER = SOURCE + 1;
    private static final int EMPTY = SOURCE + 3;

    /// The hash tags of the slots 0 to 6.
    private static final List<String> TAGS =
            List.of("3560", "22179", "48756", "2977", "4569", "460", "4384");

    private static CliProcesses processes;
    private static CliProcesses.Shell shell;

    @BeforeAll
    static void startCluster(@TempDir Path directory) throws IOException {
        ExternalTools.require("redis-server");
        processes = new CliProcesses(directory);
        shell = processes.startShell();
        require("up --on=redis-server --replicas=0 --port=" + SOURCE);
        require("cluster add");
        for (String tag : TAGS) call(SOURCE, "MSET {%s}a 1 {%s}b 2".formatted(tag, tag));
    }

    @AfterAll
    static void stopCluster() throws Exception {
        if (shell == null) return;
        try {
            require("down --purge --yes");
        } finally {
            processes.close();
        }
    }

    /// The rollback is killed at its first MIGRATE. The test then sends the commands that would
    /// have followed, and leaves each slot one step further than the one before it.
    @Test
    void killed_rollback_resumes_in_its_direction_from_every_step() throws Exception {
        require("cluster reshard --slot=0-6 --hold --yes --to=" + EMPTY);
        interrupt(Process::destroyForcibly, "cluster reshard --roll-back --yes");
        String sourceId = call(SOURCE, "CLUSTER MYID");
        String targetId = call(EMPTY, "CLUSTER MYID");
        migrateSlotsFrom(1, SOURCE, EMPTY);
        setSlotsFrom(1, EMPTY, "NODE " + targetId);
        setSlotsFrom(2, SOURCE, "NODE " + targetId);
        Eventually.holds(
                () -> assertThat(call(SOURCE, "CLUSTER NODES")).contains("connected 1-6\n"));
        setSlotsFrom(3, SOURCE, "IMPORTING " + targetId);
        setSlotsFrom(4, EMPTY, "MIGRATING " + sourceId);
        migrateSlotsFrom(4, EMPTY, SOURCE);
        setSlotsFrom(5, SOURCE, "NODE " + sourceId);
        setSlotsFrom(6, EMPTY, "NODE " + sourceId);

        assertThat(require("cluster reshard --roll-back --yes --port=" + OTHER))
                .contains("Resuming");

        assertRolledBack();
        assertThat(call(EMPTY, "INFO replication")).contains("role:master");
        try (var target = new Jedis("127.0.0.1", EMPTY, 60_000)) {
            assertThat(target.configGet("cluster-allow-replica-migration")).containsValue("yes");
        }
        assertThat(shell.types("cluster reshard --roll-back --yes"))
                .contains("No slot is half moved")
                .endsWith("exit 1");
    }

    @Test
    void abandoned_rollback_does_not_decide_the_direction_of_a_later_one() throws Exception {
        call(SOURCE, "MSET {b}a 1 {b}b 2");
        require("cluster reshard --slot=3300 --hold --yes --to=" + OTHER);
        interrupt(Process::destroyForcibly, "cluster reshard --roll-back --yes");
        assertThat(require("cluster reshard --finish --yes")).contains("rollback is abandoned");

        assertThat(shell.types("cluster reshard --roll-back --yes"))
                .contains("No slot is half moved")
                .endsWith("exit 1");
        assertThat(call(OTHER, "EXISTS {b}a {b}b")).isEqualTo("2");
    }

    @Test
    void interrupted_hold_names_its_open_slot_and_how_to_close_it() throws Exception {
        assertThat(
                        interrupt(
                                Process::destroy,
                                "cluster reshard --slot=0 --hold --yes --to=" + OTHER))
                .contains(
                        "Interrupted. Slot 0 is still open.",
                        "cluster reshard --finish",
                        "cluster reshard --roll-back");

        require("cluster reshard --roll-back --yes");
        assertRolledBack();
    }

    /// Signals a command while its first MIGRATE is blocked, and returns its output.
    private static String interrupt(Consumer<Process> signal, String command) throws Exception {
        call(SOURCE, "CLIENT PAUSE 600000 WRITE");
        try {
            Process process = processes.start("interrupted", command.split(" ", -1));
            Eventually.holds(() ->
                    assertThat(call(SOURCE, "INFO clients"))
                            .containsPattern("blocked_clients:[1-9]"));
            signal.accept(process);
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            return processes.output("interrupted");
        } finally {
            call(SOURCE, "CLIENT UNPAUSE");
        }
    }

    private static void assertRolledBack() throws Exception {
        for (String tag : TAGS)
            assertThat(call(SOURCE, "EXISTS {%s}a {%s}b".formatted(tag, tag))).isEqualTo("2");
        for (int port : List.of(SOURCE, OTHER, EMPTY))
            assertThat(call(port, "CLUSTER NODES")).doesNotContain("->-", "-<-");
    }

    private static void setSlotsFrom(int firstSlot, int port, String state) throws IOException {
        for (int slot = firstSlot; slot < TAGS.size(); slot++)
            call(port, "CLUSTER SETSLOT " + slot + " " + state);
    }

    private static void migrateSlotsFrom(int firstSlot, int from, int to) throws IOException {
        for (String tag : TAGS.subList(firstSlot, TAGS.size()))
            for (String key : List.of("a", "b"))
                call(from, "MIGRATE 127.0.0.1 %s {%s}%s 0 60000".formatted(to, tag, key));
    }

    private static String require(String command) throws IOException {
        String output = shell.types(command);
        assertThat(output).endsWith("exit 0");
        return output;
    }

    private static String call(int port, String command) throws IOException {
        try (var node = RespConnection.to("127.0.0.1", port, 60_000)) {
            return node.call(command.split(" ", -1));
        }
    }
}
