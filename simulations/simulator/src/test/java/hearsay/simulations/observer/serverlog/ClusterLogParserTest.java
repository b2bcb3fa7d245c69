package hearsay.simulations.observer.serverlog;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.eventlog.ClusterLogEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterLogParserTest {

    private static final String ID = "a".repeat(40);

    /// These lines excuse lost writes, so one that is not recognized causes a false violation.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Configuration change detected. Reconfiguring myself as a replica of ID",
                "Configuration change detected. Reconfiguring myself as a replica of ID ()",
                "Configuration change detected. Reconfiguring myself as a replica of node ID (10.0.0.1:7000) in shard ID",
                "Lost my last slot during slot migration. Reconfiguring myself as a replica of ID (10.0.0.1:7000) in shard ID"
            })
    void recognizes_a_demotion_in_the_wording_of_every_version(String message) {
        assertThat(ClusterLogParser.parse(message.replace("ID", ID)))
                .containsInstanceOf(ClusterLogEvent.Follows.class);
    }

    @Test
    void failover_that_a_valkey_primary_forces_is_a_forced_failover() {
        assertThat(
                        ClusterLogParser.parse(
                                "Forced failover primary request accepted (primary request from 'id=3')."))
                .contains(new ClusterLogEvent.ForcedFailoverAccepted());
    }

    @Test
    void other_messages_are_no_events() {
        assertThat(ClusterLogParser.parse("Ready to accept connections tcp")).isEmpty();
    }
}
