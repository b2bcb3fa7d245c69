package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.Hosting.ShownCertificate;
import java.util.List;

/// The certificate that TLS nodes present to clients. All but the first are invalid, for testing
/// that a client rejects them; connections between nodes and [ClusterNode#call] accept any of them.
public enum ServerCertificate {
    VALID(new ShownCertificate(LocalHosts.HOSTS, false, false)),

    /// A certificate that expired yesterday.
    EXPIRED(new ShownCertificate(LocalHosts.HOSTS, true, false)),

    /// A valid certificate for `another-host.example`. Clients reject it if they verify host names.
    OF_ANOTHER_HOST(new ShownCertificate(List.of("another-host.example"), false, false)),

    /// A certificate signed by an authority that is not in the [trust store][Tls#trustStore].
    OF_ANOTHER_AUTHORITY(new ShownCertificate(LocalHosts.HOSTS, false, true));

    private static final class LocalHosts {
        static final List<String> HOSTS = List.of("localhost", NodeByPort.HOST, "::1");
    }

    private final ShownCertificate spec;

    ServerCertificate(ShownCertificate spec) {
        this.spec = spec;
    }

    ShownCertificate spec() {
        return spec;
    }
}
