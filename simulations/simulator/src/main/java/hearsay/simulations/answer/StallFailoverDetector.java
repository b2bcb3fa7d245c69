package hearsay.simulations.answer;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.PlatformEvents.Cause;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.shard.LossCause;
import hearsay.simulations.shard.ShardHistory;
import hearsay.simulations.text.ByteSizes;
import hearsay.simulations.text.Durations;
import hearsay.simulations.world.DataPlan;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds masters that were replaced because work of their own kept them from answering.
final class StallFailoverDetector implements MechanismDetector {

    /// An election that began during a stall ends within this time after it.
    private static final long ELECTION_NANOS = 2_000_000_000L;

    private record Stall(String master, Cause cause, long startNanos) {}

    private final WorldPlan world;
    private final ShardHistory shards;
    private final List<Stall> stalls = new ArrayList<>();

    StallFailoverDetector(WorldPlan world, ShardHistory shards) {
        this.world = world;
        this.shards = shards;
    }

    @Override
    public void onEntry(EventLogEntry entry) {
        var cause = entry.is(WorldEvent.PAUSE) ? NodeStatuses.causeOf(entry) : null;
        if (cause != null) stalls.add(new Stall(entry.source(), cause, entry.nanos()));
    }

    private Optional<Stall> findCause(ShardHistory.Failover failover) {
        if (failover.cause() == LossCause.DOWN || failover.cause() == LossCause.ORDERED)
            return Optional.empty();
        for (Stall stall : stalls.reversed()) {
            if (!stall.master.equals(failover.master())
                    || stall.startNanos > failover.electedNanos()) continue;
            long endNanos = endOf(stall);
            if (endNanos - stall.startNanos >= world.detectionTimeout().toNanos())
                return endNanos >= failover.electedNanos() - ELECTION_NANOS
                        ? Optional.of(stall)
                        : Optional.empty();
        }
        return Optional.empty();
    }

    /// Outside a cluster, a master that answers BUSY still counts as down.
    private long endOf(Stall stall) {
        long endNanos = stall.startNanos;
        for (var vacancy : shards.vacancies()) {
            boolean isStall =
                    vacancy.cause() == LossCause.PAUSED
                            || (vacancy.cause() == LossCause.BUSY && !world.isCluster());
            if (isStall && vacancy.master().equals(stall.master) && vacancy.fromNanos() <= endNanos)
                endNanos = Math.max(endNanos, vacancy.untilNanos());
        }
        return endNanos;
    }

    @Override
    public List<Mechanism> mechanisms() {
        List<Stall> fatal =
                shards.failovers().stream().flatMap(each -> findCause(each).stream()).toList();
        if (fatal.isEmpty()) return List.of();
        String setting = world.isCluster() ? "cluster-node-timeout" : "down-after";
        var first = fatal.getFirst();
        String sentence =
                "A %s blocked master %s for longer than the %s of %s, so it was replaced."
                        .formatted(
                                first.cause == Cause.FREE ? "flush" : first.cause,
                                first.master,
                                setting,
                                Durations.format(world.detectionTimeout()));
        var forks = fatal.stream().skip(1).filter(stall -> stall.cause == Cause.FORK).toList();
        var data = world.platform().data().orElse(DataPlan.EMPTY);
        if (!forks.isEmpty() && data.size() > 0) {
            sentence +=
                    " That happened %s more, because a master stalls for %s to fork %s."
                            .formatted(
                                    Words.times(forks.size()),
                                    Durations.format(data.forkTime()),
                                    ByteSizes.format(data.size()));
        }
        return List.of(
                new Mechanism(
                        Mechanism.Kind.STALL_FAILOVER,
                        sentence,
                        first.cause == Cause.FREE
                                ? "FLUSHALL ASYNC"
                                : "a " + setting + " above the longest stall"));
    }
}
