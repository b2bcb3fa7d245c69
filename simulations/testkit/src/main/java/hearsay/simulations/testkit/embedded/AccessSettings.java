package hearsay.simulations.testkit.embedded;

import hearsay.simulations.testkit.group.KitUser;
import hearsay.simulations.testkit.hosting.Hosting.Common;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Credentials and TLS settings for connecting to the nodes of a group. Clients connect as the test
/// specifies; the test kit itself always has access.
///
/// @param redisConf the test's own redis.conf lines
/// @param user the user as which the test kit authenticates
/// @param tls the certificates, or null for plain TCP
record AccessSettings(List<String> redisConf, KitUser user, @Nullable GroupTls tls) {

    static AccessSettings of(Common common) {
        var lines = new ArrayList<>(common.redisConf());
        for (var userRule : common.users()) lines.add("user " + userRule);
        var certificate = common.certificate();
        return new AccessSettings(
                List.copyOf(lines),
                KitUser.of(lines, RandomGenerator.of("SecureRandom")),
                certificate == null ? null : new GroupTls(certificate, Instant.now()));
    }

    boolean hasTls() {
        return tls != null;
    }

    /// Returns the port and TLS directives that begin a redis.conf or sentinel.conf.
    String portDirectives(int port) {
        return tls == null ? "port " + port + "\n" : GroupTls.directives(port);
    }

    /// Returns the last lines of a redis.conf. The test's own directives come last so that they
    /// take precedence.
    String trailingDirectives() {
        return user.directives() + String.join("\n", redisConf) + "\n";
    }

    /// Writes the files that the directives refer to onto a node's disk.
    void install(NodeHome home) {
        if (tls != null) tls.install(home);
    }
}
