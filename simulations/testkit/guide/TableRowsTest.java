package guide;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.junit.*;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** Runs the rows of the guide's tables, and the calls in its prose. */
class TableRowsTest {

    /** A test of the row that has this first cell. */
    @Retention(RetentionPolicy.RUNTIME)
    @Test
    @interface Row {
        String value();
    }

    private static final int SLOT = Cluster.slot("b");
    private static final int LAST_SLOT = 16383;

    @Row("@HearsayRedis")
    @HearsayRedis(version = "valkey-9.0", redisConf = {"maxmemory 10mb", "requirepass secret"})
    void single(Redis redis) {
        assertThat(redis.call("INFO").text()).contains("valkey_version:9.0", "maxmemory:10485760");
    }

    @Row("@HearsayCluster")
    @HearsayCluster
    void cluster(Cluster cluster) throws Exception {
        expectDefaults(HearsayCluster.class, "masters", "replicas", "nodeTimeoutMillis");
        assertThat(cluster.nodes("all masters")).hasSize(3);
        assertThat(cluster.replicas(0)).hasSize(1);
        assertThat(cluster.master(0).call("CONFIG", "GET", "cluster-node-timeout").pretty()).contains("\"1000\"");
    }

    @Row("@HearsaySentinel")
    @HearsaySentinel
    void sentinels(Sentinels sentinels) throws Exception {
        sentinels.acceptDoubt("no-application");
        expectDefaults(HearsaySentinel.class, "replicas", "sentinels", "masterName", "downAfterMillis");
        assertThat(sentinels.replicas()).hasSize(2);
        assertThat(sentinels.addresses()).hasSize(3);
        assertThat(sentinels.sentinels().get(0).call("SENTINEL", "MASTER", "mymaster").pretty()).contains("\"1000\"");
    }

    @Row("@HearsayManagedPrimary")
    @HearsayManagedPrimary
    void managed(ManagedPrimary primary) throws Exception {
        expectDefaults(HearsayManagedPrimary.class, "replicas", "downAfterMillis", "oldConnections");
        try (var writer = new Jedis("redis://" + primary.address());
                var reader = new Jedis("redis://" + primary.readerAddress())) {
            assertThat(reader.info("replication")).contains("role:slave");
            writer.set("a", "1");
            primary.failover(OldConnections.READONLY);
            assertThatThrownBy(() -> writer.set("a", "2")).hasMessageStartingWith("READONLY");
            primary.acceptDoubt("missed-fault"); // for the second failover
            var oldMaster = primary.master();
            primary.awaitHealthy();
            assertThat(primary.failover()).isNotEqualTo(oldMaster);
        }
    }

    /** Compares the defaults that the guide states with those of an annotation. */
    private static void expectDefaults(Class<?> annotation, String... attributes) throws Exception {
        String row = Files.readAllLines(Path.of("guide.md")).stream()
                .filter(line -> line.startsWith("| `@" + annotation.getSimpleName())).findFirst().orElseThrow();
        for (String attribute : attributes)
            assertThat(row).containsPattern("`" + attribute + "` " + annotation.getMethod(attribute).getDefaultValue() + "\\b");
    }

    @Row("processes")
    @HearsayCluster(masters = 1, nodeTimeoutMillis = 60_000)
    void processes(Cluster cluster) {
        cluster.acceptDoubt("no-application");
        var replica = cluster.replica(0);
        cluster.pause(replica);
        assertThat(replica.isPaused()).isTrue();
        cluster.resume(replica);
        assertThat(replica.call("PING").text()).isEqualTo("PONG");
        cluster.kill(replica);
        assertThat(replica.isUp()).isFalse();
        cluster.optionally(() -> cluster.kill(replica));
        cluster.restart(replica);
        assertThat(replica.call("PING").text()).isEqualTo("PONG");
        assertThat(cluster.killMaster(0).isUp()).isFalse();
    }

