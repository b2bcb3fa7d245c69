package hearsay.simulations.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.explain.cause.Cause;
import hearsay.simulations.explain.cause.Certainty;
import hearsay.simulations.explain.cause.Finding;
import hearsay.simulations.explain.read.Timeouts;
import hearsay.simulations.explain.report.Explanation;
import hearsay.simulations.explain.report.ExplanationJson;
import hearsay.simulations.explain.report.ExplanationText;
import hearsay.simulations.explain.report.IncidentPage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ExplanationTest {

    private static final String MASTER =
            """
            1:M 20 Nov 2026 11:50:00.000 * Background saving terminated with success
            1:C 20 Nov 2026 12:00:20.000 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo
            1:M 20 Nov 2026 12:00:20.010 * Ready to accept connections tcp
            1:S 20 Nov 2026 12:00:31.000 * REPLICAOF 10.0.0.2:6379 enabled (user request from 'id=4 addr=10.0.0.9:5000 laddr=10.0.0.1:6379 fd=9')
            """;

    private static final String REPLICA =
            """
            1:S 20 Nov 2026 12:00:00.000 * Connection with master lost.
            1:S 20 Nov 2026 12:00:00.000 * Reconnecting to MASTER 10.0.0.1:6379
            1:S 20 Nov 2026 12:00:00.001 # Error condition on socket for SYNC: Connection refused
            1:M 20 Nov 2026 12:00:05.400 * MASTER MODE enabled (user request from 'id=5 addr=10.0.0.9:5001 laddr=10.0.0.2:6379 fd=9')
            """;

    private static final String SENTINEL =
            """
            1:X 20 Nov 2026 12:00:05.050 # +sdown master mymaster 10.0.0.1 6379
            1:X 20 Nov 2026 12:00:05.120 # +odown master mymaster 10.0.0.1 6379 #quorum 2/2
            1:X 20 Nov 2026 12:00:05.400 * +failover-state-wait-promotion slave 10.0.0.2:6379 10.0.0.2 6379 @ mymaster 10.0.0.1 6379
            1:X 20 Nov 2026 12:00:06.200 # +promoted-slave slave 10.0.0.2:6379 10.0.0.2 6379 @ mymaster 10.0.0.1 6379
            1:X 20 Nov 2026 12:00:06.300 # +switch-master mymaster 10.0.0.1 6379 10.0.0.2 6379
            1:X 20 Nov 2026 12:00:31.000 * +convert-to-slave slave 10.0.0.1:6379 10.0.0.1 6379 @ mymaster 10.0.0.2 6379
            """;

    @Test
    void answer_names_who_failed_noticed_and_took_over_with_its_lines() {
        assertThat(textOf(explain(MASTER, REPLICA, SENTINEL)))
                .startsWith("20 Nov 2026 12:00:00: crash")
                .contains(
                        "The master a was killed, or its machine failed",
                        "[a.log:1, a.log:2]",
                        "b lost its connection at 12:00:00.000; c marked it as down at 12:00:05.050",
                        "b took over at 12:00:05.400. [b.log:4]",
                        "The shard had no master for 5.4 s.",
                        "sim sentinel-failover");
    }

    @Test
    void clock_in_another_zone_and_with_skew_is_aligned_by_shared_events() {
        Explanation explanation = explain(MASTER, REPLICA, shift(SENTINEL, 2 * 3_600_000));
        assertThat(textOf(explanation))
                .contains("c marked it as down at 12:00:05.050", "2 h 0 min ahead, corrected");

        assertThat(textOf(explain(MASTER, shift(REPLICA, -7000), SENTINEL)))
                .contains(
                        "The shard had no master for 5.4 s.",
                        "7.0 s behind, corrected; uncertain, by 1 shared event");
    }

    @Test
    void without_the_masters_log_a_crash_is_not_told_from_a_shutdown() {
        Finding headline = explain("", REPLICA, SENTINEL).incidents().getFirst().headline();

        assertThat(headline.statement().certainty()).isEqualTo(Certainty.CANNOT_TELL);
        assertThat(headline.statement().text())
                .contains("10.0.0.1:6379 crashed or was shut down", "Its own log");
    }

    @Test
    void a_master_that_crashes_after_its_demotion_is_called_a_former_master() {
        String demoted =
                """
                1:M 20 Nov 2026 11:50:00.000 * Background saving terminated with success
                1:S 20 Nov 2026 12:00:31.000 * REPLICAOF 10.0.0.2:6379 enabled (user request from 'id=4 addr=10.0.0.9:5000 laddr=10.0.0.1:6379 fd=9')
                1:S 20 Nov 2026 12:00:31.010 # Guru Meditation: Replica was unable to write command to disk. #server.c:4520
                """;

        assertThat(textOf(explain(demoted, REPLICA, SENTINEL)))
                .contains("The former master a crashed at 12:00:31.010");
    }

    @Test
    void silent_failure_has_only_a_lower_bound_until_the_timeout_is_known() {
        assertThat(textOf(explain(SENTINEL)))
                .contains(
                        "the logs do not show the cause",
                        "no master for 350 ms after the failure was noticed",
                        "--down-after");
        assertThat(textOf(explain(SENTINEL, "sentinel down-after-milliseconds mymaster 5000")))
                .contains("no master for about 6.0 s (5.4 s to 6.6 s)");
    }

    @Test
    void shutdown_is_no_crash_although_a_skewed_log_shows_the_master_back_before_its_start() {
        String master =
                MASTER.replace(
                        "11:50:00.000 * Background saving terminated with success",
                        "12:00:00.000 # Redis is now ready to exit, bye bye...");
        String sentinel = "1:X 20 Nov 2026 12:00:19.000 # -sdown master mymaster 10.0.0.1 6379";

        assertThat(explain(master, sentinel).incidents().getFirst().findings())
                .map(Finding::cause)
                .containsOnly(Cause.SHUTDOWN, Cause.UNEXPLAINED); // its log ends before a sync
    }

    @Test
    void restart_after_a_handover_is_no_outage() {
        String master =
                MASTER.replace(
                        "11:50:00.000 * Background saving terminated with success",
                        "12:00:08.000 # Redis is now ready to exit, bye bye...");
        String replica =
                "1:S 20 Nov 2026 11:00:00.000 * Connecting to MASTER 10.0.0.1:6379\n"
                        + REPLICA.lines().toList().getLast();

        assertThat(textOf(explain(master, replica)))
                .contains("b took over", "The node a was told to shut down")
                .doesNotContain("had no master");
    }

    @Test
    void orderly_shutdown_may_lose_writes_if_the_master_returns_as_one() {
        String shutdown =
                """
                1:M 20 Nov 2026 11:59:59.990 * 1 of 1 replicas are in sync when shutting down.
                1:M 20 Nov 2026 12:00:00.000 # Redis is now ready to exit, bye bye...
                """;

        String withoutReturn = SENTINEL.substring(0, SENTINEL.lastIndexOf("1:X"));

        assertThat(textOf(explain(shutdown, REPLICA, withoutReturn))).contains("No write was lost");
        assertThat(textOf(explain(shutdown, REPLICA)))
                .contains("lost if it returned as a master")
                .doesNotContain("No write was lost");
        assertThat(
                        textOf(
                                explain(
                                        shutdown + MASTER.substring(MASTER.indexOf("1:C")),
                                        REPLICA,
                                        SENTINEL)))
                .contains("after it had returned as a master")
                .doesNotContain("No write was lost");
    }

    @Test
    void kernel_that_kills_the_server_is_the_cause() {
        String journal =
                """
                Nov 20 12:00:00 db1 redis-server[812]: 812:M 20 Nov 2026 12:00:00.000 * Background saving started by pid 990
                Nov 20 12:00:03 db1 kernel: Out of memory: Killed process 812 (redis-server) total-vm:9000000kB
                """;

        assertThat(explain(journal).incidents().getFirst().headline().cause())
                .isEqualTo(Cause.OUT_OF_MEMORY);
    }

    @Test
    void unknown_warnings_are_shown_as_text_and_no_incident_is_no_all_clear() {
        Explanation explanation =
                explain(
                        "1:M 20 Nov 2026 12:00:00.000 # <search> \u001b]0;title\u0007 </script> index 7 is broken\n"
                                .repeat(2));

        assertThat(textOf(explanation))
                .contains(
                        "Cannot tell what happened",
                        "not understood: 2; warnings among them: 2",
                        "a.log:1 and 1 more: <search> ?]0;title? </script>")
                .doesNotContain("\u001b");
    }

    @Test
    void understood_warning_outside_any_incident_is_reported() {
        assertThat(
                        textOf(
                                explain(
                                        "1:M 20 Nov 2026 12:00:00.000 # Client id=7 flags=S cmd=psync closed for overcoming of output buffer limits.")))
                .contains("failed sync", "client-output-buffer-limit replica");
        assertThat(textOf(explain("1:M 20 Nov 2026 12:00:00.000 # Cluster state changed: fail")))
                .contains(
                        "cluster was down",
                        "do not serve when their logs end: a (master, cluster down)");
    }

    @Test
    void log_with_the_newest_line_first_is_refused() {
        String reversed =
                IntStream.range(0, 10)
                        .mapToObj(i -> shift(REPLICA.lines().findFirst().orElseThrow(), -1000L * i))
                        .collect(Collectors.joining("\n"));

        assertThatThrownBy(() -> explain(reversed)).hasMessageContaining("newest line first");
    }

    @Test
    void damaged_lines_never_crash_it() {
        var random = new SplittableRandom(1);
        for (int round = 0; round < 300; round++) {
            var texts = new ArrayList<String>();
            for (String log : List.of(MASTER, REPLICA, SENTINEL)) {
                var text = new StringBuilder(log);
                for (int edit = 0; edit < 4; edit++) {
                    int at = random.nextInt(text.length());
                    text.replace(
                            at,
                            at + random.nextInt(12),
                            List.of("", "\n", " ", "9", "%s", ":").get(random.nextInt(6)));
                }
                texts.add(text.toString());
            }
            Explanation explanation = explain(texts.toArray(String[]::new));
            assertThat(textOf(explanation)).contains("Log lines not understood");
            assertThat(ExplanationJson.of(explanation).toString()).contains("incidents");
            assertThat(new IncidentPage(explanation, "").json()).contains("logStart");
        }
    }

    @Test
    void the_backlog_is_not_blamed_if_a_restart_has_emptied_it() {
        String miss =
                """
                1:M 20 Nov 2026 12:00:07.000 * Unable to partial resync with replica 10.0.0.2:6379 for lack of backlog (Replica request was: 551).
                """;
        String restart = "1:M 20 Nov 2026 12:00:00.000 * DB loaded from disk: 0.010 seconds\n";

        assertThat(textOf(explain(miss))).contains("repl-backlog-size");
        assertThat(textOf(explain(restart + miss))).doesNotContain("repl-backlog-size");
    }

    @Test
    void a_node_that_becomes_a_replica_in_its_first_millisecond_has_not_returned_empty() {
        String start =
                """
                1:C 20 Nov 2026 12:00:00.070 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo
                1:M 20 Nov 2026 12:00:00.071 * Ready to accept connections tcp
                """;
        String follows = "1:S 20 Nov 2026 12:00:00.071 * Connecting to MASTER 10.0.0.3:6379\n";
        String sync =
                """
                1:M 20 Nov 2026 12:00:34.000 * Partial resynchronization not accepted: Replication ID mismatch (Replica asked for '%s', my replication IDs are '%s' and '%s')
                1:M 20 Nov 2026 12:00:34.000 * Starting BGSAVE for SYNC with target: disk
                """
                        .formatted("a".repeat(40), "b".repeat(40), "c".repeat(40));
        String replica =
                "1:S 20 Nov 2026 12:00:34.000 * Trying a partial resynchronization (request %s:1080).\n"
                        .formatted("a".repeat(40));

        assertThat(textOf(explain(start + sync, replica))).contains("started without data");
        assertThat(textOf(explain(start + follows + sync, replica)))
                .doesNotContain("started without data");
    }

    private static Explanation explain(String... logs) {
        Map<String, List<String>> files = new TreeMap<>();
        for (String log : logs)
            files.put((char) ('a' + files.size()) + ".log", log.lines().toList());
        return Explanations.of(files, Timeouts.UNKNOWN);
    }

    private static String textOf(Explanation explanation) {
        return ExplanationText.of(explanation, true);
    }

    private static String shift(String log, long millis) {
        return String.join("\n", log.lines().map(line -> LogDamage.shift(line, millis)).toList());
    }

    @Test
    void a_failed_start_is_not_called_a_crash() {
        String log =
                "1:M 20 Nov 2026 12:00:00.000 # Failed listening on port 6379 (tcp), aborting.";
        assertThat(textOf(explain(log, "", ""))).contains("exited with an error at 12:00:00.000");
    }

    @Test
    void a_time_on_a_later_day_than_its_incident_has_its_date() {
        String log =
                """
                1:M 20 Nov 2026 12:00:00.000 # Cluster state changed: fail
                1:M 25 Nov 2026 13:00:00.000 * User requested shutdown...
                1:M 25 Nov 2026 13:00:00.010 # Redis is now ready to exit, bye bye...
                """;
        assertThat(textOf(explain(log, "", ""))).contains("25 Nov");
    }
}
