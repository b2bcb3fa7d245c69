package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.process.AkkaOverview;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterStatus;
import hearsay.tiers.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisCluster;

@DisplayName("JVMs that form an Akka cluster")
class AkkaClusterIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int KEY_COUNT = 20;
    private final int port = FreePorts.reserveRangeWithBuses(8);
    private final ClusterCommands hearsay;

    AkkaClusterIT(@TempDir Path directory) {
        hearsay = new ClusterCommands(directory);
    }

    @AfterEach
    void stop() {
        hearsay.require("down --purge");
        assertThat(hearsay.directory()).doesNotExist();
    }

    @Test
    void membership_and_views_agree_after_each_fault() throws Exception {
        hearsay.require("up --cluster-bus akka --jvms 3 --port %s --timeout 300", port);
        assertThat(ClusterOverview.of(hearsay.probe()).haveAllHeardEachOther()).isTrue();
        awaitAgreement();
        awaitStatus(":%s +up, leader +node-%s node-%s", port + 20_000, port, port + 5);
        migrateUnderLoad();

        // The first JVM is the first seed, which must not found a second cluster when it returns.
        hearsay.require("kill %s", port);
        setNodeTimeout();
        hearsay.require("wait failover --timeout 180");
        hearsay.require("restart %s --timeout 180", port);
        awaitAgreement();

        hearsay.require("pause %s", port + 2);
        awaitStatus(":%s +up, unreachable for 2 of 2", port + 20_002);
        hearsay.require("resume %s", port + 2);
        awaitAgreement();

        hearsay.require("partition %s %s", port, port + 5);
        awaitStatus(":%s +up, unreachable for 2 of 2", port + 20_000);
        hearsay.require("heal");
        awaitAgreement();
        assertThat(hearsay.directory().resolve((port + 1) + "/node.log"))
                .content()
                .containsPattern(
                        "Akka cluster: the JVM .*:%s .*is unreachable".formatted(port + 20_002));
    }

    @Test
    void sentinel_and_its_master_are_members() {
        hearsay.require(
                "up --cluster-bus akka --sentinels 1 --replicas 0 --port %s --sentinel-port %s --timeout 300",
                port, port + 1);
        awaitStatus(":%s +up +sentinel-%s", port + 20_001, port + 1);
    }

    @Test
    void nodes_without_a_plain_port_are_found_by_their_tls_port() {
        hearsay.require(
                "up --cluster-bus akka --tls --jvms 1 --replicas 0 --port %s --timeout 300", port);
        assertThat(ClusterOverview.of(hearsay.probe()).haveAllHeardEachOther()).isTrue();
    }

    /// The migration runs with the long default, so that a busy machine causes no failover during
    /// it.
    private void setNodeTimeout() {
        for (int node = port + 1; node < port + 5; node++)
            try (var client = new Jedis("127.0.0.1", node, 60_000)) {
                client.configSet("cluster-node-timeout", "4000");
            }
    }

    private void migrateUnderLoad() throws Exception {
        var isDone = new AtomicBoolean();
        try (var client = new JedisCluster(new HostAndPort("127.0.0.1", port), 60_000, 1000)) {
            increment(client, 1);
            var load =
                    CompletableFuture.runAsync(() -> {
                        for (long round = 2; !isDone.get(); round++) increment(client, round);
                    });
            try {
                for (String ending : List.of("--roll-back", "--finish")) {
                    assertThat(
                                    hearsay.require(
                                            "cluster reshard --slot 3300 --to %s --hold --yes",
                                            port + 1))
                            .contains("after moving 10 keys");
                    assertThat(hearsay.run("status"))
                            .contains(
                                    "Slot 3300 is half moved from %s to %s."
                                            .formatted(port, port + 1));
                    hearsay.require("cluster reshard %s --yes", ending);
                    try (var owner =
                            new Jedis(
                                    "127.0.0.1",
                                    ending.equals("--finish") ? port + 1 : port,
                                    60_000)) {
                        assertThat(owner.clusterCountKeysInSlot(3300)).isEqualTo(KEY_COUNT);
                    }
                }
            } finally {
                isDone.set(true);
            }
            load.get();
        }
        assertThat(hearsay.run("cluster reshard --finish --yes"))
                .contains("No slot is half moved")
                .endsWith("exit 1");
        awaitAgreement();
    }

    /// A key that is missing for a moment would start again at 1.
    private static void increment(JedisCluster client, long expected) {
        for (int key = 0; key < KEY_COUNT; key++)
            assertThat(client.incr("{b}" + key)).isEqualTo(expected);
    }

    private void awaitAgreement() {
        Eventually.holdsWithin(
                TIMEOUT,
                () -> {
                    var nodes = hearsay.probe();
                    var akka = AkkaOverview.of(ClusterOverview.of(nodes));
                    assertThat(new ClusterStatus(0, nodes).describeDisagreement()).isEmpty();
                    assertThat(akka.views()).hasSize(3);
                    assertThat(akka.isConverged()).as("%s", akka).isTrue();
                });
    }

    private void awaitStatus(String pattern, Object... values) {
        Eventually.holdsWithin(
                TIMEOUT,
                () -> assertThat(hearsay.run("status")).containsPattern(pattern.formatted(values)));
    }
}