    @Row("network")
    @HearsayCluster(masters = 1, nodeTimeoutMillis = 60_000)
    void network(Cluster cluster) {
        var master = cluster.master(0);
        var replica = cluster.replica(0);
        for (Runnable cut : List.<Runnable>of(() -> cluster.partition(List.of(master), List.of(replica)), () -> cluster.isolate(replica))) {
            cut.run();
            master.call("INCR", "n");
            assertThat(master.call("WAIT", "1", "50").text()).isEqualTo("0");
            cluster.heal();
            assertThat(master.call("WAIT", "1", "10000").text()).isEqualTo("1");
        }

        var dropped = cluster.bus().from(master).to(replica).times(1).drop(BusMessage.Type.PUBLISH);
        var delayed = cluster.bus().delay(BusMessage.Type.PUBLISH, Duration.ofMillis(10));
        master.call("PUBLISH", "news", "dropped");
        master.call("PUBLISH", "news", "delayed");
        await().until(() -> replica.call("CLUSTER", "INFO").text().contains("publish_received:1"));
        assertThat(List.of(dropped.caught(), delayed.caught())).containsExactly(1, 1);
    }

    @Row("operations")
    @HearsayCluster(masters = 2, nodeTimeoutMillis = 60_000)
    void operations(Cluster cluster) {
        var source = cluster.master(SLOT);
        var target = cluster.master(LAST_SLOT);
        source.call("MSET", "{b}1", "1", "{b}2", "2");
        var migration = cluster.migrate(SLOT, target).holdOpen().moveKeys("{b}1");
        assertThat(target.call("DBSIZE").text()).isEqualTo("1");
        migration.moveAllKeys().finish();
        assertThat(target.call("GET", "{b}2").text()).isEqualTo("2");

        cluster.moveSlots(SLOT, SLOT + 1, source);
        assertThat(cluster.failover(SLOT).call("GET", "{b}2").text()).isEqualTo("2");
        assertThat(source.isMaster()).isFalse();
    }

    @Row("lost writes")
    @HearsayCluster(masters = 2, nodeTimeoutMillis = 60_000)
    void lost_writes(Cluster cluster) {
        var loss = cluster.loseWrites("master of key b");
        cluster.master(SLOT).call("SET", "b", "1");
        assertThat(loss.failover()).isEqualTo(1);
        assertThat(cluster.master(SLOT).call("EXISTS", "b").text()).isEqualTo("0");
    }

    @Row("lookup")
    @HearsayCluster
    void lookup(Cluster cluster) {
        cluster.acceptDoubt("no-application");
        assertThat(cluster.nodes()).hasSize(6).map(ClusterNode::address).isEqualTo(cluster.addresses());
        assertThat(cluster.address()).isEqualTo(cluster.master(0).address());
        assertThat(cluster.replicas(0)).containsExactly(cluster.replica(0));
        assertThat(cluster.pause("any 2 replicas")).hasSize(2).allMatch(ClusterNode::isPaused);
        assertThat(cluster.resume("all replicas")).noneMatch(ClusterNode::isPaused);
        assertThat(cluster.kill("master of slot 0")).noneMatch(ClusterNode::isUp);
        assertThat(cluster.restart("all masters")).allMatch(ClusterNode::isUp);
    }

    @Row("waiting")
    @HearsayCluster
    void waiting(Cluster cluster) {
        var master = cluster.master(SLOT);
        var popped = CompletableFuture.supplyAsync(() -> {
            try (var jedis = new Jedis(master.host(), master.port(), 30_000)) {
                return jedis.blpop(0, "b");
            }
        });
        cluster.awaitBlocked(master, 1);
        master.call("RPUSH", "b", "first", "second");
        assertThat(popped.join()).containsExactly("b", "first");

        cluster.awaitReplicated(SLOT);
        cluster.isolate(master);
        cluster.awaitDown(master);
        assertThat(master.call("LLEN", "b").text()).startsWith("CLUSTERDOWN");
        assertThat(cluster.awaitFailover(SLOT).call("LPOP", "b").text()).isEqualTo("second");
        cluster.heal();
        cluster.awaitHealthy();
        assertThat(master.isMaster()).isFalse();
    }

