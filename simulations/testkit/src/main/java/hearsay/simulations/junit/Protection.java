package hearsay.simulations.junit;

import hearsay.simulations.testkit.hosting.Hosting.Common;
import hearsay.simulations.testkit.hosting.IncludedFiles;
import java.util.List;

/// The authentication and TLS settings of a test's nodes.
///
/// @param users ACL users, in `ACL SETUSER` syntax: `"app on >secret ~* +@all"`, `"default off"`
/// @param tls whether the nodes accept only TLS connections
/// @param certificate the TLS certificate that they present to clients
public record Protection(List<String> users, boolean tls, ServerCertificate certificate) {

    /// Accepts every local client over plain TCP.
    public static final Protection NONE = new Protection(List.of(), false, ServerCertificate.VALID);

    /// Accepts every local client over TLS.
    public static final Protection TLS = new Protection(List.of(), true, ServerCertificate.VALID);

    public Protection {
        users = List.copyOf(users);
        if (!tls && certificate != ServerCertificate.VALID)
            throw new IllegalArgumentException(
                    "a server certificate (" + certificate + ") needs TLS: add tls = true");
        for (var user : users)
            if (user.isBlank() || user.lines().count() != 1)
                throw new IllegalArgumentException(
                        "a user must be a name and its rules on one line: \"app on >secret ~* +@all\"");
    }

    /// Returns a copy with these users in addition to the default user.
    public Protection withUsers(String... newUsers) {
        return new Protection(List.of(newUsers), tls, certificate);
    }

    /// Returns a copy with TLS enabled and the given certificate.
    public Protection withCertificate(ServerCertificate newCertificate) {
        return new Protection(users, true, newCertificate);
    }

    /// Combines these settings with the other settings common to all nodes.
    Common toCommon(IncludedFiles.Settings settings, Ports ports, int nodes) {
        return new Common(
                settings.redisConf(),
                ports.first(),
                ports.lastFor(nodes),
                users,
                tls ? certificate.spec() : null,
                settings.monitor());
    }

    /// Omits the passwords.
    @Override
    public String toString() {
        return "Protection[users="
                + users.stream().map(user -> user.strip().split("\\s", 2)[0]).toList()
                + ", tls="
                + tls
                + ", certificate="
                + certificate
                + "]";
    }
}
