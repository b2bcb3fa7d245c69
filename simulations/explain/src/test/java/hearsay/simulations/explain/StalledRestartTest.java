package hearsay.simulations.explain;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.explain.cause.Certainty;
import hearsay.simulations.explain.cause.Statement;
import hearsay.simulations.explain.read.Timeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A master restarts, stalls until it has been replaced, and then logs that the cluster is up.
class StalledRestartTest {

    private static final List<String> MASTER =
            """
            1:M 01 Jan 2026 00:00:00.050 * Running mode=cluster, port=7001.
            1:M 01 Jan 2026 00:00:00.050 * Ready to accept connections tcp
            1:M 01 Jan 2026 00:00:02.057 * Cluster state changed: ok
            2:C 01 Jan 2026 00:00:09.150 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo
            2:C 01 Jan 2026 00:00:09.150 * Redis version=7.2.11, bits=64, commit=00000000, modified=0, pid=2, just started
            2:M 01 Jan 2026 00:00:09.150 * Running mode=cluster, port=7001.
            2:M 01 Jan 2026 00:00:09.150 * Node configuration loaded, I'm %s
            2:M 01 Jan 2026 00:00:09.150 * Ready to accept connections tcp
            2:M 01 Jan 2026 00:00:13.653 * Cluster state changed: ok
            2:M 01 Jan 2026 00:00:13.654 * Configuration change detected. Reconfiguring myself as a replica of %s ()
            2:S 01 Jan 2026 00:00:13.654 * Connecting to MASTER 10.0.0.4:7004
            """
                    .formatted("a".repeat(40), "b".repeat(40))
                    .lines()
                    .toList();

    private static final List<String> REPLICA =
            """
            3:S 01 Jan 2026 00:00:01.000 * Connecting to MASTER 10.0.0.1:7001
            3:S 01 Jan 2026 00:00:09.150 * Connection with master lost.
            3:S 01 Jan 2026 00:00:12.513 * FAIL message received from %s () about %s ()
            3:S 01 Jan 2026 00:00:13.236 * Failover election won: I'm the new master.
            """
                    .formatted("c".repeat(40), "a".repeat(40))
                    .lines()
                    .toList();

    @Test
    void master_that_yields_at_once_has_not_come_back() {
        assertThat(explain(Map.of("old", MASTER.subList(0, 9))))
                .anyMatch(text -> text.contains("was back as a master"));
        assertThat(explain(Map.of("old", MASTER)))
                .noneMatch(text -> text.contains("was back as a master"));
    }

    @Test
    void comeback_that_rests_on_the_end_of_an_excerpt_is_only_suggested() {
        var excerpt = new ArrayList<>(MASTER.subList(0, 9));
        assertThat(certaintyOfComeback(excerpt)).isEqualTo(Certainty.SUGGESTED);

        excerpt.add(
                "2:M 01 Jan 2026 00:00:14.000 * Replica 10.0.0.4:7004 asks for synchronization");
        assertThat(certaintyOfComeback(excerpt)).isEqualTo(Certainty.SHOWN);
    }

    @Test
    void restart_and_failover_are_one_failure() {
        assertThat(explain(Map.of("old", MASTER, "new", REPLICA)))
                .anyMatch(text -> text.contains("took over at 00:00:13.236"))
                .anyMatch(text -> text.matches(".*lost its connection.*heard that it had failed.*"))
                .noneMatch(text -> text.matches("It (was back|answered again).*"));
    }

    private static Certainty certaintyOfComeback(List<String> log) {
        return statementsOf(Map.of("old", log))
                .filter(statement -> statement.text().contains("was back as a master"))
                .findFirst()
                .orElseThrow()
                .certainty();
    }

    private static List<String> explain(Map<String, List<String>> logs) {
        return statementsOf(logs).map(Statement::text).toList();
    }

    private static Stream<Statement> statementsOf(Map<String, List<String>> logs) {
        return Explanations.of(logs, Timeouts.UNKNOWN).incidents().stream()
                .flatMap(incident -> incident.statements().stream());
    }
}
