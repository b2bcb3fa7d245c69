package hearsay.sentinel.command;

import static hearsay.sentinel.harness.SentinelHarness.FAILOVER_TIMEOUT_MILLIS;
import static hearsay.sentinel.harness.SentinelHarness.MASTER;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.rules.RuleName;
import hearsay.node.version.ServerVersion;
import hearsay.sentinel.harness.SentinelHarness;
import hearsay.sentinel.rules.SentinelRuleVariants;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SentinelVersionsTest {

    @ParameterizedTest
    @CsvSource({"REDIS_7_2_11, false", "VALKEY_8_0_9, true"})
    void valkey_uses_the_term_primary_for_master(ServerVersion version, boolean isSupported) {
        var table = SentinelCommands.table(new UnboundSentinelApi(), version, List.of());
        for (var name :
                List.of(
                        "primary",
                        "primaries",
                        "get-primary-addr-by-name",
                        "is-primary-down-by-addr"))
            assertThat(table.findByFullName("sentinel|" + name) != null).isEqualTo(isSupported);

        var sentinel = newHarness(version).sentinels.getFirst();
        var option = List.of("primary-reboot-down-after-period", "1000");
        assertThat(sentinel.core().set(MASTER, option, sentinel.now()).error() == null)
                .isEqualTo(isSupported);
    }

    @ParameterizedTest
    @CsvSource({"VALKEY_8_1_7, false", "VALKEY_9_0_3, true"})
    void valkey_9_aborts_a_stuck_failover_command(ServerVersion version, boolean expectsAbort) {
        var harness = newHarness(version);
        var stuckNode = harness.nodes.getLast();
        stuckNode.failingOver = true;
        harness.advance(FAILOVER_TIMEOUT_MILLIS);
        assertThat(stuckNode.countReceived("FAILOVER ABORT")).isZero();
        harness.advance(25_000);
        assertThat(stuckNode.countReceived("FAILOVER ABORT") > 0).isEqualTo(expectsAbort);
    }

    private static SentinelHarness newHarness(ServerVersion version) {
        var harness = new SentinelHarness(1);
        harness.rules = SentinelRuleVariants.of(RuleName.REDIS, version.differences());
        harness.addNodes(1);
        harness.sentinel(harness.newSettings(1));
        harness.sentinels.getFirst().start();
        harness.advance(1_000);
        return harness;
    }
}
