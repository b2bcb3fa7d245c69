package hearsay.simulations.dev.real;

import static hearsay.simulations.dev.real.ScriptedServer.bulk;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.dev.real.SentinelDeployment.Kind;
import hearsay.tiers.Eventually;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the Sentinel rules that determine how long a failover takes, on both a Hearsay Sentinel
/// and a redis-sentinel. The monitored nodes and the other Sentinels are fakes.
@DisplayName("A Sentinel, ours or Redis',")
final class SentinelRulesIT {

    private static final String VOTER_ID = "a".repeat(40);

    @ParameterizedTest
    @EnumSource(Kind.class)
    @DisplayName("requests votes in the current epoch, not in its failover's epoch")
    void requests_votes_in_current_epoch(Kind kind) throws Exception {
        try (var master = FakeRedis.master();
                var voter = new ScriptedServer(request -> voterReply(request, "*", 0));
                var sentinel = SentinelUnderIT.start(kind, master.port(), 2)) {
            sentinel.publishHello(VOTER_ID, voter.port(), 0, master.port());
            String id = sentinel.call("SENTINEL MYID");
            Eventually.holds(() -> assertThat(voter.requests()).contains("PING"));
            sentinel.set("down-after-milliseconds", 300);
            master.close();
            Eventually.holds(() -> assertThat(voteRequests(voter)).contains("1 " + id));
            // Meanwhile, another master's failover has raised the epoch.
            sentinel.publishHello(VOTER_ID, voter.port(), 9, master.port());
            Eventually.holds(() -> assertThat(voteRequests(voter)).contains("9 " + id));
            assertThat(sentinel.events()).doesNotContain("+elected-leader");
            voter.setScript(request -> voterReply(request, id, 9));
            Eventually.holds(() -> assertThat(sentinel.events()).contains("+elected-leader"));
        }
    }

    /// Replies as a Sentinel that considers the master down and voted for `leader` in `epoch`.
    private static String voterReply(List<String> request, String leader, long epoch) {
        return switch (request.getFirst().toUpperCase(Locale.ROOT)) {
            case "PING" -> "+PONG\r\n";
            case "SENTINEL" -> "*3\r\n:1\r\n" + bulk(leader) + ":" + epoch + "\r\n";
            default -> "+OK\r\n";
        };
    }

    /// Returns the epoch and candidate of each is-master-down-by-addr request.
    private static List<String> voteRequests(ScriptedServer voter) {
        return voter.requests().stream()
                .filter(line -> line.toLowerCase(Locale.ROOT).contains("is-master-down-by-addr"))
                .map(line -> line.replaceFirst("^(\\S+ ){4}", ""))
                .toList();
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    @DisplayName(
            "with parallel-syncs 1, lets a replica that ignores SLAVEOF block all others for two failover-timeouts")
    void replica_ignoring_slaveof_delays_the_others(Kind kind) throws Exception {
        try (var master = FakeRedis.master();
                var successor = master.addReplica(1, true);
                var firstStuckReplica = master.addReplica(100, false);
                var secondStuckReplica = master.addReplica(100, false);
                var sentinel =
                        SentinelUnderIT.start(kind, master.port(), 1, "failover-timeout 4000")) {
            sentinel.call("SENTINEL DEBUG slave-reconf-timeout 500");
            sentinel.call("SENTINEL DEBUG info-period 500");
            Eventually.holds(() ->
                    assertThat(
                                    sentinel.callForPretty(
                                            "SENTINEL REPLICAS " + SentinelUnderIT.MASTER_NAME))
                            .contains("\"slave-priority\" => \"1\""));
            sentinel.set("down-after-milliseconds", 1000);
            master.close();
            Eventually.holds(() -> assertThat(sentinel.events()).contains("+switch-master"));
            assertThat(sentinel.events())
                    .containsSubsequence(
                            "+promoted-slave",
                            "+slave-reconf-sent",
                            "+failover-end-for-timeout",
                            "+failover-end",
                            "+slave-reconf-sent-be",
                            "+switch-master")
                    .containsOnlyOnce("+slave-reconf-sent")
                    .doesNotContain("-slave-reconf-sent-timeout");
            assertThat(successor.slaveofCount()).isEqualTo(1);
            // The last SLAVEOF is never sent, because its connection is closed with the old
            // configuration.
            Eventually.holds(() -> assertThat(sentinel.events()).contains("+fix-slave-config"));
            Eventually.holds(() ->
                    assertThat(
                                    List.of(
                                            firstStuckReplica.connectionsBeforeSlaveof(),
                                            secondStuckReplica.connectionsBeforeSlaveof()))
                            .containsExactlyInAnyOrder(1L, 2L));
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    @DisplayName("forgets another Sentinel that announces an invalid address")
    void forgets_sentinel_with_invalid_address(Kind kind) throws Exception {
        try (var master = FakeRedis.master();
                var sentinel = SentinelUnderIT.start(kind, master.port(), 2)) {
            sentinel.publishHello(VOTER_ID, FreePorts.reserveWithBuses(), 0, master.port());
            assertThat(sentinel.call("INFO sentinel")).contains("sentinels=2");
            sentinel.publishHello(VOTER_ID, 70_000, 0, master.port());
            assertThat(sentinel.call("INFO sentinel")).contains("sentinels=1");
            assertThat(sentinel.events()).contains("+sentinel-address-switch");
        }
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    @DisplayName("shows a master that rejects its password as disconnected")
    void master_rejecting_password_is_flagged_disconnected(Kind kind) throws Exception {
        try (var master = new ScriptedServer(_ -> "-NOAUTH Authentication required.\r\n");
                var sentinel = SentinelUnderIT.start(kind, master.port(), 1, "auth-pass wrong")) {
            Eventually.holds(() ->
                    assertThat(
                                    sentinel.callForPretty(
                                            "SENTINEL MASTER " + SentinelUnderIT.MASTER_NAME))
                            .contains("\"master,disconnected\""));
        }
    }
}
