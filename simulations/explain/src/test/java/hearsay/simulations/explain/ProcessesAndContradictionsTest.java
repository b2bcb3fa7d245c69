package hearsay.simulations.explain;

import static hearsay.simulations.explain.WrittenLogs.BANNER;
import static hearsay.simulations.explain.WrittenLogs.CONNECTING;
import static hearsay.simulations.explain.WrittenLogs.at;
import static hearsay.simulations.explain.WrittenLogs.causesOf;
import static hearsay.simulations.explain.WrittenLogs.explain;
import static hearsay.simulations.explain.WrittenLogs.losesMaster;
import static hearsay.simulations.explain.WrittenLogs.start;
import static hearsay.simulations.explain.WrittenLogs.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.explain.cause.Cause;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.report.Explanation;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProcessesAndContradictionsTest {

    private static final String EXIT = "Redis is now ready to exit, bye bye...";
    private static final String SYNC_ASKED = "Replica 10.0.0.2:6379 asks for synchronization";

    @Test
    void failed_start_does_not_end_the_running_process() {
        for (String writer : List.of("1:M", "20:M"))
            for (String error :
                    List.of(
                            "Failed listening on port 6379 (tcp), aborting.",
                            "Creating Server TCP listening socket *:6379: bind: Address already in use")) {
                Explanation answer =
                        explain(
                                start(1, 0)
                                        + at(writer, 60, BANNER, error)
                                        + at("1:M", 90, SYNC_ASKED));
                assertThat(causesOf(answer)).containsExactly(Cause.FAILED_START);
                assertThat(answer.logs().nodes()).hasSize(1);
                assertThat(textOf(answer)).doesNotContain("do not serve");
            }
    }

    @Test
    void outage_begins_with_the_lost_connection_and_not_with_an_earlier_failed_start() {
        String master =
                at("20:M", 0, BANNER, "Failed listening on port 6379 (tcp), aborting.")
                        + start(30, 2460);
        assertThat(textOf(explain(master, losesMaster(2400))))
                .containsPattern("no master for (about )?60");
    }

    @Test
    void ports_in_logos_tell_processes_apart_and_logos_name_no_node() {
        String logo =
                " (    '      ,       .-`  | `,    )     Running in sentinel mode\n |`-._`-...-` __...-.``-._|     Port: %s\n |    `-._   `._    /     |     PID: %s\n";
        Explanation answer =
                explain(
                        at("7:X", 0, BANNER)
                                + logo.formatted(26379, 7)
                                + at("7:X", 0, "+new-epoch 1")
                                + at("8:X", 9, BANNER)
                                + logo.formatted(26380, 8)
                                + at("8:X", 9, "+new-epoch 1"));
        assertThat(answer.logs().nodes())
                .map(NodeLog::name)
                .containsExactly("10.0.0.1:26379", "10.0.0.1:26380");
        assertThat(answer.incidents()).isEmpty();
    }

    @Test
    void processes_with_different_ids_are_different_nodes() {
        assertThat(
                        explain(
                                        at("7:X", 0, BANNER, "Sentinel ID is aa")
                                                + at("8:X", 9, BANNER, "Sentinel ID is bb"))
                                .incidents())
                .isEmpty();
    }

    @Test
    void pasted_log_begins_at_a_start_that_precedes_the_lines_above_it() {
        String first = start(1, 0) + at("1:M", 0, EXIT) + start(2, 60);
        assertThat(causesOf(explain(first + start(1, 1)))).doesNotContain(Cause.CRASH);
    }

    @Test
    void prose_about_logs_is_no_command() {
        assertThat(explain("Here are the logs of redis-1:\n" + start(1, 0)).logs().nodes())
                .map(NodeLog::name)
                .containsExactly("redis-1");
    }

    @Test
    void absent_shutdown_only_suggests_a_kill() {
        assertThat(textOf(explain(start(1, 0) + start(2, 60))))
                .containsPattern("suggested .* was killed");
    }

    @Test
    void omitted_lines_may_hide_a_recovery() {
        String down = at("1:M", 0, "Cluster state changed: fail");
        String up = at("1:M", 900, "Cluster state changed: ok");
        assertThat(textOf(explain(down + up))).containsPattern("shown .* refused clients");
        assertThat(textOf(explain(down + "...\n" + up)))
                .containsPattern("suggested .* refused clients");
    }

    @Test
    void connected_replica_contradicts_an_outage_and_is_cited() {
        assertThat(
                        textOf(
                                explain(
                                        start(1, 0) + at("1:M", 60, EXIT) + start(2, 2460),
                                        losesMaster(2400))))
                .containsPattern("cannot tell .* no master .* still connected .*10.0.0.2.log:1]");
    }

    @Test
    void later_work_of_a_process_contradicts_its_end() {
        String work = at("1:M", 90, SYNC_ASKED);
        assertThat(
                        textOf(
                                explain(
                                        start(1, 0)
                                                + at("1:M", 60, "FATAL: a module's own message")
                                                + work)))
                .containsPattern("cannot tell .* was running at 10:01:30");
        assertThat(textOf(explain(start(1, 0) + work, losesMaster(60))))
                .containsPattern("cannot tell .* killed.* was running at 10:01:30");
    }

    @Test
    void own_log_contradicts_a_reported_promotion() {
        assertThat(
                        textOf(
                                explain(
                                        "",
                                        at("1:S", 0, CONNECTING) + at("1:S", 90, CONNECTING),
                                        at(
                                                "1:X",
                                                60,
                                                "+switch-master m 10.0.0.1 6379 10.0.0.2 6379"))))
                .containsPattern("cannot tell .* took over .* still a replica");
    }

    @Test
    void cluster_reset_contradicts_a_partition() {
        String id = "a".repeat(40);
        String reset =
                at("1:M", 0, "Node configuration loaded, I'm " + id)
                        + at(
                                "1:M",
                                60,
                                "Node hard reset, now I'm " + "b".repeat(40),
                                "Cluster state changed: fail");
        String peer =
                at("1:M", 61, "Marking node %s () as failing (quorum reached).".formatted(id));
        assertThat(textOf(explain(reset, peer)))
                .containsPattern("cannot tell .* partition.* was reset");
    }

    @Test
    void lost_connection_without_a_refusal_does_not_show_when_the_outage_began() {
        String replica =
                at("1:S", 60, "Connection with master lost.", CONNECTING)
                        + at("1:M", 61, "MASTER MODE enabled");
        assertThat(textOf(explain(start(1, 0) + start(2, 62), replica)))
                .containsPattern("suggested .* no master");
    }

    @Test
    void late_win_contradicts_a_lost_election() {
        String replica =
                losesMaster(0)
                        + at("1:S", 9, "Starting a failover election for epoch 7.")
                        + at("1:S", 14, "Failover election won: I'm the new master.");
        assertThat(textOf(explain("", replica)))
                .containsPattern("cannot tell .* lost the election .* won it");
    }

    @Test
    void handover_after_a_full_sync_from_an_empty_master_is_not_called_lossless() {
        String replica =
                at("1:S", 0, "Connection with master lost.", CONNECTING)
                        + at(
                                "1:S",
                                1,
                                "Trying a partial resynchronization (request %s:2029)."
                                        .formatted("a".repeat(40)),
                                "Full resync from master: %s:0".formatted("b".repeat(40)),
                                "MASTER <-> REPLICA sync: Finished with success")
                        + at(
                                "1:S",
                                2,
                                "Manual failover user request accepted.",
                                "All master replication stream processed, manual failover can start.",
                                "Failover election won: I'm the new master.")
                        + at(
                                "1:M",
                                2,
                                "Partial resynchronization request from 10.0.0.1:6379 accepted. Sending 0 bytes of backlog starting from offset 1.");
        assertThat(textOf(explain("", replica)))
                .contains("took over", "is probably lost")
                .doesNotContain("No write was lost");
    }

    @Test
    void full_syncs_of_two_replicas_are_not_counted_for_the_first() {
        String miss =
                "Unable to partial resync with replica 10.0.0.%s:6379 for lack of backlog (Replica request was: 374).";
        assertThat(textOf(explain(at("1:M", 0, miss.formatted(2), miss.formatted(3)))))
                .contains(
                        "10.0.0.2:6379 needed a full sync at",
                        "10.0.0.3:6379 needed a full sync at");
    }

    @Test
    void sync_of_another_replica_does_not_fill_the_backlog_of_a_restarted_master() {
        String master =
                at("1:M", 0, "DB loaded from disk: 0.000 seconds")
                        + at(
                                "1:M",
                                5,
                                "Replica 10.0.0.2:6379 asks for synchronization",
                                "Starting BGSAVE for SYNC with target: disk")
                        + at(
                                "1:M",
                                30,
                                "Replica 10.0.0.3:6379 asks for synchronization",
                                "Unable to partial resync with replica 10.0.0.3:6379 for lack of backlog (Replica request was: 374).");
        assertThat(causesOf(explain(master))).doesNotContain(Cause.BACKLOG_TOO_SMALL);
    }

    @Test
    void late_divergence_contradicts_that_no_write_was_lost() {
        String master = at("1:M", 0, "1 of 1 replicas are in sync when shutting down.", EXIT);
        String replica =
                losesMaster(0)
                        + at("1:S", 5, "Failover election won: I'm the new master.")
                        + at(
                                "1:M",
                                900,
                                "Partial resynchronization not accepted: Requested offset for second ID was 900, but I can reply up to 100");
        assertThat(textOf(explain(master, replica)))
                .containsPattern("cannot tell .* No write was lost");
    }

    @Test
    void final_save_is_part_of_the_outage() {
        String master =
                start(1, 0)
                        + at(
                                "1:M",
                                60,
                                "User requested shutdown...",
                                "Saving the final RDB snapshot before exiting.")
                        + at("1:M", 150, EXIT)
                        + start(2, 152);
        assertThat(textOf(explain(master, losesMaster(150))))
                .containsPattern("no master for (about )?92")
                .doesNotContain("disagree");
    }

    @Test
    void start_after_days_is_no_second_shutdown_and_shows_no_outage() {
        Explanation answer =
                explain(
                        start(1, 0)
                                + at("1:M", 60, EXIT)
                                + start(2, 200_000)
                                + at("2:M", 200_001, SYNC_ASKED));
        assertThat(causesOf(answer)).containsExactly(Cause.SHUTDOWN);
        assertThat(textOf(answer)).containsPattern("suggested .* no master for about 55 h");
    }

    @Test
    void late_reboot_event_is_the_same_restart_but_a_second_one_is_not() {
        String master = start(1, 0) + at("1:M", 60, EXIT) + start(2, 61);
        String reboot = "+reboot master m 10.0.0.1 6379";
        String sentinel =
                at("1:X", 0, "+monitor master m 10.0.0.1 6379 quorum 2") + at("1:X", 68, reboot);
        assertThat(causesOf(explain(master, sentinel))).containsExactly(Cause.SHUTDOWN);
        assertThat(causesOf(explain(master, sentinel + at("1:X", 72, reboot))))
                .containsExactly(Cause.SHUTDOWN, Cause.CRASH);
    }

    @Test
    void client_that_demotes_a_master_in_use_is_cited() {
        String inUse = start(1, 0) + at("1:M", 5, SYNC_ASKED);
        String demotion =
                at(
                        "1:S",
                        60,
                        "REPLICAOF 10.0.0.2:6379 enabled (user request from 'id=4 name= db=0')",
                        "MASTER <-> REPLICA sync: Finished with success");
        assertThat(textOf(explain(inUse + demotion))).contains("A client made the master", "undid");
        assertThat(causesOf(explain(start(1, 0) + demotion))).isEmpty();
        assertThat(causesOf(explain(inUse + demotion.replace("name=", "name=sentinel-5e-cmd"))))
                .isEmpty();
    }

    @Test
    void redacted_name_does_not_show_that_a_client_demoted_the_master() {
        String master =
                start(1, 0)
                        + at("1:M", 5, SYNC_ASKED)
                        + at(
                                "1:S",
                                60,
                                "REPLICAOF 10.0.0.2:6379 enabled (user request from 'id=4 laddr=10.0.0.1:6379 name=*redacted* user=*redacted*')",
                                "MASTER <-> REPLICA sync: Finished with success");
        String order = "+convert-to-slave slave 10.0.0.1:6379 10.0.0.1 6379 @ m 10.0.0.2 6379";

        assertThat(textOf(explain(master))).contains("A client or a Sentinel made", "undid");
        assertThat(causesOf(explain(master, at("1:X", 60, order)))).doesNotContain(Cause.DEMOTED);
        assertThat(causesOf(explain(master, at("1:X", 20, order)))).contains(Cause.DEMOTED);
    }

    @Test
    void warning_before_the_banner_belongs_to_the_new_process_of_a_container() {
        for (String warning :
                List.of(
                        "WARNING: Changing databases number from 16 to 1 since we are in cluster mode",
                        "WARNING Memory overcommit must be enabled!")) {
            String master = start(1, 0) + at("1:C", 90, warning) + start(1, 90);
            assertThat(textOf(explain(master, losesMaster(60))))
                    .containsPattern("no master for (about )?30")
                    .doesNotContain("was running");
        }
    }

    @Test
    void recurring_warning_is_one_incident_and_does_not_absorb_others() {
        String tilts =
                IntStream.range(0, 72)
                        .mapToObj(hour -> at("1:X", 3600 * hour, "+tilt #tilt mode entered"))
                        .collect(Collectors.joining());
        Explanation answer = explain(start(1, 0) + start(2, 5000), tilts);
        assertThat(answer.incidents())
                .map(incident -> incident.headline().cause())
                .containsExactly(Cause.CRASH, Cause.TILT);
        assertThat(textOf(answer)).contains("72 times in 71 h");
    }
}
