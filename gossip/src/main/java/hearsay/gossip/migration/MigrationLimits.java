package hearsay.gossip.migration;

/// The time limits of a migration.
///
/// @param silenceSeconds `repl-timeout`: a job fails if its peer is silent for longer
/// @param pauseMillis the longest time for which the source pauses writes before it has granted the
///   takeover
public record MigrationLimits(long silenceSeconds, long pauseMillis) {}
