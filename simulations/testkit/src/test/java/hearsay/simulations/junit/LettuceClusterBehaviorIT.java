package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.lettuce.core.KeyValue;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisCommandTimeoutException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode.NodeFlag;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@SuppressWarnings("NullAway.Init") // Injected by the extension.
@HearsayCluster
@DisplayName("Cluster behaviour as seen by Lettuce")
final class LettuceClusterBehaviorIT {

    private static final int SLOT = Cluster.slot("foo");

    private Cluster cluster;

    @Test
    void non_owner_replies_moved() {
        var owner = cluster.master(SLOT);
        withNodeConnection(
                otherMaster(owner),
                redis ->
                        assertThat(catchThrowable(() -> redis.set("foo", "bar")))
                                .isInstanceOf(RedisCommandExecutionException.class)
                                .hasMessage("MOVED " + SLOT + " " + owner.address()));
    }

    @Test
    void cluster_client_handles_ask_during_migration() {
        var from = cluster.master(SLOT);
        var to = otherMaster(from);
        withClusterConnection((_, connection) -> {
            var clusterCommands = connection.sync();
            clusterCommands.set("{foo}1", "one");
            clusterCommands.set("{foo}2", "two");
            var migration = cluster.migrate(SLOT, to).moveKeys("{foo}1");
            withNodeConnection(
                    from,
                    redis -> {
                        assertThat(catchThrowable(() -> redis.get("{foo}1")))
                                .hasMessage("ASK " + SLOT + " " + to.address());
                        assertThat(catchThrowable(() -> redis.mget("{foo}1", "{foo}2")))
                                .hasMessage(
                                        "TRYAGAIN Multiple keys request during rehashing of slot");
                    });
            assertThat(clusterCommands.get("{foo}1")).isEqualTo("one");
            assertThat(clusterCommands.get("{foo}2")).isEqualTo("two");
            migration.finish();
            assertThat(clusterCommands.mget("{foo}1", "{foo}2"))
                    .containsExactly(
                            KeyValue.just("{foo}1", "one"), KeyValue.just("{foo}2", "two"));
        });
    }

    @Test
    void isolated_master_replies_clusterdown_and_resyncs_after_heal() {
        var isolatedMaster = cluster.master(SLOT);
        withNodeConnection(
                isolatedMaster,
                redis -> {
                    redis.set("foo", "before");
                    cluster.isolate(isolatedMaster);
                    cluster.awaitDown(isolatedMaster);
                    assertThat(catchThrowable(() -> redis.set("foo", "lost")))
                            .hasMessage("CLUSTERDOWN The cluster is down");
                    var successor = cluster.awaitFailover(SLOT);
                    withNodeConnection(successor, other -> other.set("foo", "after"));
                    cluster.heal();
                    cluster.awaitHealthy();
                    assertThat(catchThrowable(() -> redis.get("foo")))
                            .hasMessage("MOVED " + SLOT + " " + successor.address());
                    redis.readOnly();
                    assertThat(redis.get("foo")).isEqualTo("after");
                });
    }

    @Test
    void replica_rejects_writes_and_serves_reads() {
        withNodeConnection(
                cluster.replica(SLOT),
                redis ->
                        assertThat(catchThrowable(redis::flushall))
                                .hasMessage(
                                        "READONLY You can't write against a read only replica."));
        withClusterConnection((_, connection) -> {
            var redis = connection.sync();
            redis.set("foo", "bar");
            cluster.awaitReplicated(SLOT);
            connection.setReadFrom(ReadFrom.ANY);
            assertThat(redis.get("foo")).isEqualTo("bar");
        });
    }

    @Test
    void times_out_on_paused_master_and_recovers_after_refresh() {
        withClusterConnection((client, connection) -> {
            connection.sync().set("foo", "before");
            var pausedMaster = cluster.master(SLOT);
            pausedMaster.pause();
            var request = connection.async().set("foo", "meanwhile");
            assertThatThrownBy(() -> request.get(30, TimeUnit.SECONDS))
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(RedisCommandTimeoutException.class);
            var successor = cluster.awaitFailover(SLOT);
            pausedMaster.kill();
            // A request sent to the dead node before Lettuce refreshes its topology waits until it
            // times out.
            client.refreshPartitions();
            assertThat(connection.sync().set("foo", "after")).isEqualTo("OK");
            assertThat(successor.call("GET", "foo").text()).isEqualTo("after");
        });
    }

    /// Uses the configuration that the manual recommends to applications.
    @Test
    void periodic_refresh_and_node_filter_survive_master_crash() {
        var refresh =
                ClusterTopologyRefreshOptions.builder()
                        .enablePeriodicRefresh(Duration.ofSeconds(1))
                        .build();
        var options =
                ClusterClientOptions.builder()
                        .topologyRefreshOptions(refresh)
                        .nodeFilter(node -> !(node.is(NodeFlag.FAIL) && node.hasNoSlots()))
                        .build();
        try (var client = RedisClusterClient.create("redis://" + cluster.address())) {
            client.setOptions(options);
            var redis = client.connect().sync();
            redis.set("foo", "bar");
            cluster.awaitReplicated(SLOT);
            var killedMaster = cluster.killMaster(SLOT);
            assertThat(redis.get("foo")).isEqualTo("bar");
            assertThat(cluster.master(SLOT)).isNotEqualTo(killedMaster);
        }
    }

    private ClusterNode otherMaster(ClusterNode excluded) {
        return cluster.nodes().stream()
                .filter(node -> node.isMaster() && node != excluded)
                .findFirst()
                .orElseThrow();
    }

    private static void withNodeConnection(
            ClusterNode node, Consumer<RedisCommands<String, String>> actions) {
        try (var client = RedisClient.create(RedisURI.create("redis://" + node.address()));
                var connection = client.connect()) {
            actions.accept(connection.sync());
        }
    }

    /// Returns a URI with a short timeout. By default Lettuce waits a minute for a paused node,
    /// even for a topology refresh.
    private RedisURI uri() {
        var uri = RedisURI.create("redis://" + cluster.address());
        uri.setTimeout(Duration.ofSeconds(2));
        return uri;
    }

    private void withClusterConnection(
            BiConsumer<RedisClusterClient, StatefulRedisClusterConnection<String, String>>
                    actions) {
        var refresh =
                ClusterTopologyRefreshOptions.builder().enableAllAdaptiveRefreshTriggers().build();
        var options =
                ClusterClientOptions.builder()
                        .topologyRefreshOptions(refresh)
                        .timeoutOptions(TimeoutOptions.enabled(Duration.ofMillis(500)))
                        .maxRedirects(10)
                        .build();
        try (var client = RedisClusterClient.create(uri())) {
            client.setOptions(options);
            try (var connection = client.connect()) {
                actions.accept(client, connection);
            }
        }
    }
}
