package hearsay.simulations.simulator.run.syntax;

import hearsay.gossip.version.Difference;
import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.DataRates;
import hearsay.simulations.simulator.world.FullSyncTime;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The room that a master has for the writes of a full sync. A sync that outlasts it starts again.
///
/// @param hardBytes 0 for no limit
/// @param softBytes 0 for no limit
public record SyncBuffer(WorldPlan world, long hardBytes, long softBytes, long softSeconds) {

    /// The factor by which a sync may take longer than at the assumed speeds without a warning.
    private static final int SLOWDOWN = 2;

    public static SyncBuffer of(WorldPlan world) {
        List<Long> limit =
                DirectiveParts.replicaLimit(
                        world.directives().getOrDefault(DirectiveParts.BUFFER_LIMIT, ""));
        return new SyncBuffer(world, limit.get(0), limit.get(1), limit.get(2));
    }

    /// Returns the duration of the longest sync that succeeds; infinite if nothing limits it.
    public double lastsSeconds() {
        if (data().writes() == 0) return Double.POSITIVE_INFINITY;
        long backlog = bytesOf("repl-backlog-size");
        double hard = hardBytes == 0 ? Double.POSITIVE_INFINITY : Math.max(hardBytes, backlog);
        double soft =
                softBytes == 0
                        ? Double.POSITIVE_INFINITY
                        : softBytes + (double) softSeconds * data().writes();
        return (Math.min(hard, soft) + bytesOnReplica()) / data().writes();
    }

    /// Returns the world with a warning if its sync succeeds only at about the assumed speed.
    ///
    /// @param settings the names of the user's settings
    WorldPlan warnIfNarrow(Set<String> settings) {
        double syncSeconds = FullSyncTime.of(world).toMillis() / 1e3;
        boolean assumesSpeed =
                data().rates().snapshot() == DataRates.DEFAULT.snapshot()
                        && !settings.contains("world.data.snapshot");
        if (!assumesSpeed
                || syncSeconds > lastsSeconds()
                || SLOWDOWN * syncSeconds <= lastsSeconds()) return world;
        return world.withNotes(
                List.of(
                        Kind.NARROW_MARGIN.of(
                                "At half the assumed speed, this sync loops. Paste INFO after a BGSAVE, or set world.data.snapshot.")));
    }

    /// A replica of Redis 8 takes a part of the stream during the sync, by default up to the hard
    /// limit.
    private double bytesOnReplica() {
        boolean hasChannel =
                world.stock().version().has(Difference.RDB_CHANNEL_REPLICATION)
                        && Stream.of("repl-diskless-sync", "repl-rdb-channel")
                                .map(world.directives()::get)
                                .noneMatch("no"::equalsIgnoreCase);
        if (!hasChannel) return 0;
        long stated = bytesOf("replica-full-sync-buffer-limit");
        return stated > 0 ? stated : hardBytes > 0 ? hardBytes : Double.POSITIVE_INFINITY;
    }

    private long bytesOf(String directive) {
        return Quantities.parseBytes(world.directives().getOrDefault(directive, "0"));
    }

    private DataPlan data() {
        return world.platform().data().orElse(DataPlan.EMPTY);
    }
}
