package hearsay.simulations.explain;

import static hearsay.simulations.explain.WrittenLogs.CONNECTING;
import static hearsay.simulations.explain.WrittenLogs.at;
import static hearsay.simulations.explain.WrittenLogs.causesOf;
import static hearsay.simulations.explain.WrittenLogs.explain;
import static hearsay.simulations.explain.WrittenLogs.losesMaster;
import static hearsay.simulations.explain.WrittenLogs.start;
import static hearsay.simulations.explain.WrittenLogs.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.explain.cause.Cause;
import hearsay.simulations.explain.cause.Certainty;
import hearsay.simulations.explain.cause.Finding;
import hearsay.simulations.explain.cause.Statement;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.report.Explanation;
import org.junit.jupiter.api.Test;

/// A statement says no more than its cited lines show.
class EvidenceTest {
    private static final String A = "a".repeat(40);
    private static final String B = "b".repeat(40);
    private static final String C = "c".repeat(40);
    private static final String MASTER = "master m 10.0.0.1 6379";
    private static final String DOWN = at("1:X", 0, "+sdown " + MASTER);
    private static final String ELECTION =
            losesMaster(0) + at("1:S", 9, "Starting a failover election for epoch 7.");

    @Test
    void no_cause_is_shown_by_a_line_about_something_else() {
        var timeline = explain(start(1, 0)).timeline();
        var lines = timeline.all().toList();
        var claim = new Statement(Certainty.SHOWN, "It happened.", lines);
        for (Cause cause : Cause.values()) {
            var finding =
                    new Finding(
                            cause, timeline.writerOf(lines.getFirst()), 0, 0, claim, "", "", true);
            assertThat(finding.statement().certainty()).isEqualTo(Certainty.SUGGESTED);
        }
    }

    @Test
    void votes_are_counted_from_their_lines_and_all_are_cited() {
        String attempt =
                DOWN
                        + at(
                                "1:X",
                                0,
                                "+new-epoch 9",
                                "+try-failover " + MASTER,
                                "+vote-for-leader " + A + " 9",
                                B + " voted for " + A + " 9",
                                C + " voted for " + C + " 8");
        String abort = at("1:X", 10, "-failover-abort-not-elected " + MASTER);

        assertThat(
                        textOf(
                                explain(
                                        "",
                                        attempt
                                                + at("1:X", 0, C + " voted for " + A + " 9")
                                                + abort)))
                .containsPattern("shown .* epoch 9: 3 for aaaaaaaa. .*:8, .*:4, .*:5, .*:7]");
        assertThat(
                        textOf(
                                explain(
                                        "",
                                        attempt
                                                + at("1:X", 0, C + " voted for " + C + " 9")
                                                + abort)))
                .contains("2 for aaaaaaaa, 1 for cccccccc.");
        assertThat(textOf(explain("", DOWN + abort)))
                .contains("was not elected")
                .doesNotContain("votes");
    }

    @Test
    void sentinel_that_gives_up_does_not_show_that_the_replica_stayed_one() {
        assertThat(
                        textOf(
                                explain(
                                        "",
                                        DOWN
                                                + at(
                                                        "1:X",
                                                        9,
                                                        "-failover-abort-slave-timeout "
                                                                + MASTER))))
                .containsPattern("suggested .* gave up")
                .doesNotContain("did not become");
    }

    @Test
    void absent_win_does_not_show_a_lost_election() {
        assertThat(textOf(explain("", ELECTION + at("1:S", 14, CONNECTING))))
                .containsPattern("suggested .* lost the election");
        assertThat(
                        textOf(
                                explain(
                                        "",
                                        ELECTION
                                                + at(
                                                        "1:S",
                                                        14,
                                                        "Currently unable to failover: Failover attempt expired."))))
                .containsPattern("shown .* lost the election.*:4, .*:5]");
    }

    @Test
    void refusal_of_another_candidate_is_no_reason() {
        String candidate =
                at("1:S", 0, "Node configuration loaded, I'm " + A)
                        + ELECTION
                        + at("1:S", 14, CONNECTING);
        String refusal = at("1:M", 9, "Failover auth denied to " + A + " (): its master is up");

        assertThat(textOf(explain("", candidate, refusal))).contains("refused its vote");
        assertThat(textOf(explain("", candidate, refusal.replace(A, B))))
                .doesNotContain("refused its vote");
    }

    @Test
    void sync_loop_without_a_reason_blames_no_setting() {
        String sync = "Full resync from master: " + A + ":100";
        assertThat(textOf(explain(at("1:S", 0, sync) + at("1:S", 9, sync) + at("1:S", 18, sync))))
                .containsPattern("suggested .* kept starting over")
                .doesNotContain("client-output-buffer-limit");
    }

