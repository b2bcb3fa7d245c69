package hearsay.simulations.launcher.live;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventLogFormatter;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The log of a process")
class LogReaderTest {

    private static final String ID = "209c2b2859bc23e9a1dd4f3b26920094c4de9529";

    @TempDir private Path directory = Path.of("");
    private Path file = Path.of("");

    @BeforeEach
    void createLog() throws Exception {
        file = directory.resolve("node.log");
        Files.writeString(file, "1:S 20 Nov 2026 16:15:30.000 * written before the scenario\n");
    }

    @Test
    void converts_log_lines_to_events() throws Exception {
        var reader = newReader(Files.size(file));
        reader.begin(false);
        append("1:S 20 Nov 2026 16:15:34.350 . *** NODE %s possibly failing\n".formatted(ID));
        append("1:S 20 Nov 2026 16:15:37.249 * Starting a failover election for epoch 7.\n");
        append("1:M 20 Nov 2026 16:15:37.312 * Failover election won: I'm the new master.\n");
        append("1:M 20 Nov 2026 16:15:37.312 # Cluster state changed: ok\n");
        append("1:M 20 Nov 2026 16:15:38.000 * DB saved on disk\n");
        reader.read();

        assertThat(formatEvents(reader))
                .isEqualTo(
                        """
                            0.000  7003      becomes-replica  starts as a replica
                            2.350  7003      suspects         suspects 209c2b28: no PONG within the node timeout (PFAIL)
                            5.249  7003      asks-for-votes   asks for votes in epoch 7
                            5.312  7003      becomes-master   is a master
                            5.312  7003      elected          has a majority of votes: it is a master now
                            5.312  7003      state-ok         serves clients: cluster_state:ok
                            6.000  7003      log              DB saved on disk
                        """);
    }

    @Test
    void promotion_is_dated_by_the_election_and_not_by_the_next_line_of_the_master()
            throws Exception {
        var reader = newReader(Files.size(file));
        reader.begin(false);
        append("1:S 20 Nov 2026 16:15:37.312 * Failover election won: I'm the new master.\n");
        append("1:S 20 Nov 2026 16:15:37.313 # Cluster state changed: ok\n");
        append("1:S 20 Nov 2026 16:19:00.000 * Connecting to MASTER 127.0.0.1:7000\n");
        reader.read();

        assertThat(formatEvents(reader))
                .containsOnlyOnce("5.312  7003      becomes-master")
                .containsOnlyOnce("208.000  7003      becomes-replica");
        assertThat(reader.entries()).filteredOn(entry -> entry.is("becomes-replica")).hasSize(2);
    }

    @Test
    void parses_old_redis_lines_without_node_names() throws Exception {
        var reader = newReader(Files.size(file));
        append(
                "1:M 20 Nov 2026 16:15:34.000 * Marking node %s as failing (quorum reached).\n"
                        .formatted(ID));
        append(
                "1:M 20 Nov 2026 16:15:35.000 * FAIL message received from %s about %s\n"
                        .formatted(ID, ID));
        append(
                "1:M 20 Nov 2026 16:15:36.000 * Failover auth granted to %s for epoch 7\n"
                        .formatted(ID));
        reader.read();
        assertThat(reader.entries())
                .extracting(EventLogEntry::type)
                .containsExactly("becomes-master", "failed", "hears-fail", "votes");
    }

    @Test
    void parses_valkey_wording() throws Exception {
        var reader = newReader(Files.size(file));
        var messages =
                """
                NODE %1$s (127.0.0.1:7000) possibly failing.
                Start of election delayed for 80 milliseconds (rank #0, primary rank #0, offset 14).
                Starting a failover election for epoch 7, node config epoch is 1
                Failover auth denied to %1$s () for epoch 7: its primary is up
                Failover election won: I'm the new primary.
                Configuration change detected. Reconfiguring myself as a replica of node %1$s () in shard %1$s
                Manual failover user request accepted (user request from 'id=4 addr=127.0.0.1:5').
                """;
        for (var message : messages.formatted(ID).lines().toList())
            append("1:S 20 Nov 2026 16:15:34.000 * " + message + "\n");
        reader.read();
        assertThat(reader.entries())
                .extracting(EventLogEntry::type)
                .containsSubsequence("suspects", "asks-for-votes", "refuses-vote", "elected")
                .doesNotContain("log");
    }

    @Test
    void detects_restart_by_pid_but_ignores_child_process() throws Exception {
        var reader = newReader(Files.size(file));
        append("1:S 20 Nov 2026 16:15:33.000 * one\n2:C 20 Nov 2026 16:15:34.000 * DB saved\n");
        append("1:S 20 Nov 2026 16:15:35.000 * two\n3:C 20 Nov 2026 16:15:36.000 * starting\n");
        append("3:M 20 Nov 2026 16:15:37.000 * three\n");
        reader.read();
        assertThat(reader.entries())
                .extracting(EventLogEntry::text)
                .containsExactly(
                        "starts as a replica",
                        "one",
                        "DB saved",
                        "two",
                        "starting",
                        "starts as a master",
                        "three");
    }

    @Test
    void reads_complete_lines_as_log_grows() throws Exception {
        var reader = newReader(Files.size(file));
        append("1:M 20 Nov 2026 16:15:33.000 * one\n1:M 20 Nov 2026 16:15:3");
        reader.read();
        assertThat(formatEvents(reader)).endsWith("one\n");
        append("4.000 * two\n");
        reader.read();
        reader.read();
        assertThat(formatEvents(reader))
                .endsWith(
                        """
                            1.000  7003      log              one
                            2.000  7003      log              two
                        """);
    }

    @Test
    void skips_old_and_malformed_lines() throws Exception {
        var reader = newReader(0);
        append("OpenJDK 64-Bit Server VM warning: something\n");
        append("1:C 31 Foo 2026 16:15:33.000 * a month that is none\n");
        reader.read();
        assertThat(reader.entries()).isEmpty();
    }

    private LogReader newReader(long position) {
        long startMillis =
                LocalDateTime.parse("2026-11-20T16:15:32")
                        .atZone(ZoneId.systemDefault())
                        .toInstant()
                        .toEpochMilli();
        return new LogReader("7003", file, position, startMillis);
    }

    private void append(String text) throws Exception {
        Files.writeString(file, text, StandardOpenOption.APPEND);
    }

    private static String formatEvents(LogReader reader) {
        return new EventLogFormatter(new NodeNames(), ScenarioClock.ZERO).of(reader.entries());
    }
}
