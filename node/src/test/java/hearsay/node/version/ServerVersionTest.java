package hearsay.node.version;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.version.Difference;
import hearsay.node.TestNetwork;
import hearsay.node.TestNode;
import hearsay.node.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerVersionTest {

    @ParameterizedTest
    @CsvSource({
        "redis-7.2, redis_version, 7.2.11",
        "redis-7.2.11, redis_version, 7.2.11",
        "valkey-8.1, valkey_version, 8.1.7",
        "valkey-9.1.0, valkey_version, 9.1.0"
    })
    void info_reports_emulated_version_number(String version, String field, String number) {
        assertThat(new TestNetwork(version).host(7000).call("INFO server"))
                .contains(field + ":" + number);
    }

    @Test
    void rejects_unsupported_patch_release() {
        assertThatThrownBy(() -> new TestNode("--hearsay-version", "redis-7.2.9"))
                .isInstanceOfSatisfying(
                        ConfigException.class,
                        error -> assertThat(error.text()).contains("redis-7.2.11"));
    }

    @Test
    void name_with_two_numbers_is_the_newest_patch() {
        assertThat(ServerVersion.fromId("redis-7.2")).contains(ServerVersion.DEFAULT);
        assertThat(ServerVersion.DEFAULT.id()).isEqualTo("redis-7.2.11");
        assertThat(ServerVersion.fromId("Valkey-8.0")).contains(ServerVersion.VALKEY_8_0_9);
        assertThat(ServerVersion.fromId("valkey-8.0.1")).contains(ServerVersion.VALKEY_8_0_1);
    }

    @Test
    void valkey_versions_differ_in_election_rules() {
        assertThat(ServerVersion.VALKEY_8_0_9.differences())
                .doesNotContain(Difference.NO_WAIT_BETWEEN_VOTES);
        assertThat(ServerVersion.VALKEY_8_1_7.differences())
                .contains(Difference.NO_WAIT_BETWEEN_VOTES)
                .doesNotContain(Difference.ELECTION_DELAY_SCALES);
        assertThat(ServerVersion.VALKEY_9_0_3.differences())
                .contains(Difference.ELECTION_DELAY_SCALES)
                .doesNotContain(Difference.BEST_REPLICA_DOES_NOT_WAIT);
        assertThat(ServerVersion.VALKEY_9_1_0.differences())
                .contains(Difference.BEST_REPLICA_DOES_NOT_WAIT);
    }
}
