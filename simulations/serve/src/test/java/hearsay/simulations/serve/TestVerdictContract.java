package hearsay.simulations.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.SocketTimeoutException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.exceptions.JedisException;

/// The verdict on 30 ordinary tests of failure handling, and on ten whose fault misses the
/// application. Each heading names the public project whose tests gave the ideas; no code is
/// theirs.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
@SuppressWarnings("NullAway.Init") // Each test calls start.
abstract class TestVerdictContract {
    private static final int TIMEOUT_MILLIS = 300;

    private final ApiClient api = new ApiClient();
    private TestGroup group;
    private UnifiedJedis app;

    abstract String server();

    @AfterEach
    void removeGroup() {
        if (app == null) return;
        app.close();
        api.send("DELETE", group.path(), "");
    }

    @AfterAll
    void stop() {
        api.close();
    }

    // --- redis-rb/redis-client (Toxiproxy)

    @Test
    void command_fails_when_the_server_goes_down() {
        start("type: single");
        app.ping();
        int fault = group.inject("fault: crash");
        assertFails(() -> app.ping());
        group.end(fault);
        assertThat(complaints()).isEmpty();
    }

    @Test
    void first_connection_fails_while_the_server_is_down() {
        start("type: single");
        int fault = group.inject("fault: crash");
        assertFails(() -> app.ping());
        group.end(fault);
        // The test is right, but looks like one whose application has the wrong address.
        assertDoubt("no-application");
    }

    @Test
    void first_connection_times_out() {
        start("type: single");
        group.inject("fault: pause");
        timesOut(client -> client.get("b"));
        assertThat(complaints()).isEmpty();
    }

    @Test
    void open_connection_times_out() {
        start("type: single");
        try (var client = group.connect()) {
            client.ping();
            group.inject("fault: pause");
            client.getConnection().setSoTimeout(TIMEOUT_MILLIS);
            assertFails(() -> client.ping());
        }
        assertThat(complaints()).isEmpty();
    }

    @Test
    void slow_request_times_out() {
        start("type: single");
        app.set("b", "1");
        group.inject("fault: delay-command, by: 1m");
        timesOut(client -> client.get("b"));
        assertThat(complaints()).isEmpty();
    }

    @Test
    void missing_reply_times_out() {
        start("type: single");
        app.set("b", "1");
        group.inject("fault: drop-reply, then: keep-open");
        timesOut(client -> client.get("b"));
        assertThat(complaints()).isEmpty();
    }

    // --- Shopify/semian (Toxiproxy)

    @Test
    void slow_replies_fail_repeatedly() {
        start("type: single");
        app.set("b", "1");
        group.inject("fault: delay-reply, by: 1m");
        timesOut(client -> client.get("b"));
        timesOut(client -> client.get("b"));
        assertThat(complaints()).isEmpty();
    }

    @Test
    void reset_is_a_connection_error() {
        start("type: single");
        app.set("b", "1");
        group.inject("fault: reset-connection");
        assertFails(() -> app.get("b"));
        assertThat(complaints()).isEmpty();
    }

    @Test
    void full_memory_rejects_a_write() {
        start("type: single");
        group.inject("fault: send, command: 'CONFIG SET maxmemory 1'");
        assertFails(() -> app.set("b", "1"));
        assertThat(complaints()).isEmpty();
    }

    @Test
    void full_memory_rejects_a_script() {
        start("type: single");
        group.inject("fault: error-reply, error: 'OOM full', command: EVAL");
        assertFails(() -> app.eval("return 1"));
        assertThat(complaints()).isEmpty();
    }