    @Row("source")
    @HearsayCluster(masters = 2, replicas = 0, nodeTimeoutMillis = 60_000, version = "valkey-9.0")
    void states_of_the_source(Cluster cluster) {
        cluster.acceptDoubt("no-application");
        var target = cluster.master(LAST_SLOT);
        var cancelled = cluster.migrateAtomically(100, 199, target);
        for (String state : List.of(
                "connecting", "sending-establish-command", "reading-establish-response", "waiting-to-snapshot",
                "snapshotting", "replicating", "waiting-to-pause", "failover-paused"))
            assertThat(cancelled.holdIn(state).stateOn(cancelled.from())).isEqualTo(state);
        cancelled.cancel();
        assertThat(cluster.master(100)).isEqualTo(cancelled.from());

        var migration = cluster.migrateAtomically(0, 99, target).holdIn("failover-paused");
        migration.finish();
        assertThat(cluster.master(0)).isEqualTo(target);
    }

    @Row("target")
    @HearsayCluster(masters = 2, replicas = 0, nodeTimeoutMillis = 60_000, version = "valkey-9.0")
    void states_of_the_target(Cluster cluster) {
        cluster.acceptDoubt("no-application");
        var target = cluster.master(LAST_SLOT);
        var migration = cluster.migrateAtomically(0, 99, target);
        for (String state : List.of("waiting-for-ack", "receiving-snapshot", "waiting-for-paused", "failover-requested", "failover-granted"))
            assertThat(migration.holdIn(state).stateOn(target)).isEqualTo(state);
        migration.finish();

        cluster.master(SLOT).call("SET", "b", "1");
        var failed = cluster.migrateAtomically(SLOT, SLOT, target).holdIn("failover-paused");
        cluster.kill(failed.from());
        await().until(() -> List.of("cleaning-up", "failed").contains(failed.stateOn(target)));
    }

    @Row("context(), contextWithoutCertificate()")
    @HearsayRedis(tls = true, redisConf = "tls-auth-clients yes")
    void contexts(Redis redis) throws IOException {
        SSLContext context = redis.tls().context();
        assertThat(ping(redis, context)).isEqualTo("+PONG");
        assertThatThrownBy(() -> ping(redis, redis.tls().contextWithoutCertificate())).isInstanceOf(IOException.class);
        redis.call("CONFIG", "SET", "tls-auth-clients", "no");
        assertThat(ping(redis, redis.tls().contextWithoutCertificate())).isEqualTo("+PONG");
    }

    private static String ping(Redis redis, SSLContext context) throws IOException {
        try (var socket = context.getSocketFactory().createSocket(redis.host(), redis.port())) {
            socket.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
            byte[] reply = socket.getInputStream().readNBytes(5);
            if (reply.length == 0) throw new IOException("the node closed the connection");
            return new String(reply, US_ASCII);
        }
    }

    @Row("trustStore(), keyStore(), storePassword()")
    @HearsayRedis(tls = true)
    void stores(Redis redis) throws Exception {
        redis.acceptDoubt("no-application");
        char[] password = redis.tls().storePassword().toCharArray();
        var trusted = KeyStore.getInstance(redis.tls().trustStore().toFile(), password);
        var keys = KeyStore.getInstance(redis.tls().keyStore().toFile(), password);
        String alias = Collections.list(keys.aliases()).get(0);
        assertThat(keys.getKey(alias, password)).isNotNull();
        keys.getCertificate(alias).verify(trusted.getCertificate(trusted.aliases().nextElement()).getPublicKey());
    }

    @Row("authority(), certificate(), key()")
    @HearsayRedis(tls = true)
    void pem_files(Redis redis) throws Exception {
        redis.acceptDoubt("no-application");
        var parser = CertificateFactory.getInstance("X.509");
        try (var authority = Files.newInputStream(redis.tls().authority());
                var certificate = Files.newInputStream(redis.tls().certificate())) {
            parser.generateCertificate(certificate).verify(parser.generateCertificate(authority).getPublicKey());
        }
        assertThat(redis.tls().key()).content().startsWith("-----BEGIN PRIVATE KEY-----");
    }

    @Test
    void without_junit() {
        var redis = Redis.start(Protection.TLS.withUsers("app on >secret ~* +@all"), "maxmemory 10mb");
        assertThat(redis.call("ACL", "USERS").pretty()).contains("app", "hearsay-testkit");
        redis.inject(ClientFault.dropReply());
        assertThatThrownBy(redis::close).isInstanceOf(AssertionError.class).hasMessageContaining("drop-reply");
    }
}