    @Test
    void only_an_empty_copy_from_a_master_shows_that_it_returned_empty() {
        String master =
                start(1, 0)
                        + at(
                                "1:M",
                                1,
                                "Partial resynchronization not accepted: Replication ID mismatch (Replica asked for '"
                                        + A
                                        + "')",
                                "Starting BGSAVE for SYNC");
        String replica =
                at("1:S", 1, "Trying a partial resynchronization (request " + A + ":900).")
                        + at(
                                "1:S",
                                3,
                                "Done loading RDB, keys loaded: 0",
                                "MASTER <-> REPLICA sync: Finished with success");

        assertThat(textOf(explain(master, replica))).containsPattern("shown .* without data");
        assertThat(textOf(explain(master, replica.replace("loaded: 0", "loaded: 70"))))
                .containsPattern("suggested .* without data");
        assertThat(
                        textOf(
                                explain(
                                        master + at("1:S", 2, "Connecting to MASTER 10.0.0.3:6379"),
                                        replica)))
                .contains("without data")
                .doesNotContain("stayed a master");
    }

    @Test
    void winner_that_followed_another_master_contradicts_the_sentinel() {
        String winner =
                at("1:S", 0, "Connecting to MASTER 10.0.0.3:6379")
                        + at("1:M", 5, "MASTER MODE enabled");
        String sentinel = DOWN + at("1:X", 6, "+switch-master m 10.0.0.1 6379 10.0.0.2 6379");
        assertThat(textOf(explain(start(1, -60), winner, start(1, -50), sentinel)))
                .containsPattern("cannot tell .* took over .* replica of another master");
    }

    @Test
    void absence_of_other_failures_does_not_show_whom_a_winner_replaced() {
        assertThat(textOf(explain("", DOWN, at("1:M", 5, "MASTER MODE enabled"))))
                .containsPattern("suggested .* took over .* probably from 10.0.0.1");
    }

    @Test
    void first_of_two_failed_nodes_is_not_taken_for_the_winners_master() {
        String heard = "FAIL message received from " + C + " () about %s ()";
        String winner =
                at(
                                "1:S",
                                7,
                                heard.formatted(A),
                                heard.formatted(B),
                                "Start of election delayed for 587 milliseconds (rank #0, offset 0).")
                        + at("1:S", 8, "Failover election won: I'm the new master.");
        assertThat(explain(winner).incidents().getFirst().failovers())
                .filteredOn(failover -> failover.successor().isPresent())
                .singleElement()
                .matches(failover -> failover.master().id().isEmpty());
    }

    @Test
    void answer_to_its_own_replica_does_not_give_a_node_its_masters_address() {
        var timeline =
                explain(
                                "",
                                at(
                                        "1:S",
                                        0,
                                        CONNECTING,
                                        "Trying a partial resynchronization (request "
                                                + A
                                                + ":900).",
                                        "Partial resynchronization not accepted: Replication ID mismatch (Replica asked for '"
                                                + A
                                                + "')"))
                        .timeline();
        assertThat(timeline.nodes().of("10.0.0.1:6379").log()).isEmpty();
    }

    @Test
    void cluster_outage_has_the_length_of_its_longest_report_and_not_of_its_last() {
        String down = "Cluster state changed: fail";
        String up = "Cluster state changed: ok";
        assertThat(textOf(explain(at("1:S", 0, down) + at("1:S", 2, up), at("2:S", 3, down, up))))
                .contains("from 10:00:00.000 for 2.0 s");
    }

    @Test
    void order_of_a_sentinel_does_not_show_when_it_was_obeyed() {
        String replica = " slave 10.0.0.3:6379 10.0.0.3 6379 @ m 10.0.0.1 6379";
        String sentinel =
                DOWN
                        + at("1:X", 1, "+failover-state-wait-promotion" + replica)
                        + at("1:X", 8, "+promoted-slave" + replica);
        assertThat(textOf(explain("", sentinel)))
                .containsPattern("took over after 10:00:01.000 and before 10:00:08.000.*:2, .*:3]");
    }

    @Test
    void failure_that_a_restarted_node_declares_late_does_not_shift_its_clock() {
        String declares = "Marking node %s () as failing (quorum reached).".formatted(C);
        Explanation answer =
                explain(
                        at("1:M", 28, "Node configuration loaded, I'm " + A)
                                + at("1:M", 30, declares),
                        at("2:M", 15, declares),
                        at(
                                "3:S",
                                15,
                                "FAIL message received from %s () about %s ()".formatted(B, C)));
        assertThat(answer.logs().nodes()).map(NodeLog::clockCorrectionMillis).containsOnly(0L);
    }

    @Test
    void silent_master_is_named_although_no_majority_can_declare_it_failed() {
        String master = at("1:M", 0, "Cluster state changed: ok");
        String outage =
                at("1:S", 9, "Cluster state changed: fail")
                        + at("1:S", 15, "Cluster state changed: ok");

        assertThat(textOf(explain(master, outage)))
                .contains(": cluster down")
                .containsPattern("cannot tell +The master 10.0.0.1 may have stalled");
        assertThat(causesOf(explain(master + at("1:M", 10, "Cluster state changed: fail"), outage)))
                .containsOnly(Cause.CLUSTER_DOWN);
    }
}
