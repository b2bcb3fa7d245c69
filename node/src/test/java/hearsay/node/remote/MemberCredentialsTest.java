package hearsay.node.remote;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.certificate.CertificateDirectory;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberCredentialsTest {
    @Test
    void saved_credentials_are_reused_until_the_authority_is_replaced(@TempDir Path directory)
            throws Exception {
        var first = MemberCredentials.loadOrCreate(directory);
        assertThat(MemberCredentials.loadOrCreate(directory).identity().chain())
                .isEqualTo(first.identity().chain());
        var replacement = TestAuthority.createUntrusted();
        new CertificateDirectory(directory).write("ca", replacement.identity());
        assertThat(
                        replacement.hasIssued(
                                MemberCredentials.loadOrCreate(directory).identity().certificate()))
                .isTrue();
    }
}