    @Test
    void reads_recover_after_a_hang() {
        start("type: single");
        app.set("b", "1");
        int fault = group.inject("fault: pause");
        timesOut(client -> client.get("b"));
        group.end(fault);
        assertThat(app.get("b")).isEqualTo("1");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void timeout_of_a_read_is_followed_by_no_write() {
        start("type: single");
        group.inject("fault: delay-reply, by: 1m");
        timesOut(client -> client.get("b"));
        assertThat(group.get("/executions?command=SET&key=b").getInt("executions")).isZero();
        assertThat(complaints()).isEmpty();
    }

    @Test
    void write_times_out_after_a_reconnection() {
        start("type: single");
        app.set("b", "1");
        app.close();
        int fault = group.inject("fault: pause");
        timesOut(client -> client.set("b", "2"));
        group.end(fault);
        assertThat(complaints()).isEmpty();
    }

    // --- debezium/debezium-server (Testcontainers)

    @Test
    void record_sent_during_a_pause_arrives() {
        start("type: single");
        app.set("b", "1");
        int fault = group.inject("fault: pause");
        timesOut(client -> client.rpush("records", "1"));
        group.end(fault);
        assertThat(app.rpush("records", "1")).isPositive();
        assertThat(complaints()).isEmpty();
    }

    @Test
    void record_is_retried_when_memory_is_free() {
        start("type: single");
        group.inject("fault: error-reply, error: 'OOM full', times: 1");
        retry(() -> app.rpush("records", "1"));
        assertThat(group.call(group.port(), "LLEN records")).isEqualTo("1");
        assertThat(complaints()).isEmpty();
    }

    // --- Examples of resilience tests with Testcontainers

    @Test
    void write_survives_a_restart() {
        start("type: single, config: ['appendonly yes', 'appendfsync always']");
        app.set("b", "1");
        app.close();
        group.inject("fault: restart");
        assertThat(group.call(group.port(), "GET b")).isEqualTo("1");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void client_reconnects_after_a_stop() {
        start("type: single");
        app.set("b", "1");
        group.end(group.inject("fault: stop"));
        retry(() -> app.set("b", "1"));
        assertThat(app.get("b")).isEqualTo("1");
        assertThat(complaints()).isEmpty();
    }

    // --- The online store of Fabra (Testcontainers)

    @Test
    void store_fails_while_the_server_is_stopped() {
        start("type: single");
        app.set("b", "1");
        group.inject("fault: stop");
        assertFails(() -> app.get("b"));
        assertFails(() -> app.get("b"));
        assertThat(complaints()).isEmpty();
    }

    @Test
    void store_recovers_after_an_outage() {
        start("type: single");
        app.set("b", "1");
        int fault = group.inject("fault: crash");
        assertFails(() -> app.get("b"));
        group.end(fault);
        app.set("b", "1");
        assertThat(app.get("b")).isEqualTo("1");
        assertThat(complaints()).isEmpty();
    }

    // --- redisson/redisson (Testcontainers)

    @Test
    void lock_is_lost_in_a_restart() {
        start("type: single");
        app.setnx("lock", "me");
        group.inject("fault: restart");
        assertThat(retry(() -> app.del("lock"))).isZero();
        assertThat(complaints()).isEmpty();
    }

    @Test
    void blocked_consumer_reattaches_after_a_restart() {
        start("type: single");
        var taken = CompletableFuture.runAsync(() -> assertFails(() -> app.blpop(0, "jobs")));
        group.await("until: blocked, clients: 1");
        group.inject("fault: restart");
        taken.join();
        app.rpush("jobs", "1");
        assertThat(app.blpop(1, "jobs")).contains("1");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void subscriber_reattaches_after_a_restart() {
        start("type: single");
        subscribe();
        group.inject("fault: restart");
        retry(this::subscribe);
        assertThat(group.call(group.port(), "PUBLISH news 1")).isEqualTo("1");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void cluster_client_follows_a_crash() {
        start("type: cluster, replicas: 1, nodeTimeout: 1s");
        app.set("b", "1");
        group.await("until: replicated");
        group.inject("fault: crash, target: 'master of key b'");
        group.await("until: failover, key: b");
        assertThat(retry(() -> app.get("b"))).isEqualTo("1");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void cluster_client_follows_an_ordered_failover() {
        start("type: cluster, replicas: 1, nodeTimeout: 1s");
        app.set("b", "1");
        group.inject("fault: failover, target: 'master of key b'");
        assertThat(retry(() -> app.get("b"))).isEqualTo("1");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void cluster_client_follows_a_moved_slot() {
        start("type: cluster, replicas: 0, nodeTimeout: 1m");
        app.set("b", "1");
        group.inject("fault: reshard, slots: '3300', target: 'master of key a'");
        assertThat(app.get("b")).isEqualTo("1");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void cluster_client_outlives_a_replica() {
        start("type: cluster, replicas: 1, nodeTimeout: 1s");
        app.set("b", "1");
        group.inject("fault: crash, target: 'any replica of slot 3300'");
        assertThat(app.get("b")).isEqualTo("1");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void queue_survives_a_crash_in_a_cluster() {
        start("type: cluster, replicas: 1, nodeTimeout: 1s");
        app.rpush("b", "1");
        group.await("until: replicated");
        group.inject("fault: stop, target: 'master of key b'");
        group.await("until: failover, key: b");
        assertThat(retry(() -> app.blpop(1, "b"))).contains("1");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void sentinel_client_follows_a_crash() {
        // Several Sentinels could split their votes, and would retry only after the wait has ended.
        start("type: sentinel, sentinels: 1, downAfter: 1s");
        app.set("b", "1");
        group.await("until: replicated");
        group.inject("fault: crash, target: master");
        group.await("until: failover");
        reconnect();
        assertThat(app.get("b")).isEqualTo("1");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void queue_survives_a_sentinel_failover() {
        start("type: sentinel, downAfter: 1s");
        app.rpush("b", "1");
        group.await("until: replicated");
        group.inject("fault: failover");
        reconnect();
        assertThat(app.blpop(1, "b")).contains("1");
        assertThat(complaints()).isEmpty();
    }

    @Test
    void subscriber_reattaches_after_a_failover() {
        start("type: managed, downAfter: 1m");
        subscribe();
        group.inject("fault: failover");
        retry(this::subscribe);
        assertThat(complaints()).isEmpty();
    }

    // --- Faults that miss the application

    @Test
    void application_uses_another_address() {
        start("type: single");
        group.inject("fault: pause");
        assertThat(complaints()).isNotEmpty();
    }

    @Test
    void only_the_test_sends_commands() {
        start("type: single");
        group.call(group.port(), "SET b 1");
        group.inject("fault: restart");
        group.call(group.port(), "GET b");
        assertThat(complaints()).isNotEmpty();
    }

    @Test
    void wrong_shard_is_paused() {
        start("type: cluster, replicas: 0, nodeTimeout: 1m");
        app.set("b", "1");
        group.inject("fault: pause, target: 'master of key a'");
        assertThat(app.get("b")).isEqualTo("1");
        assertDoubt("other-shard");
    }

    @Test
    void wrong_shard_crashes() {
        start("type: cluster, replicas: 0, nodeTimeout: 1m");
        app.set("b", "1");
        group.inject("fault: crash, target: 'master of key a'");
        assertThat(app.get("b")).isEqualTo("1");
        assertDoubt("other-shard");
    }

    @Test
    void wrong_shard_fails_over() {
        start("type: cluster, replicas: 1, nodeTimeout: 1s");
        app.set("b", "1");
        group.inject("fault: failover, target: 'master of key a'");
        assertThat(app.get("b")).isEqualTo("1");
        assertDoubt("other-shard");
    }

    @Test
    void pause_ends_before_the_first_connection() {
        start("type: single");
        group.end(group.inject("fault: pause"));
        app.set("b", "1");
        assertThat(app.get("b")).isEqualTo("1");
        assertDoubt("missed-fault");
    }

    @Test
    void restart_precedes_the_first_connection() {
        start("type: single");
        group.inject("fault: restart");
        app.set("b", "1");
        assertThat(app.get("b")).isEqualTo("1");
        assertDoubt("missed-fault");
    }

    @Test
    void pause_falls_between_two_commands() {
        start("type: single");
        app.set("b", "1");
        group.end(group.inject("fault: pause"));
        assertThat(app.get("b")).isEqualTo("1");
        assertDoubt("missed-fault");
    }

    @Test
    void pause_follows_the_last_command() {
        start("type: single");
        app.set("b", "1");
        assertThat(app.get("b")).isEqualTo("1");
        group.inject("fault: pause");
        assertThat(complaints()).isNotEmpty();
    }

    @Test
    void fault_names_a_command_that_is_not_sent() {
        start("type: single");
        group.inject("fault: drop-reply, command: INCR");
        app.incrBy("b", 1);
        assertThat(complaints()).isNotEmpty();
    }

    // --- Further cases, in which a correct and a mistaken test can leave the same evidence

    @Test
    void restart_that_breaks_only_an_idle_connection_is_doubted() {
        start("type: single");
        app.set("b", "1");
        group.inject("fault: restart");
        assertDoubt("missed-fault");
    }

    @Test
    void crash_before_the_first_connection_has_a_warning() {
        start("type: single");
        group.end(group.inject("fault: crash"));
        app.set("b", "1");
        assertOnlyWarning("unseen-attempt");
    }

    @Test
    void crash_after_the_last_command_has_a_warning() {
        start("type: single");
        app.set("b", "1");
        group.inject("fault: crash");
        assertOnlyWarning("unseen-attempt");
    }

    @Test
    void crash_of_an_unused_replica_has_a_warning() {
        start("type: managed, downAfter: 1m");
        group.inject("fault: crash, target: 'any replica'");
        app.set("b", "1");
        assertOnlyWarning("idle-target");
    }

    @Test
    void other_shards_keep_serving_during_a_pause() {
        start("type: cluster, replicas: 0, nodeTimeout: 1m");
        app.set("a", "1");
        group.inject("fault: pause, target: 'master of key a'");
        app.set("b", "1");
        assertOnlyWarning("idle-target");
    }

    private void assertDoubt(String name) {
        assertThat(complaints()).singleElement().asString().contains("name=" + name);
    }

    private void assertOnlyWarning(String name) {
        assertThat(group.get("/doubts").query("/warnings/0/name")).isEqualTo(name);
        assertThat(complaints()).isEmpty();
    }

    private void start(String fields) {
        group = api.create("server: '%s', %s".formatted(server(), fields));
        app = connect();
    }

    private void reconnect() {
        app.close();
        app = connect();
    }

    private UnifiedJedis connect() {
        if (group.json().getString("type").equals("cluster"))
            return new JedisCluster(new HostAndPort("127.0.0.1", group.port()));
        var url = URI.create(group.get("").getString("url"));
        // To learn the protocol, Jedis would connect before its first command.
        var config = DefaultJedisClientConfig.builder().resp2().build();
        return RedisClient.builder()
                .hostAndPort(url.getHost(), url.getPort())
                .clientConfig(config)
                .build();
    }

    private Object subscribe() {
        return app.sendCommand(Protocol.Command.SUBSCRIBE, "news");
    }

    private void timesOut(Consumer<Jedis> request) {
        assertThatThrownBy(
                        () -> {
                            try (var client =
                                    new Jedis("127.0.0.1", group.port(), TIMEOUT_MILLIS)) {
                                request.accept(client);
                            }
                        })
                .hasRootCauseInstanceOf(SocketTimeoutException.class);
    }

    private static void assertFails(Runnable request) {
        assertThatThrownBy(request::run).isInstanceOf(JedisException.class);
    }

    private static <T> T retry(Supplier<T> request) {
        try {
            return request.get();
        } catch (JedisException _) {
            return request.get();
        }
    }

    /// Ends the test, and returns everything for which it would fail.
    private List<Object> complaints() {
        var complaints = new ArrayList<>(group.get("/doubts").getJSONArray("doubts").toList());
        complaints.addAll(group.remove().toList());
        return complaints;
    }
}
