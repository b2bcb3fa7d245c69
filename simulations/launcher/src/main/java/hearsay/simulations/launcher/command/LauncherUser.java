package hearsay.simulations.launcher.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.launcher.program.NodeAccess;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// Chooses the ACL user for the launcher, the replicas and the Sentinels in a cluster with
/// user-defined ACL users.
///
/// `--user app on ...` does not reveal which user has full access, or its password. A user named
/// `hearsay-launcher` is therefore added, with a generated password that is stored in the cluster's
/// directory. With `--aclfile`, the user must be the one given by `--masteruser` and
/// `--masterauth`.
final class LauncherUser {

    static final String NAME = "hearsay-launcher";
    private static final int PASSWORD_BYTES = 16;

    private LauncherUser() {}

    /// Adds the required user and replication credentials to the directives.
    ///
    /// @return the credentials, or empty if the default user is sufficient
    static Optional<NodeAccess> addTo(List<List<String>> directives) {
        String password = ClusterLaunch.lastValue(directives, "masterauth");
        if (directives.stream().anyMatch(directive -> directive.getFirst().equals("user"))) {
            var secret = new byte[PASSWORD_BYTES];
            new SecureRandom().nextBytes(secret);
            var access = new NodeAccess(NAME, HexFormat.of().formatHex(secret), Optional.empty());
            directives.add(
                    List.of(
                            "user",
                            NAME,
                            "on",
                            "#" + sha256(access.password()),
                            "~*",
                            "&*",
                            "+@all"));
            if (ClusterLaunch.lastValue(directives, "masteruser").isEmpty()) {
                directives.add(List.of("masteruser", NAME));
                directives.add(List.of("masterauth", access.password()));
            }
            return Optional.of(access);
        }
        String user = ClusterLaunch.lastValue(directives, "masteruser");
        return user.isEmpty() || password.isEmpty()
                ? Optional.empty()
                : Optional.of(new NodeAccess(user, password, Optional.empty()));
    }

    private static String sha256(String password) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(password.getBytes(UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
