package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.CertificateDirectory;
import hearsay.node.certificate.Validity;
import hearsay.node.host.FreePorts;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A Hearsay Sentinel and a redis-sentinel, which need each other's vote, monitor a redis-server
/// and a Hearsay node. All addresses that they know are TLS-only.
final class TlsSentinelIT {

    @TempDir private Path directory = Path.of("");

    @Test
    void sentinels_fail_over_master_over_tls() throws Exception {
        createCertificates();
        int masterPort = FreePorts.reserveWithBuses();
        int replicaPort = FreePorts.reserveWithBuses();
        try (var master = RedisProcess.start(toArgs(directives(masterPort)));
                var replica = RealNode.start(directives(replicaPort).toArray(String[]::new))) {
            replica.call("REPLICAOF 127.0.0.1 " + masterPort);
            Eventually.holds(() ->
                    assertThat(replica.field("INFO replication", "master_link_status"))
                            .isEqualTo("up"));
            try (var hearsaySentinel = sentinel(SentinelDeployment.Kind.OURS, masterPort);
                    var redisSentinel = sentinel(SentinelDeployment.Kind.REDIS, masterPort)) {
                for (var sentinel : List.of(hearsaySentinel, redisSentinel)) {
                    Eventually.holds(() ->
                            assertThat(sentinel.call("INFO sentinel"))
                                    .contains("status=ok", "slaves=1,sentinels=2"));
                }
                master.kill();

                var getMasterCommand =
                        "SENTINEL get-master-addr-by-name " + SentinelUnderIT.MASTER_NAME;
                for (var sentinel : List.of(hearsaySentinel, redisSentinel)) {
                    Eventually.holds(() ->
                            assertThat(sentinel.callForPretty(getMasterCommand))
                                    .contains("\"" + replicaPort));
                }
                assertThat(replica.call("SET key value")).isEqualTo("OK");
            }
        }
    }

    private SentinelUnderIT sentinel(SentinelDeployment.Kind kind, int masterPort)
            throws Exception {
        var lines =
                directives(FreePorts.reserveWithBuses()).stream()
                        .map(line -> line.replaceFirst("--", ""));
        return SentinelUnderIT.start(
                kind,
                masterPort,
                2,
                lines.toList(),
                "down-after-milliseconds 500",
                "failover-timeout 3000");
    }

    private void createCertificates() throws IOException {
        var validity = Validity.of(Instant.now(), Duration.ofDays(1));
        var authority = CertificateAuthority.create("authority", validity);
        var files = new CertificateDirectory(directory);
        files.write("authority", authority.identity());
        files.write("redis", authority.issue("redis", List.of("127.0.0.1"), validity));
    }

    private List<String> directives(int tlsPort) {
        return List.of(
                "--tls-port " + tlsPort,
                "--tls-replication yes",
                "--tls-cert-file " + directory.resolve("redis.crt"),
                "--tls-key-file " + directory.resolve("redis.key"),
                "--tls-ca-cert-file " + directory.resolve("authority.crt"));
    }

    private static String[] toArgs(List<String> directives) {
        return String.join(" ", directives).split(" ");
    }
}
