package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import hearsay.simulations.junit.LoggedCommand.Delivery;
import hearsay.simulations.junit.LoggedCommand.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisMovedDataException;

/// Client faults across the nodes of a group. `ClientFaultContract` covers single connections.
final class ClientFaultsIT {

    @Test
    @HearsayCluster
    void count_covers_the_cluster_and_ignores_redirections(Cluster cluster) {
        var log = cluster.recordCommands().command("INCR");
        var fault = cluster.inject(ClientFault.dropReply().command("INCR").skip(1).times(1));
        var ownerOfA = cluster.master(Cluster.slot("a"));
        var ownerOfB = cluster.master(Cluster.slot("b"));
        try (var wrongNode = new Jedis(ownerOfB.host(), ownerOfB.port());
                var jedis = new JedisCluster(HostAndPort.from(cluster.address()))) {
            assertThatThrownBy(() -> wrongNode.incr("a"))
                    .isInstanceOf(JedisMovedDataException.class);
            jedis.incr("a");
            jedis.incr("b");
        }
        assertThat(log.list())
                .map(
                        LoggedCommand::port,
                        LoggedCommand::outcome,
                        LoggedCommand::delivery,
                        LoggedCommand::faultId)
                .containsExactly(
                        tuple(ownerOfB.port(), Outcome.REJECTED, Delivery.DELIVERED, 0L),
                        tuple(ownerOfA.port(), Outcome.EXECUTED, Delivery.DELIVERED, 0L),
                        tuple(ownerOfB.port(), Outcome.EXECUTED, Delivery.LOST, fault.id()),
                        tuple(ownerOfB.port(), Outcome.EXECUTED, Delivery.DELIVERED, 0L));
        assertThat(cluster.eventLog()).contains("drop-reply hit incr");
    }

    @Test
    @HearsaySentinel(replicas = 1, downAfterMillis = 500)
    void faults_on_everything_spare_replicas_and_sentinels(Sentinels sentinels) {
        var log = sentinels.recordCommands();
        var refusal = sentinels.inject(ClientFault.refuseConnections());
        var reset = sentinels.inject(ClientFault.resetConnection().optional());
        var oldMaster = sentinels.killMaster();
        var master = sentinels.awaitFailover();
        oldMaster.restart();
        oldMaster.call("REPLICAOF", master.host(), Integer.toString(master.port()));
        master.call("SET", "a", "1");
        sentinels.awaitHealthy();
        assertThat(refusal.matched() + reset.matched()).isZero();
        assertThat(log.list()).isEmpty();

        var sentinel = HostAndPort.from(sentinels.addresses().getFirst());
        assertThatThrownBy(() -> new Jedis(sentinel).ping())
                .isInstanceOf(JedisConnectionException.class);
        sentinels.heal();
        assertThat(sentinels.injectedFaults()).isEmpty();
        try (var jedis = new Jedis(sentinel)) {
            assertThat(jedis.ping()).isEqualTo("PONG");
        }
    }

    @Test
    @HearsayRedis
    void event_log_keeps_the_order_of_commands_and_faults_within_a_millisecond(Redis redis) {
        var expected = new ArrayList<String>();
        try (var jedis = new Jedis(redis.host(), redis.port())) {
            for (int i = 1; i <= 50; i++) {
                jedis.incr("n");
                redis.inject(ClientFault.silence().key("k" + i).optional()).end();
                expected.addAll(List.of("INCR n -> " + i + " ", "silence key=k" + i + "\n"));
            }
        }
        assertThat(redis.eventLog()).containsSubsequence(expected);
    }

    @Test
    void fault_that_never_fired_is_reported_even_after_heal() {
        var redis = Redis.start();
        redis.inject(ClientFault.dropReply().key("typo"));
        redis.inject(ClientFault.silence().optional());
        redis.heal();
        assertThatThrownBy(redis::close)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("drop-reply key=typo")
                .hasMessageNotContaining("silence");
    }
}
