package hearsay.simulations.launcher.command;

import hearsay.simulations.launcher.machines.Machine;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// Generates the default user's password for a multi-machine cluster. Without one, `protected-mode`
/// makes the nodes refuse all connections from other machines, including the launcher's and the
/// replicas', even if other users are defined.
final class DefaultUserPassword {

    private static final int PASSWORD_BYTES = 16;
    private static final List<String> DEFAULT_USER = List.of("user", "default");

    private DefaultUserPassword() {}

    /// Adds a generated password to the directives if one is needed.
    ///
    /// @return the password, or empty if none is needed
    static Optional<String> addTo(List<List<String>> directives, List<Machine> machines) {
        boolean isUnprotected = ClusterLaunch.lastValue(directives, "protected-mode").equals("no");
        if (isUnprotected
                || isConfigured(directives)
                || machines.stream().allMatch(DefaultUserPassword::isLoopback))
            return Optional.empty();
        var randomBytes = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(randomBytes);
        String password = HexFormat.of().formatHex(randomBytes);
        directives.add(List.of("requirepass", password));
        if (ClusterLaunch.lastValue(directives, "masteruser").isEmpty())
            directives.add(List.of("masterauth", password));
        return Optional.of(password);
    }

    private static boolean isConfigured(List<List<String>> directives) {
        return !ClusterLaunch.lastValue(directives, "requirepass").isEmpty()
                || !ClusterLaunch.lastValue(directives, "aclfile").isEmpty()
                || directives.stream()
                        .anyMatch(directive ->
                                directive.size() > 1
                                        && directive.subList(0, 2).equals(DEFAULT_USER));
    }

    private static boolean isLoopback(Machine machine) {
        return machine.ip().startsWith("127.") || machine.ip().equals("::1");
    }
}
