package hearsay.simulations.junit;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisConnectionException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SslOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import java.nio.file.Files;
import java.util.HashSet;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import org.redisson.Redisson;
import org.redisson.config.Config;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.exceptions.JedisConnectionException;

/// Checks that unmodified client libraries connect to test nodes over TLS and reject invalid
/// certificates.
@SuppressWarnings("NullAway.Init") // Injected by the extension.
final class TlsIT {

    @Nested
    @HearsayCluster(tls = true)
    class Clustered {

        private Cluster cluster;

        @Test
        void jedis_reads_after_failover() {
            var seeds = new HashSet<HostAndPort>();
            seeds.add(HostAndPort.from(cluster.address()));
            try (var jedis = new JedisCluster(seeds, tlsClientConfig(cluster.tls().context()))) {
                jedis.set("basket", "apples");
                cluster.awaitReplicated(Cluster.slot("basket"));
                cluster.killMaster(Cluster.slot("basket"));
                cluster.awaitFailover(Cluster.slot("basket"));
                assertThat(jedis.get("basket")).isEqualTo("apples");
            }
        }

        @Test
        void lettuce_follows_slot_migration() {
            var uri = RedisURI.create("rediss://" + cluster.address());
            try (var client = RedisClusterClient.create(uri)) {
                client.setOptions(
                        ClusterClientOptions.builder()
                                .sslOptions(sslOptions(cluster.tls()))
                                .build());
                var redis = client.connect().sync();
                redis.set("basket", "apples");
                int slot = Cluster.slot("basket");
                cluster.migrate(slot, cluster.master((slot + 8192) % 16384)).finish();
                assertThat(redis.get("basket")).isEqualTo("apples");
            }
        }
    }

    @Nested
    @HearsaySentinel(tls = true, downAfterMillis = 30_000)
    class WithSentinels {

        @Test
        void jedis_finds_new_master_after_failover(Sentinels sentinels) {
            var addresses = sentinels.addresses().stream().map(HostAndPort::from).collect(toSet());
            var config = tlsClientConfig(sentinels.tls().context());
            Supplier<RedisSentinelClient> clients =
                    () ->
                            RedisSentinelClient.builder()
                                    .masterName(sentinels.masterName())
                                    .sentinels(addresses)
                                    .clientConfig(config)
                                    .sentinelClientConfig(config)
                                    .build();
            try (var jedis = clients.get()) {
                jedis.set("order", "12");
                sentinels.awaitReplicated();
                sentinels.failover();
            }
            try (var jedis = clients.get()) {
                assertThat(jedis.get("order")).isEqualTo("12");
            }
        }
    }

    @Nested
    @HearsayRedis(tls = true, redisConf = "tls-auth-clients yes")
    class MutualTls {

        private Redis redis;

        @Test
        void jedis_connects_only_with_client_certificate() {
            try (var jedis = jedis(redis, redis.tls().context())) {
                assertThat(jedis.set("price", "3")).isEqualTo("OK");
            }
            assertThatThrownBy(
                            () -> {
                                try (var jedis =
                                        jedis(redis, redis.tls().contextWithoutCertificate())) {
                                    jedis.ping();
                                }
                            })
                    .isInstanceOf(JedisConnectionException.class);
        }

        @Test
        void redisson_connects_with_key_store_files() throws Exception {
            var config = new Config();
            config.setSslTruststore(redis.tls().trustStore().toUri().toURL());
            config.setSslTruststorePassword(redis.tls().storePassword());
            config.setSslKeystore(redis.tls().keyStore().toUri().toURL());
            config.setSslKeystorePassword(redis.tls().storePassword());
            config.useSingleServer()
                    .setAddress(redis.uri())
                    .setConnectionPoolSize(1)
                    .setConnectionMinimumIdleSize(1);
            var redisson = Redisson.create(config);
            try {
                redisson.getBucket("price").set(3);
                assertThat(redisson.getBucket("price").get()).isEqualTo(3);
            } finally {
                redisson.shutdown();
            }
        }
    }

    /// Jedis verifies host names only if configured to.
    @ParameterizedTest
    @EnumSource(mode = Mode.EXCLUDE, names = "VALID")
    void clients_reject_invalid_server_certificate(ServerCertificate certificate) {
        try (var redis = Redis.start(Protection.TLS.withCertificate(certificate))) {
            assertThatThrownBy(() -> jedis(redis, redis.tls().context()).close())
                    .isInstanceOf(JedisConnectionException.class)
                    .hasStackTraceContaining("Certificate");
            try (var client = RedisClient.create(redis.uri())) {
                client.setOptions(
                        ClientOptions.builder().sslOptions(sslOptions(redis.tls())).build());
                assertThatThrownBy(client::connect).isInstanceOf(RedisConnectionException.class);
            }
            assertThat(redis.call("PING").text()).isEqualTo("PONG");
        }
    }

    @Test
    void close_deletes_client_tls_files() {
        var redis = Redis.start(Protection.TLS);
        var directory = redis.tls().trustStore().getParent();
        assertThat(directory).isDirectoryContaining(file -> file.endsWith("ca.crt"));
        redis.close();
        assertThat(Files.exists(directory)).isFalse();
    }

    @Test
    void tls_accessor_explains_how_to_enable_tls() {
        try (var redis = Redis.start()) {
            assertThatThrownBy(redis::tls).hasMessageContaining("add tls = true");
        }
    }

    private static Jedis jedis(Redis redis, SSLContext context) {
        return new Jedis(redis.host(), redis.port(), tlsClientConfig(context));
    }

    private static JedisClientConfig tlsClientConfig(SSLContext context) {
        var parameters = new SSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        return DefaultJedisClientConfig.builder()
                .ssl(true)
                .sslSocketFactory(context.getSocketFactory())
                .sslParameters(parameters)
                .build();
    }

    private static SslOptions sslOptions(Tls tls) {
        return SslOptions.builder()
                .jdkSslProvider()
                .truststore(tls.trustStore().toFile(), tls.storePassword())
                .build();
    }
}
