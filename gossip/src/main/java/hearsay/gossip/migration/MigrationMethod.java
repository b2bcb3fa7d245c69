package hearsay.gossip.migration;

import java.util.Locale;

/// The way in which a tool moves slots.
public enum MigrationMethod {
    /// Atomically if the servers can, and otherwise key by key.
    AUTO,
    /// With CLUSTER MIGRATESLOTS or CLUSTER MIGRATION.
    ATOMIC,
    /// With CLUSTER SETSLOT and MIGRATE.
    KEY_BY_KEY;

    /// @throws IllegalArgumentException if there is no method with this name
    public static MigrationMethod parse(String name) {
        for (var method : values()) if (method.id().equals(name)) return method;
        throw new IllegalArgumentException(
                "unknown method '" + name + "'; expected auto, atomic or key-by-key");
    }

    /// Returns the name for users, such as `key-by-key`.
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
