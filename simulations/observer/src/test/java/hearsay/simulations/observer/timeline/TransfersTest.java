package hearsay.simulations.observer.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.port.Log;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.NodeNames;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransfersTest {

    private static final String STARTED = "Full resync from master: 8de1:14";
    private static final String LOADED = "MASTER <-> REPLICA sync: Finished with success";

    /// The time of an entry is its index.
    private final List<EventLogEntry> entries = new ArrayList<>();

    private void log(String node, String... lines) {
        for (String line : lines)
            entries.add(
                    new EventLogEntry(entries.size(), node, Log.Level.NOTICE, new LogLine(line)));
    }

    private void overflowDuringLoad() {
        log("7001", STARTED);
        log(
                "7000",
                "Client id=5 flags=S closed for overcoming of output buffer limits.",
                "Connection with replica 10.0.0.2:7001 lost.");
        log("7001", LOADED);
    }

    private Transfers replica() {
        return new Transfers(Timeline.of(entries, new NodeNames()), "7001");
    }

    @Test
    void a_replica_that_was_dropped_has_not_finished_although_it_logs_a_success() {
        overflowDuringLoad();

        assertThat(replica().endsInSync()).isFalse();
        assertThat(replica().fullSyncs().getFirst().isFinished()).isFalse();
    }

    @Test
    void a_partial_sync_completes_the_sync_of_a_dropped_replica() {
        overflowDuringLoad();
        log("7001", "Successful partial resynchronization with master.");

        assertThat(replica().endsInSync()).isTrue();
        assertThat(replica().fullSyncs().getFirst().isFinished()).isTrue();
    }

    @Test
    void a_replica_that_waits_for_its_snapshot_is_catching_up() {
        log(
                "7001",
                "Connecting to MASTER 10.0.0.1:7000",
                "Trying a partial resynchronization (request a:1).");
        log("7000", "Replica 10.0.0.2:7001 asks for synchronization");

        assertThat(replica().endsSyncing()).isTrue();
        assertThat(replica().isCatchingUp(99)).isTrue();
    }

    @Test
    void only_a_fault_excuses_a_failed_attempt() {
        log("7001", STARTED, STARTED);

        assertThat(replica().keepsFailing(1)).isFalse();
        assertThat(replica().keepsFailing(0)).isTrue();
    }

    @Test
    void a_replica_that_is_dropped_right_after_its_load_has_not_finished() {
        log("7001", STARTED, LOADED);
        log(
                "7000",
                "Client id #5 (replica 10.0.0.2:7001) closed for overcoming of output buffer limits.");

        assertThat(replica().fullSyncs().getFirst().isFinished()).isFalse();
    }

    @Test
    void failovers_that_go_on_ending_its_syncs_after_the_faults_are_a_loop() {
        for (int master = 7002; master <= 7004; master++)
            log("7001", "Connecting to MASTER 10.0.0.1:" + master, STARTED);

        assertThat(replica().keepsFailing(3)).isTrue();
        assertThat(replica().keepsFailing(50)).isFalse();
    }

    @Test
    void a_loop_is_no_progress() {
        overflowDuringLoad();
        overflowDuringLoad();
        log("7001", STARTED);

        assertThat(replica().keepsFailing(50)).isTrue();
    }
}
