package hearsay.simulations.explain;

import static hearsay.simulations.explain.WrittenLogs.at;
import static hearsay.simulations.explain.WrittenLogs.causesOf;
import static hearsay.simulations.explain.WrittenLogs.explain;
import static hearsay.simulations.explain.WrittenLogs.start;
import static hearsay.simulations.explain.WrittenLogs.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.explain.cause.Cause;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A short excerpt of one node's log must not look harmless if it is not.
class SingleLogTest {
    private static final String CONNECTING = "Connecting to MASTER db.example:6379";
    private static final String REQUEST = "Trying a partial resynchronization (request abc:70).";
    private static final String SYNCED = "Successful partial resynchronization with master.";
    private static final String REFUSED = "Error condition on socket for SYNC: Connection refused";
    private static final String NO_LINK =
            "Master is currently unable to PSYNC but should be in the future: -NOMASTERLINK";

    private static String threeTimes(String... messages) {
        return IntStream.range(0, 3)
                .mapToObj(second -> at("1:S", second, messages))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource({
        "FAILED_SYNC, " + NO_LINK,
        "UNREACHABLE, " + REFUSED,
        "UNRESOLVED_NAME, Unable to connect to MASTER: Success",
        "UNEXPLAINED, Unable to connect to MASTER: Too many open files",
        "UNEXPLAINED, Full resync from master: abc:70",
        "UNEXPLAINED, A message of a future version"
    })
    void log_that_ends_without_a_link_is_an_incident(Cause cause, String lastLine) {
        var answer = explain(at("1:S", 0, CONNECTING, lastLine));

        assertThat(causesOf(answer)).containsExactly(cause);
        assertThat(textOf(answer)).contains("no finished sync");
    }

    @Test
    void missing_quorum_is_no_failed_election() {
        String master = " master m 10.0.0.9 6379";
        var answer = explain(at("1:X", 0, "+sdown" + master) + at("1:X", 25, "-sdown" + master));

        assertThat(causesOf(answer)).containsExactly(Cause.NO_QUORUM, Cause.UNREACHABLE);
    }

    @Test
    void sentinel_names_the_role_of_a_node_that_is_down() {
        var answer =
                explain(at("1:X", 0, "+sdown slave 10.0.0.8:6379 10.0.0.8 6379 @ m 10.0.0.9 6379"));

        assertThat(textOf(answer))
                .contains(
                        "The replica 10.0.0.8:6379 stopped answering, which calls for no failover");
    }

    @Test
    void routine_line_can_show_an_unfinished_sync() {
        assertThat(textOf(explain(at("1:S", 0, "MASTER <-> REPLICA sync: Flushing old data"))))
                .contains("no finished sync");
    }

    @Test
    void ip_address_needs_no_lookup() {
        String log =
                at(
                        "1:S",
                        0,
                        "Connecting to MASTER fd00::a:6379",
                        "Unable to connect to MASTER: Invalid argument");

        assertThat(causesOf(explain(log))).containsExactly(Cause.UNEXPLAINED);
    }

    @Test
    void nearby_incident_does_not_hide_a_broken_link() {
        String log = at("1:S", 0, "Asynchronous AOF fsync is taking too long", CONNECTING, NO_LINK);

        assertThat(causesOf(explain(log))).containsExactly(Cause.SLOW_DISK, Cause.FAILED_SYNC);
    }

    @Test
    void attempts_count_although_other_events_separate_them() {
        var answer = explain(threeTimes(CONNECTING, REQUEST, NO_LINK) + at("1:S", 3, SYNCED));

        assertThat(textOf(answer))
                .contains("3 times", "itself a replica")
                .doesNotContain("no finished sync");
    }

    @Test
    void link_that_keeps_breaking_is_an_incident() {
        assertThat(textOf(explain(threeTimes(CONNECTING, REQUEST, SYNCED))))
                .contains("had to reconnect to its master, 3 times");
    }

    @Test
    void replica_may_start_before_its_master() {
        assertThat(causesOf(explain(at("1:S", 0, CONNECTING, REFUSED) + at("1:S", 1, SYNCED))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {CONNECTING, "Replica db.example:6379 asks for synchronization"})
    void peer_with_the_same_port_is_another_node(String line) {
        var timeline = explain(start(1, 0) + at("1:S", 1, line)).timeline();

        assertThat(timeline.nodes().of(timeline.logs().getFirst()).address()).isEmpty();
    }

    @Test
    void failed_fork_explains_a_crash_whatever_its_error() {
        var answer =
                explain(
                        at(
                                "1:S",
                                0,
                                "Can't save in background: fork: Operation not permitted",
                                "Guru Meditation: Replica was unable to write command to disk."));

        assertThat(causesOf(answer)).containsExactly(Cause.FAILED_SAVE, Cause.CRASH);
        assertThat(textOf(answer))
                .contains("log:2, 10.0.0.1.log:1]", "replica-ignore-disk-write-errors");
    }

    @Test
    void fork_without_memory_is_still_described_as_a_fork() {
        var answer =
                explain(at("1:M", 0, "Can't save in background: fork: Cannot allocate memory"));

        assertThat(causesOf(answer)).containsExactly(Cause.OUT_OF_MEMORY);
        assertThat(textOf(answer)).contains("could not fork", "MISCONF", "vm.overcommit_memory");
    }

    @Test
    void failed_save_needs_no_line_of_the_child() {
        assertThat(causesOf(explain(at("1:M", 0, "Background saving error"))))
                .containsExactly(Cause.FAILED_SAVE);
    }

    @Test
    void master_without_replicas_can_be_demoted() {
        String order = "REPLICAOF db.example:6379 enabled (user request from 'id=9')";
        String done = "MASTER <-> REPLICA sync: Finished with success";

        assertThat(causesOf(explain(start(1, 0) + at("1:S", 900, order, done))))
                .containsExactly(Cause.DEMOTED);
        assertThat(causesOf(explain(start(1, 0) + at("1:S", 5, order, done)))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "# Error accepting a client connection: Broken pipe",
                "# A warning of a future version",
                "* Connection with replica 10.0.0.2:6379 lost."
            })
    void unexplained_failure_is_the_answer(String line) {
        var answer = explain("1:M 04 Mar 2026 10:00:00.000 " + line);

        assertThat(textOf(answer)).startsWith("Cannot tell").doesNotContain("no incident");
        assertThat(textOf(answer.during(0, 1))).contains("no incident");
    }

    @Test
    void advice_at_the_start_is_no_failure() {
        String advice = "WARNING Memory overcommit must be enabled!";

        assertThat(textOf(explain(start(1, 0) + at("1:M", 0, advice))))
                .contains("no incident", "That does not rule one out", advice);
    }

    @Test
    void timeline_has_the_lines_that_no_rule_reads() {
        String master = " master m 10.0.0.9 6379";
        String replica = " slave 10.0.0.8:6379 10.0.0.8 6379 @ m 10.0.0.9 6379";
        var answer =
                explain(
                        at(
                                        "1:X",
                                        0,
                                        "+sdown" + master,
                                        "+odown" + master,
                                        "+selected-slave" + replica)
                                + at(
                                        "1:X",
                                        1,
                                        "A message of a future version",
                                        "Error in something"));
        assertThat(textOf(answer))
                .containsPattern("10:00:00\\S* .* \\+selected-slave slave 10.0.0.8")
                .containsPattern("10:00:01\\S* .* A message of a future version")
                .containsPattern("10:00:01\\S* .* Error in something");
    }

    @Test
    void bystander_does_not_show_that_no_replica_could_take_over() {
        String id = "a".repeat(40);
        var answer =
                explain(
                        at(
                                        "1:M",
                                        0,
                                        "Marking node " + id + " as failing (quorum reached).",
                                        "Cluster state changed: fail")
                                + at(
                                        "1:M",
                                        30,
                                        "Clear FAIL state for node "
                                                + "b".repeat(40)
                                                + ": master without slots is reachable again."));
        assertThat(textOf(answer))
                .contains("The log of its replica would tell why", "Log lines not understood: 0")
                .doesNotContain("no eligible replica");
    }
}
