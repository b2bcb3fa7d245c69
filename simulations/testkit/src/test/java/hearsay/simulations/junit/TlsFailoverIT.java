package hearsay.simulations.junit;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.Eventually;
import io.lettuce.core.SslOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.Redisson;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;

/// Checks that unmodified client libraries follow a failover over TLS, with a client certificate if
/// the nodes require one and without one otherwise.
@ParameterizedClass(name = "clients need a certificate: {0}")
@ValueSource(booleans = {true, false})
@SuppressWarnings("NullAway.Init") // Each test starts its cluster.
final class TlsFailoverIT {

    private static final String KEY = "basket";

    private final boolean needsCertificate;
    private Cluster cluster;
    private Tls tls;

    TlsFailoverIT(boolean needsCertificate) {
        this.needsCertificate = needsCertificate;
    }

    @BeforeEach
    void start() {
        var redisConf = List.of("tls-auth-clients " + (needsCertificate ? "yes" : "no"));
        cluster =
                Cluster.start(
                        new ClusterOptions(3, 1, 15_000, redisConf), Ports.ANY, Protection.TLS);
        tls = cluster.tls();
    }

    @AfterEach
    void tearDown() {
        cluster.close();
    }

    @Test
    void jedis_writes_to_new_master() {
        var context = needsCertificate ? tls.context() : tls.contextWithoutCertificate();
        var config =
                DefaultJedisClientConfig.builder()
                        .ssl(true)
                        .sslSocketFactory(context.getSocketFactory())
                        .build();
        try (var jedis = new JedisCluster(Set.of(HostAndPort.from(cluster.address())), config)) {
            assertWritesSurviveFailover(
                    () -> jedis.sadd(KEY, "apples"), () -> jedis.sadd(KEY, "pears"));
        }
    }

    @Test
    void lettuce_writes_to_new_master() {
        var sslOptions =
                SslOptions.builder()
                        .jdkSslProvider()
                        .truststore(tls.trustStore().toFile(), tls.storePassword());
        if (needsCertificate)
            sslOptions.keystore(tls.keyStore().toFile(), tls.storePassword().toCharArray());
        try (var client = RedisClusterClient.create("rediss://" + cluster.address())) {
            client.setOptions(
                    ClusterClientOptions.builder().sslOptions(sslOptions.build()).build());
            var redis = client.connect().sync();
            assertWritesSurviveFailover(
                    () -> redis.sadd(KEY, "apples"), () -> redis.sadd(KEY, "pears"));
        }
    }

    @Test
    void redisson_writes_to_new_master() throws Exception {
        var config = new Config();
        config.setSslTruststore(tls.trustStore().toUri().toURL());
        config.setSslTruststorePassword(tls.storePassword());
        if (needsCertificate) {
            config.setSslKeystore(tls.keyStore().toUri().toURL());
            config.setSslKeystorePassword(tls.storePassword());
        }
        config.useClusterServers()
                .setScanInterval(500)
                .setMasterConnectionMinimumIdleSize(1)
                .setSlaveConnectionMinimumIdleSize(1)
                .addNodeAddress("rediss://" + cluster.address());
        var redisson = Redisson.create(config);
        try {
            var basket = redisson.getSet(KEY, StringCodec.INSTANCE);
            // Requests may fail while Redisson replaces its connections to the former master.
            assertWritesSurviveFailover(
                    () -> basket.add("apples"), () -> Eventually.holds(() -> basket.add("pears")));
        } finally {
            redisson.shutdown();
        }
    }

    private void assertWritesSurviveFailover(Runnable before, Runnable after) {
        before.run();
        var successor = cluster.failover(Cluster.slot(KEY));
        after.run();
        assertThat(successor.call("SCARD", KEY).text()).isEqualTo("2");
    }
}
