package hearsay.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.InProcessNode;
import hearsay.node.LogFollower;
import hearsay.node.RealRedis;
import hearsay.node.TestCertificates;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node and a redis-server that connect to each other only over TLS, with authentication.
@Timeout(300)
@SuppressWarnings("NullAway.Init") // Initialized before each test.
class TlsReplicationIT {

    private static final String OK = "+OK\r\n";

    @TempDir private Path directory = Path.of("");

    private InProcessNode ourNode;
    private RealRedis redis;
    private LogFollower nodeLog;
    private LogFollower redisLog;
    private String nodePort;
    private String redisPort;

    @BeforeEach
    void startServers() throws Exception {
        RealRedis.programOrSkip();
        var certificates = TestCertificates.create(directory);
        nodePort = "" + FreePorts.reserve();
        redisPort = "" + FreePorts.reserve();
        var logArgs = Stream.of("--logfile", "" + directory.resolve("log"));
        ourNode =
                new InProcessNode(
                        directory,
                        Stream.concat(logArgs, Stream.of(serverArguments(certificates, nodePort)))
                                .toArray(String[]::new));
        redis = RealRedis.startOrSkip(serverArguments(certificates, redisPort));
        nodeLog = new LogFollower(directory.resolve("log"));
        redisLog = new LogFollower(redis.directory().resolve("log"));
    }

    private static String[] serverArguments(TestCertificates certificates, String tlsPort) {
        return certificates.arguments(
                "--tls-port",
                tlsPort,
                "--tls-replication",
                "yes",
                "--tls-cluster",
                "yes",
                "--repl-diskless-sync-delay",
                "0",
                "--user",
                "porter",
                "on",
                ">secret",
                "~*",
                "+@all",
                "--masteruser",
                "porter",
                "--masterauth",
                "secret");
    }

    @AfterEach
    void stopServers() throws Exception {
        if (redis != null) redis.close();
        if (ourNode != null) ourNode.close();
    }

    @Test
    void replicates_and_fails_over_in_both_directions_via_tls() throws Exception {
        ourNode.call("SET", "key", "first");
        assertThat(redis.callRaw("REPLICAOF", "127.0.0.1", nodePort)).isEqualTo(OK);
        redisLog.await(LogFollower.IN_SYNC);
        assertThat(redis.callRaw("GET", "key")).isEqualTo("$5\r\nfirst\r\n");

        assertThat(ourNode.call("WAIT", "1", "30000")).isEqualTo(":1\r\n");
        assertThat(ourNode.call("FAILOVER", "TIMEOUT", "30000")).isEqualTo(OK);
        nodeLog.await(LogFollower.IN_SYNC);
        assertThat(ourNode.call("INFO", "replication")).contains("master_port:" + redisPort);
        assertThat(redis.callRaw("SET", "key", "second")).isEqualTo(OK);
        assertThat(redis.callRaw("WAIT", "1", "30000")).isEqualTo(":1\r\n");
        assertThat(ourNode.call("GET", "key")).isEqualTo("$6\r\nsecond\r\n");

        assertThat(redis.callRaw("FAILOVER", "TIMEOUT", "30000")).isEqualTo(OK);
        redisLog.await(LogFollower.IN_SYNC);
        assertThat(redis.callRaw("INFO", "replication")).contains("master_port:" + nodePort);
        assertThat(ourNode.call("SET", "key", "third")).isEqualTo(OK);
    }

    @Test
    void migrate_uses_tls_and_auth2() {
        ourNode.call("SET", "key", "value");
        assertThat(migrate(ourNode::call, redisPort, "wrong")).contains("WRONGPASS");
        // The key followed the failed login, and the target's default user has stored it.
        assertThat(redis.callRaw("DEL", "key")).isEqualTo(":1\r\n");
        assertThat(migrate(ourNode::call, redisPort, "secret")).isEqualTo(OK);
        assertThat(ourNode.call("EXISTS", "key")).isEqualTo(":0\r\n");
        assertThat(redis.callRaw("GET", "key")).isEqualTo("$5\r\nvalue\r\n");

        assertThat(migrate(redis::callRaw, nodePort, "secret")).isEqualTo(OK);
        assertThat(ourNode.call("GET", "key")).isEqualTo("$5\r\nvalue\r\n");
    }

    private static String migrate(Function<String[], String> caller, String port, String password) {
        var request = "MIGRATE 127.0.0.1 " + port + " key 0 30000 AUTH2 porter " + password;
        return caller.apply(request.split(" "));
    }
}
