package hearsay.simulations.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.program.NodeAccess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The launcher connects to the nodes it has launched")
class AccessTest {

    private static final Instant NOW = Instant.parse("2026-12-22T12:00:00Z");

    @TempDir private Path clusterDirectory = Path.of("");

    @Test
    void uses_requirepass_unless_access_file_exists() throws Exception {
        var node = new ProcessDirectory(clusterDirectory.resolve("7000"));
        node.create(List.of(List.of("port", "7000"), List.of("requirepass", "a \"b\\ é")));
        assertThat(node.access()).isEqualTo(new NodeAccess("", "a \"b\\ é", Optional.empty()));
        AccessFile.write(clusterDirectory, new NodeAccess("operator", "secret", Optional.empty()));
        assertThat(node.access()).isEqualTo(new NodeAccess("operator", "secret", Optional.empty()));
        assertThat(node.access().toString()).doesNotContain("secret");
        for (Path file : List.of(node.configFile(), clusterDirectory.resolve("hearsay.access")))
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
    }

    @Test
    void uses_tls_and_renews_expiring_certificates() {
        var node = new ProcessDirectory(clusterDirectory.resolve("7000"));
        assertThat(node.access().tls()).isEmpty();
        var certificates = ClusterCertificates.create(clusterDirectory, List.of("127.0.0.1"), NOW);
        assertThat(node.access().tls()).contains(certificates.client());
        assertThat(ClusterCertificates.portDirectives(clusterDirectory, 7000))
                .contains(List.of("port", "0"), List.of("tls-port", "7000"));
        assertThat(certificates.renewIfExpiring(NOW.plus(Duration.ofDays(300)))).isEmpty();
        assertThat(certificates.renewIfExpiring(NOW.plus(Duration.ofDays(360))))
                .contains(
                        "The certificates in %s were valid until 2027-12-22 and have been renewed."
                                .formatted(clusterDirectory.resolve("tls")));
        assertThat(certificates.renewIfExpiring(NOW.plus(Duration.ofDays(3500))).orElseThrow())
                .endsWith("their authority: clients must trust the new ca.crt.");
        assertThat(certificates.client().createSslContext().isClient()).isTrue();
    }
}
