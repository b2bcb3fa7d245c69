package hearsay.simulations.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.tiers.ExternalTools;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisConnectionException;

/// The same requests on our nodes and on real servers.
final class RealServerIT {
    private static final ApiClient API = new ApiClient();

    @AfterAll
    static void stop() {
        API.close();
    }

    private static TestGroup create(String version, String fields) {
        return API.create(
                "server: '%s', %s"
                        .formatted(
                                version.equals("model")
                                        ? version
                                        : ExternalTools.requireServer(version),
                                fields));
    }

    private static UnifiedJedis connect(TestGroup group) {
        var seed = new HostAndPort("127.0.0.1", group.port());
        return switch (group.json().getString("type")) {
            case "cluster" -> new JedisCluster(seed);
            case "sentinel" -> RedisClient.create(URI.create(group.get("").getString("url")));
            default -> RedisClient.create(seed);
        };
    }

    @ParameterizedTest
    @CsvSource({
        "redis-7.2, cluster",
        "valkey-9.1, sentinel",
        "redis-8.8, managed",
        "model, sentinel"
    })
    void failover_loses_exactly_the_held_writes(String version, String type) {
        try (var group =
                create(
                        version,
                        "type: " + type + (type.equals("sentinel") ? ", masterName: shop" : ""))) {
            JSONObject loss;
            try (var client = connect(group)) {
                client.set("b", "kept");
                int fault = group.inject("fault: lose-writes, target: 'master of key b'");
                client.set("b", "lost");
                client.del("{b}missing");
                client.eval(
                        "redis.call('INCR', KEYS[1]); redis.call('INCR', KEYS[1])", 1, "{b}count");
                loss = group.end(fault);
            }
            int master =
                    group.get("/nodes?target=master+of+key+b")
                            .getJSONArray("nodes")
                            .getJSONObject(0)
                            .getInt("port");

            assertThat(loss.getInt("applied")).isEqualTo(2);
            assertThat(loss.query("/commands/0/args/2")).isEqualTo("lost");
            assertThat(master).isNotEqualTo(group.port(0));
            assertThat(group.call(master, "GET b")).isEqualTo("kept");
            for (int index = 3; type.equals("sentinel") && index < 6; index++)
                assertThat(group.call(group.port(index), "SENTINEL MASTERS"))
                        .contains("\"port\",\"" + master);
            assertThat(group.get("/doubts").getJSONArray("doubts")).isEmpty();
        }
    }

    @Test
    void newer_command_has_its_key_and_category() {
        try (var group = create("redis-8.8", "type: single");
                var first = group.connect();
                var second = group.connect()) {
            ProtocolCommand add = () -> "VADD".getBytes(StandardCharsets.UTF_8);
            String[] arguments = {"points", "VALUES", "2", "1", "1", "a"};
            group.inject("fault: drop-reply, command: VADD, key: points, times: 1");

            assertThatThrownBy(() -> first.sendCommand(add, arguments))
                    .isInstanceOf(JedisConnectionException.class);
            second.sendCommand(add, arguments);

            assertThat(group.get("/executions?command=@write&key=points").getInt("executions"))
                    .isEqualTo(2);
            assertThat(group.get("/doubts").getJSONArray("doubts")).isEmpty();
        }
    }

    @Test
    void what_cannot_work_is_refused_with_the_reason() {
        assertThat(API.send("POST", "/groups", "type: single, server: no-such-server").toString())
                .contains("apt install");
        assertThatThrownBy(() -> create("redis-7.2", "type: single, tls: true"))
                .hasMessageContaining("the proxy must read");
        assertThatThrownBy(() ->
                        create("redis-7.2", "type: single, config: ['loadmodule missing.so']"))
                .hasMessageContaining("failed to load");
        try (var group = create("redis-7.2", "type: single, config: ['requirepass secret']")) {
            assertThatThrownBy(() -> group.inject("fault: full-disk, target: all"))
                    .hasMessageContaining("control of the disks");
            assertThat(group.call(group.port(), "PING")).isEqualTo("PONG");
        }
    }
}
