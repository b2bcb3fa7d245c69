package hearsay.node.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.TestCertificates;
import hearsay.node.certificate.Validity;
import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.RedisConf;
import hearsay.node.disk.FileDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init") // Initialized before each test.
class TlsProfileLoaderTest {

    @TempDir private Path directory = Path.of("");

    private TestCertificates certificates;

    @BeforeEach
    void createCertificates() throws IOException {
        certificates = TestCertificates.create(directory);
    }

    @Test
    void error_names_invalid_file_and_reason() throws Exception {
        Files.writeString(directory.resolve("text"), "no PEM");

        assertRejected(
                directory,
                "tls-cert-file missing",
                "Failed to load certificate: DIR/missing: No such file or directory");
        assertRejected(
                directory,
                "tls-key-file client.key",
                "Failed to load private key: DIR/client.key: the key does not match DIR/node.crt");
        assertRejected(
                directory,
                "tls-key-file text",
                "Failed to load private key: DIR/text: no private key found: expected PEM, -----BEGIN PRIVATE KEY-----");
        assertRejected(
                directory,
                "tls-ca-cert-file text",
                "Failed to configure CA certificate(s) file/directory: DIR/text: no certificate found: expected PEM, -----BEGIN CERTIFICATE-----");
        assertRejected(directory, "tls-dh-params-file text", "DIR/text: failed to read DH params.");
        assertRejected(
                directory,
                "tls-protocols SSLv3",
                "Invalid tls-protocols specified. Use a combination of 'TLSv1', 'TLSv1.1', 'TLSv1.2' and 'TLSv1.3'.");
    }

    @Test
    void warns_about_expired_certificate_and_unhashed_ca_directory() throws Exception {
        certificates.add("expired", Validity.expired(Instant.parse("2026-01-31T00:00:00Z")));
        var directives = "tls-cert-file expired.crt\ntls-key-file expired.key\ntls-ca-cert-dir .";

        assertThat(read(directory, "").warnings()).isEmpty();
        assertThat(read(directory, directives).warnings())
                .satisfiesExactly(
                        warning -> assertThat(warning).contains("run openssl rehash"),
                        warning ->
                                assertThat(warning).contains("expired.crt expired on 2026-01-30"));
    }

    @Test
    void supports_separate_client_certificate() throws Exception {
        var profile =
                read(directory, "tls-client-cert-file client.crt\ntls-client-key-file client.key");
        assertThat(profile.client().chain().getFirst().getSubjectX500Principal().getName())
                .isEqualTo("CN=client");
        assertThat(read(directory, "").client()).isEqualTo(read(directory, "").server());
        assertRejected(
                directory,
                "tls-client-cert-file client.crt\ntls-client-key-file node.key",
                "Failed to load private key: DIR/node.key: the key does not match DIR/client.crt");
    }

    static void assertRejected(Path directory, String directive, String message)
            throws IOException {
        assertThatThrownBy(() -> read(directory, directive))
                .isInstanceOf(TlsConfigException.class)
                .hasMessage(message.replace("DIR", directory.toRealPath().toString()));
    }

    static TlsProfile read(Path directory, String directives)
            throws IOException, TlsConfigException {
        Files.writeString(
                directory.resolve("redis.conf"),
                """
                dir "%s"
                tls-cert-file node.crt
                tls-key-file node.key
                tls-ca-cert-file authority.crt
                %s
                """
                        .formatted(directory, directives));
        var config =
                RedisConf.read(
                        CommandLine.parse(List.of("redis.conf")),
                        new DiskConfigFiles(directory, System.in),
                        _ -> false);
        return new TlsProfileLoader(new FileDisk(), InstantSource.system())
                .read(config.settings().tls());
    }
}
