package hearsay.simulations.launcher.deployment;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The directives that decide whether a deployment survives a failure.
public enum Setting {
    ALLOW_MIGRATION("cluster-allow-replica-migration", "yes"),
    MIGRATION_BARRIER("cluster-migration-barrier", "1"),
    NODE_TIMEOUT("cluster-node-timeout", "15000"),
    VALIDITY_FACTOR("cluster-replica-validity-factor", "10"),
    FULL_COVERAGE("cluster-require-full-coverage", "yes"),
    NO_FAILOVER("cluster-replica-no-failover", "no"),
    MIN_REPLICAS("min-replicas-to-write", "0"),
    MIN_REPLICAS_MAX_LAG("min-replicas-max-lag", "10"),
    PRIORITY("replica-priority", "100");

    /// Maximum node timeout: one hour. The cost of a trial grows with the timeout.
    public static final int MAX_TIMEOUT_MILLIS = 3_600_000;

    private static final Map<String, Setting> BY_DIRECTIVE =
            Stream.of(values()).collect(Collectors.toMap(Setting::directive, setting -> setting));

    private final String directive;
    private final String defaultValue;

    Setting(String directive, String defaultValue) {
        this.directive = directive;
        this.defaultValue = defaultValue;
    }

    /// Finds a setting by its name, or by its old name with `slave`.
    public static Optional<Setting> findByName(String name) {
        String current = name.toLowerCase(Locale.ROOT).replace("slave", "replica");
        return Optional.ofNullable(BY_DIRECTIVE.get(current));
    }

    public String directive() {
        return directive;
    }

    public String defaultValue() {
        return defaultValue;
    }

    public boolean accepts(String value) {
        if (defaultValue.matches("yes|no")) return value.matches("yes|no");
        if (!value.matches("\\d{1,9}")) return false;
        int number = Integer.parseInt(value);
        return this != NODE_TIMEOUT || (number >= 1 && number <= MAX_TIMEOUT_MILLIS);
    }

    /// Returns true if all members usually have the same value, so that one member's value can be
    /// assumed for the others.
    public boolean isUsuallyShared() {
        return this != NO_FAILOVER && this != PRIORITY;
    }

    public boolean appliesTo(boolean isCluster) {
        return isCluster ? this != PRIORITY : !directive.startsWith("cluster-");
    }
}
