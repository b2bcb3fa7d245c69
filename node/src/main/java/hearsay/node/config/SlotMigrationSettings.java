package hearsay.node.config;

import hearsay.gossip.migration.MigrationLimits;
import hearsay.gossip.version.Difference;

/// The settings of atomic slot migration, whose directives differ between Redis and Valkey.
///
/// @param maxLagBytes the unsent writes up to which the source pauses for the handover; negative
///   for no limit
/// @param logLength the number of migrations that are reported, including finished ones
public record SlotMigrationSettings(MigrationLimits limits, long maxLagBytes, long logLength) {

    /// Twice the default of `cluster-manual-failover-timeout`.
    private static final long VALKEY_PAUSE_MILLIS = 10_000;

    /// The default of the hidden `cluster-slot-migration-max-archived-tasks`.
    private static final long REDIS_LOG_LENGTH = 32;

    /// Returns the settings of a node whose version has atomic slot migration.
    public static SlotMigrationSettings of(Settings settings) {
        long timeoutSeconds = settings.replication().timeoutSeconds();
        if (settings.server().version().has(Difference.IMPORTS_SLOTS_ATOMICALLY)) {
            return new SlotMigrationSettings(
                    new MigrationLimits(
                            timeoutSeconds,
                            settings.<Long>value("cluster-slot-migration-write-pause-timeout")),
                    settings.<Long>value("cluster-slot-migration-handoff-max-lag-bytes"),
                    REDIS_LOG_LENGTH);
        }
        return new SlotMigrationSettings(
                new MigrationLimits(timeoutSeconds, VALKEY_PAUSE_MILLIS),
                settings.<Long>value("slot-migration-max-failover-repl-bytes"),
                settings.<Long>value("cluster-slot-migration-log-max-len"));
    }
}
