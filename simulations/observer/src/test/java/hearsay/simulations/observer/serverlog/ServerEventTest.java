package hearsay.simulations.observer.serverlog;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerEventTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    FULL_SYNC_STARTED  | ''   | Full resync from primary: 8de1:14
                    FULL_SYNC_STARTED  | ''   | Dual channel replication: PSYNC is not possible, initialize RDB channel.
                    FULL_SYNC_LOADED   | ''   | MASTER <-> REPLICA sync: Finished with success
                    FULL_SYNC_LOADED   | ''   | PRIMARY <-> REPLICA sync: Finished with success
                    OTHER              | ''   | Background saving terminated by signal 10
                    MASTER_LINK_LOST   | ''   | Connection with primary lost.
                    SYNC_REQUESTED     | 7001 | Replica [::1]:7001 asks for synchronization
                    REPLICA_LINK_LOST  | 7001 | Connection with replica redis-1.redis:7001 lost.
                    REPLICA_TIMED_OUT  | 7001 | Disconnecting timedout replica (full sync): 10.0.0.2:7001
                    REPLICA_OVERFLOWED | 7001 | Client id #5 (replica 10.0.0.2:7001) scheduled to be closed ASAP for overcoming of output buffer limits.
                    REPLICA_OVERFLOWED | ''   | Client id=5 addr=10.0.0.2:41000 flags=S closed for overcoming of output buffer limits.
                    OTHER              | ''   | Client id=5 addr=10.1.0.2:41000 flags=P closed for overcoming of output buffer limits.
                    """)
    void messages_about_syncs_have_a_type_and_may_name_a_replica(
            ServerEvent event, String replica, String message) {
        assertThat(ServerEvent.parse(message)).isEqualTo(event);
        assertThat(ServerEvent.replicaOf(message).orElse("")).isEqualTo(replica);
    }

    @ParameterizedTest
    @CsvSource({"MASTER", "PRIMARY"})
    void both_products_name_the_master_of_a_replica(String word) {
        assertThat(
                        ServerEvent.masterOf("Connecting to " + word + " 10.0.0.1:7000")
                                .orElseThrow()
                                .port())
                .isEqualTo(7000);
    }
}
