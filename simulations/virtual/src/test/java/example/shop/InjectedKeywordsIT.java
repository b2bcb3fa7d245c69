package example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.junit.Cluster;
import hearsay.simulations.junit.HearsayCluster;
import hearsay.simulations.junit.HearsayRedis;
import hearsay.simulations.junit.Redis;
import hearsay.simulations.junit.Simulated;
import hearsay.tiers.ComputeOnly;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Faults in the words of a scenario, injected from the code of a simulated test.
@Simulated(seeds = 2)
@EnabledForJreRange(minVersion = 25, maxVersion = 25)
@ComputeOnly
class InjectedKeywordsIT {

    @ParameterizedTest
    @HearsayCluster(redisConf = {"appendonly yes", "appendfsync everysec"})
    @ValueSource(
            strings = {
                "crash = 7003",
                "stop = 7003",
                "power-cut = 7003",
                "pause = 7003",
                "restart = 7003, signal = term",
                "rolling-restart = all replicas, gap = 1s",
                "isolate = 7003",
                "halves = all",
                "ring = all",
                "bridge = 7000",
                "mute = 7003",
                "deaf = 7003",
                "hold = 7003",
                "reset-links = 7003",
                "delay = 7003, latency = 20ms",
                "loss = 7003, probability = 0.2",
                "bandwidth = 7003, bytes = 100000",
                "duplication = 7003, probability = 0.5",
                "reordering = 7003, probability = 0.5, late = 10ms",
                "drop = 7003, type = ping, count = 1",
                "clock-jump = 7003, by = 100ms",
                "clock-drift = 7003, ppm = 100",
                "slow-disk = 7000, sync = 50ms",
                "failed-sync = 7000",
                "failover = 7003",
                "reshard = 7001, slots = 0-1",
                "send = 7000, command = BGSAVE"
            })
    void a_fault_is_counted_and_the_cluster_recovers(String line, Cluster cluster) {
        cluster.acceptDoubt("no-application");
        try (var fault = cluster.inject(line)) {
            cluster.nodes("7000").getFirst().call("SET", "b", "1");
            assertThat(fault.awaitApplied(1).applied()).isPositive();
        }
        cluster.awaitHealthy();
    }

    @Test
    @HearsayRedis
    void a_duration_counts_virtual_time(Redis redis) throws InterruptedException {
        redis.acceptDoubt("no-application");
        redis.inject("full-disk = master, for = 2m");
        Thread.sleep(119_000);
        assertThat(redis.call("SAVE").text()).startsWith("ERR");
        Thread.sleep(2_000);
        assertThat(redis.call("SAVE").text()).isEqualTo("OK");
    }

    @Test
    @HearsayRedis
    void a_clock_jump_expires_a_lock(Redis redis) {
        redis.call("SET", "lock", "mine", "EX", "30");
        redis.inject("clock-jump = all, by = 31s");
        assertThat(redis.call("EXISTS", "lock").text()).isEqualTo("0");
    }

    @Test
    @HearsayRedis
    void faults_of_files_count_when_the_node_restarts(Redis redis) {
        redis.call("SET", "stock", "7");
        redis.call("SAVE");
        try (var fault = redis.inject("unreadable-file = 7000, file = dump.rdb")) {
            assertThat(fault.applied()).isZero();
            assertThatThrownBy(() -> redis.inject("restart = 7000"))
                    .hasMessageContaining("does not start");
        }
        assertThat(redis.inject("lose-file = 7000, file = dump.rdb").applied()).isZero();
        redis.restart();
        assertThat(redis.call("DBSIZE").text()).isEqualTo("0");
    }
}
