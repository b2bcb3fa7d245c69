package hearsay.simulations.dev.real;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.certificate.CertificateAuthority;
import hearsay.node.certificate.CertificateDirectory;
import hearsay.node.certificate.Validity;
import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.program.NodeAccess;
import hearsay.simulations.launcher.program.TlsFiles;
import hearsay.tiers.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests a cluster without plain TCP ports: clients, replication and the bus use only TLS. The
/// masters are a redis-server, which is killed, and two Hearsay nodes, which vote. The replica is
/// also a Hearsay node.
@Timeout(300)
final class TlsElectionIT {

    private static final int REPLY_TIMEOUT_MILLIS = 10_000;

    @TempDir private Path directory = Path.of("");

    private NodeAccess access = NodeAccess.NO_AUTH;

    @Test
    void failover_works_in_tls_only_cluster() throws Exception {
        createCertificates();
        var ports = new ArrayList<Integer>();
        for (int i = 0; i < 4; i++) ports.add(FreePorts.reserveWithBuses());
        int masterPort = ports.get(0);
        int replicaPort = ports.get(3);
        try (var victim = RedisProcess.begin(redisArgs(masterPort));
                var second = RealNode.start(directives(ports.get(1)));
                var third = RealNode.start(directives(ports.get(2)));
                var successor = RealNode.start(directives(replicaPort))) {
            assertThat(List.of(second.port(), third.port(), successor.port()))
                    .doesNotContain(masterPort);
            Eventually.holds(() -> assertThat(call(masterPort, "PING")).isEqualTo("PONG"));
            call(masterPort, "CLUSTER ADDSLOTSRANGE 0 5000");
            call(ports.get(1), "CLUSTER ADDSLOTSRANGE 5001 10000");
            call(ports.get(2), "CLUSTER ADDSLOTSRANGE 10001 16383");
            for (int port : ports) call(port, "CLUSTER MEET 127.0.0.1 " + masterPort);
            var id = call(masterPort, "CLUSTER MYID");
            Eventually.holds(
                    () -> assertThat(call(replicaPort, "CLUSTER REPLICATE " + id)).isEqualTo("OK"));
            for (int port : ports) {
                Eventually.holds(() -> {
                    assertThat(call(port, "CLUSTER INFO")).contains("cluster_state:ok");
                    assertThat(call(port, "CLUSTER NODES")).contains("slave " + id);
                });
            }
            // The key is in slot 3300. Once the replica has it, the replica has all the data.
            assertThat(call(masterPort, "SET b before")).isEqualTo("OK");
            assertThat(call(masterPort, "WAIT 1 30000")).isEqualTo("1");

            victim.kill();

            Eventually.holdsWithin(
                    Duration.ofSeconds(40),
                    () -> assertThat(call(replicaPort, "SET b after")).isEqualTo("OK"));
            assertThat(call(replicaPort, "INFO replication")).contains("role:master");
            for (int port : ports.subList(1, 4)) {
                Eventually.holds(() -> {
                    assertThat(call(port, "CLUSTER INFO")).contains("cluster_state:ok");
                    assertThat(call(port, "CLUSTER NODES"))
                            .contains(id + " 127.0.0.1:" + masterPort);
                });
            }
        }
    }

    private String call(int port, String command) throws Exception {
        try (var node = access.connect("127.0.0.1", port, REPLY_TIMEOUT_MILLIS)) {
            return node.call(command.split(" "));
        }
    }

    private void createCertificates() throws Exception {
        var validity = Validity.of(Instant.now(), Duration.ofDays(1));
        var authority = CertificateAuthority.create("authority", validity);
        var files = new CertificateDirectory(directory);
        files.write("authority", authority.identity());
        files.write("node", authority.issue("node", List.of("127.0.0.1"), validity));
        var tlsFiles =
                new TlsFiles(
                        Optional.of(directory.resolve("authority.crt")),
                        Optional.of(directory.resolve("node.crt")),
                        Optional.of(directory.resolve("node.key")),
                        false);
        access = new NodeAccess("", "", Optional.of(tlsFiles));
    }

    private String[] directives(int tlsPort) {
        return new String[] {
            "--port 0",
            "--tls-port " + tlsPort,
            "--cluster-enabled yes",
            "--cluster-node-timeout 2000",
            "--tls-cluster yes",
            "--tls-replication yes",
            "--repl-diskless-sync-delay 0",
            "--tls-cert-file " + directory.resolve("node.crt"),
            "--tls-key-file " + directory.resolve("node.key"),
            "--tls-ca-cert-file " + directory.resolve("authority.crt")
        };
    }

    private String[] redisArgs(int tlsPort) {
        return String.join(" ", directives(tlsPort)).split(" ");
    }
}
