package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;

/// The reasons for which a test that has passed may not have tested its application.
final class DoubtsIT {
    @Test
    void a_pass_is_doubtful_until_an_application_connects() {
        try (var redis = Redis.start()) {
            assertThat(redis.doubts())
                    .singleElement()
                    .asString()
                    .containsIgnoringCase("no application");
            try (var jedis = new Jedis(HostAndPort.from(redis.address()))) {
                jedis.get("a");
            }
            assertThat(redis.doubts()).isEmpty();
        }
    }

    @Test
    void validity_factor_gives_the_stock_time_span() {
        try (var cluster = Cluster.start(new ClusterOptions(3, 1, 500, List.of()))) {
            assertThat(cluster.describeDefaults())
                    .contains("cluster-replica-validity-factor 300")
                    .doesNotContain("node-timeout");
        }
    }

    @Test
    void acceptance_covers_one_name_in_one_test() {
        try (var redis = Redis.start()) {
            redis.acceptDoubt("zero-count");
            assertThat(namesOfDoubts(redis)).containsExactly("no-application");
            redis.acceptDoubt("no-application");
            assertThat(redis.doubts()).isEmpty();

            assertThat(redis.takeUnappliedFaults()).isNull();
            assertThat(redis.doubts()).hasSize(1);
            assertThatThrownBy(() -> redis.acceptDoubt("no-app"))
                    .hasMessageContaining("other-shard");
        }
    }

    @Test
    void a_pause_counts_only_the_commands_that_were_sent_while_it_lasted() {
        try (var redis = Redis.start();
                var jedis = new Jedis(HostAndPort.from(redis.address()))) {
            redis.pause();
            redis.resume();
            jedis.get("a");
            assertThat(takeDoubts(redis)).containsExactly("missed-fault");

            redis.pause();
            jedis.getConnection().setSoTimeout(50);
            assertThatThrownBy(() -> jedis.get("a")).hasMessageContaining("timed out");
            assertThat(redis.doubts()).isEmpty();
            assertThat(redis.group().isPaused(redis.port())).isTrue();
        }
    }

    @Test
    void an_assumed_attempt_is_a_warning_that_can_be_accepted() {
        try (var redis = Redis.start();
                var jedis = new Jedis(HostAndPort.from(redis.address()))) {
            jedis.get("a");
            redis.kill();
            assertThat(namesOfDoubts(redis)).containsExactly("unseen-attempt");
            redis.acceptDoubt("unseen-attempt");
            assertThat(redis.doubts()).isEmpty();
        }
    }

    @Test
    void a_count_of_zero_beside_a_script_is_a_doubt_until_the_command_is_sent() {
        try (var redis = Redis.start();
                var jedis = new Jedis(HostAndPort.from(redis.address()))) {
            CommandLog log = redis.recordCommands();
            jedis.eval("return redis.call('INCR', KEYS[1])", 1, "a");
            assertThat(log.executions("INCR", "a")).isZero();
            assertThat(namesOfDoubts(redis)).containsExactly("zero-count");

            jedis.incr("a");
            assertThat(log.executions("INCR", "a")).isOne();
            assertThat(namesOfDoubts(redis)).containsExactly("script-count");
        }
    }

    @Test
    void a_fault_after_the_last_command_is_doubtful() {
        try (var redis = Redis.start();
                var jedis = new Jedis(HostAndPort.from(redis.address()))) {
            jedis.get("a");
            var fault = redis.inject("clock-jump = all, by = 1h");
            assertThat(redis.doubts()).singleElement().asString().contains("clock-jump");

            jedis.get("b");
            assertThat(redis.doubts()).isEmpty();
            assertThat(fault.connections()).hasSize(1);
            assertThat(fault.commands())
                    .flatExtracting(LoggedCommand::args)
                    .containsExactly("GET", "b");
        }
    }

    @Test
    void an_operation_that_does_nothing_is_a_doubt() {
        try (var cluster = Cluster.start(new ClusterOptions(1, 0, 60_000, List.of()))) {
            cluster.optionally(cluster.master(0)::restart);
            assertThat(namesOfDoubts(cluster)).doesNotContain("no-effect");
            cluster.restart(cluster.master(0));
            cluster.awaitReplicated(0);
            assertThat(takeDoubts(cluster))
                    .containsExactly("no-application", "no-effect", "no-effect");
        }
    }

    @Test
    void a_client_that_ignores_the_sentinels_misses_the_failover() {
        try (var sentinels =
                Sentinels.start(new SentinelOptions(1, 1, "main", 60_000, List.of()))) {
            // These method references compile only while their methods have no overloads.
            assertDoesNotThrow(sentinels::awaitHealthy);
            assertDoesNotThrow(sentinels::awaitReplicated);
            var old = assertDoesNotThrow(sentinels::master);
            sentinels.failover();
            var successor = assertDoesNotThrow(sentinels::awaitFailover);
            read(old);
            assertThat(sentinels.doubts())
                    .singleElement()
                    .asString()
                    .contains("only the old master");
            read(successor);
            assertThat(sentinels.doubts()).isEmpty();
        }
    }

    @Test
    void a_test_that_asserts_through_the_kit_needs_no_application_until_it_asks_for_the_address() {
        try (var primary = ManagedPrimary.start()) {
            primary.failover();
            assertThat(namesOfDoubts(primary)).containsExactly("no-application");
            primary.awaitFailover();
            assertThat(primary.doubts()).isEmpty();
            assertThat(primary.uri()).isNotEmpty();
            assertThat(takeDoubts(primary)).containsExactly("no-application");
        }
    }

    @Test
    void only_a_query_after_the_last_fault_asserts_through_the_kit() {
        try (var redis = Redis.start()) {
            redis.call("GET", "a");
            redis.inject("restart = all");
            redis.call("SET", "a", "1");
            assertThat(namesOfDoubts(redis)).containsExactly("no-application");
            redis.call("GET", "a");
            assertThat(redis.doubts()).isEmpty();
        }
    }

    @Test
    void nodes_that_a_test_starts_itself_fail_it_when_they_are_closed() {
        var redis = Redis.start();
        redis.kill();
        assertThatThrownBy(redis::close).hasMessageContaining("acceptDoubt(\"no-application\")");
    }

    static List<String> namesOfDoubts(Nodes nodes) {
        return nodes.doubts().stream().map(doubt -> doubt.kind().keyword()).toList();
    }

    /// Returns the names of the doubts, and ends the test of these nodes.
    static List<String> takeDoubts(Nodes nodes) {
        List<String> names = namesOfDoubts(nodes);
        assertThat(nodes.takeUnappliedFaults()).isNull();
        return names;
    }

    private static void read(RedisNode node) {
        try (var jedis = new Jedis(node.host(), node.port())) {
            jedis.get("a");
        }
    }
}
