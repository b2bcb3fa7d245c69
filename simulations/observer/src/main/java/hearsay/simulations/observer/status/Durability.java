package hearsay.simulations.observer.status;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;

/// The durability that a master that is not replaced guarantees across a crash, derived from its
/// configuration.
///
/// @param mode how acknowledged writes are persisted
/// @param flushNanos time after which the operating system flushes to disk on its own
/// @param pauses true if there is no guarantee during a rewrite or snapshot
///   (`no-appendfsync-on-rewrite`)
public record Durability(
        PersistenceMode mode, long flushNanos, boolean pauses, boolean hasReplicas) {

    public Durability(PersistenceMode mode, long flushNanos, boolean pauses) {
        this(mode, flushNanos, pauses, false);
    }

    /// The persistence mode.
    public enum PersistenceMode {
        NOT,
        SNAPSHOTS,
        SYNCED_ALWAYS,
        SYNCED_EVERY_SECOND,
        SYNCED_BY_OS
    }

    /// No guarantee: there is no persistence.
    public static final Durability NONE = new Durability(PersistenceMode.NOT, 0, false);

    private static final long SECOND_NANOS = 1_000_000_000;

    /// Returns the durability of a node with these redis.conf directives.
    public static Durability of(
            Map<String, String> directives, Duration flush, boolean hasReplicas) {
        boolean noFsyncOnRewrite =
                isYes(directives.getOrDefault("no-appendfsync-on-rewrite", "no"));
        long flushIntervalNanos = flush.toNanos();
        if (!isYes(directives.getOrDefault("appendonly", "no"))) {
            var savePoints = directives.getOrDefault("save", "");
            return savePoints.matches("[\\s\"']*")
                    ? NONE
                    : new Durability(
                            PersistenceMode.SNAPSHOTS, flushIntervalNanos, false, hasReplicas);
        }
        var fsyncPolicy =
                directives.getOrDefault("appendfsync", "everysec").toLowerCase(Locale.ROOT);
        return new Durability(
                switch (fsyncPolicy) {
                    case "always" -> PersistenceMode.SYNCED_ALWAYS;
                    case "everysec" -> PersistenceMode.SYNCED_EVERY_SECOND;
                    default -> PersistenceMode.SYNCED_BY_OS;
                },
                flushIntervalNanos,
                noFsyncOnRewrite,
                hasReplicas);
    }

    private static boolean isYes(String value) {
        return value.equalsIgnoreCase("yes");
    }

    /// Returns the age that a write must have at its master's crash to be guaranteed to survive.
    ///
    /// With `everysec`, an fsync starts every second, or when the previous one finishes. A write
    /// that just misses one fsync gets the next, so it may wait for two.
    ///
    /// @param fsyncNanos the longest fsync duration
    /// @return `Long.MAX_VALUE` if there is no AOF guarantee
    public long maxLossWindowNanos(long fsyncNanos) {
        return switch (mode) {
            case NOT, SNAPSHOTS -> Long.MAX_VALUE;
            case SYNCED_ALWAYS -> 0;
            case SYNCED_EVERY_SECOND -> 2 * SECOND_NANOS + 2 * fsyncNanos;
            // The operating system checks for old dirty data only periodically.
            case SYNCED_BY_OS -> flushNanos + SECOND_NANOS;
        };
    }
}
