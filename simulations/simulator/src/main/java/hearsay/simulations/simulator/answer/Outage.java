package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.shard.Downtime;
import hearsay.simulations.simulator.judge.shard.LossCause;
import hearsay.simulations.simulator.judge.shard.RangeHistory;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A period in which a shard accepted no writes.
///
/// @param slot the first of the slots that were not served; 0 without cluster mode
/// @param nanos the longest time in which none of its clients could write
/// @param isOngoing true if writes never resumed
/// @param causes in the order of time; none if the history does not explain the outage
/// @param shard the index of its initial master
public record Outage(int slot, long nanos, boolean isOngoing, List<LossCause> causes, int shard) {

    /// Minimum length of an outage. Shorter gaps count as slow replies.
    static final long MIN_OUTAGE_NANOS = 500_000_000;

    /// Clients need a moment to find a new master, so causes rarely cover all of an outage.
    private static final double MIN_EXPLAINED_SHARE = 0.9;

    /// A shorter cause is not worth naming.
    private static final long MIN_CAUSE_NANOS = 100_000_000;

    /// The order of the metric, for which an outage without an end is the longest.
    static final Comparator<Outage> BY_SEVERITY =
            Comparator.comparing(Outage::isOngoing).thenComparingLong(Outage::nanos);

    public Outage {
        causes = List.copyOf(causes);
    }

    /// Returns the worst outage of each shard, worst first.
    static List<Outage> of(ServiceHistory service) {
        List<Outage> longest = new ArrayList<>();
        for (List<RangeHistory> ranges : service.rangesByShard())
            ranges.stream().flatMap(Outage::allOf).max(BY_SEVERITY).ifPresent(longest::add);
        longest.sort(BY_SEVERITY.reversed());
        return longest;
    }

    private static Stream<Outage> allOf(RangeHistory range) {
        return range.downtime().atLeast(MIN_OUTAGE_NANOS).stream()
                .map(period ->
                        new Outage(
                                range.slots().next(0),
                                period.nanos(),
                                period.isOngoing(),
                                findCauses(range, period),
                                range.owner()));
    }

    /// Returns a name such as `the group mymaster`.
    String describeShard(WorldPlan world) {
        if (world.isCluster()) return "the shard of slot " + slot;
        return world.sentinelPlan().sentinels() > 0
                ? "the group " + world.masterName(shard)
                : "the service";
    }

    /// Where vacancies overlap, the time counts for the earlier one.
    private static List<LossCause> findCauses(RangeHistory range, Downtime.Period period) {
        Map<LossCause, Long> nanosByCause = new LinkedHashMap<>();
        long countedUntil = period.fromNanos();
        for (var vacancy : range.vacancies()) {
            long until = Math.min(vacancy.untilNanos(), period.untilNanos());
            long nanos = until - Math.max(vacancy.fromNanos(), countedUntil);
            if (nanos <= 0 || vacancy.cause() == LossCause.UNKNOWN) continue;
            nanosByCause.merge(vacancy.cause(), nanos, Long::sum);
            countedUntil = until;
        }
        long explained = nanosByCause.values().stream().mapToLong(Long::longValue).sum();
        if (explained < MIN_EXPLAINED_SHARE * period.nanos()) return List.of();
        nanosByCause.values().removeIf(nanos -> nanos < MIN_CAUSE_NANOS);
        return List.copyOf(nanosByCause.keySet());
    }

    /// Returns `, because its master is down`, or "" if the cause is not known.
    String describeCause() {
        if (causes.isEmpty()) return "";
        List<String> steps = causes.stream().map(Outage::describe).toList();
        String earlier = String.join(", ", steps.subList(0, steps.size() - 1));
        return ", because its master "
                + (earlier.isEmpty() ? "" : earlier + " and then ")
                + steps.getLast();
    }

    private static String describe(LossCause cause) {
        return switch (cause) {
            case UNREACHABLE -> "is not reached by the clients";
            case DOWN, PAUSED, CUT_OFF, IMPAIRED, STALLED, UNKNOWN -> "is " + cause.label();
            case ORDERED -> "is handing over";
            case WRITES_PAUSED -> "holds them back";
            case CLUSTER_DOWN -> "has cluster_state:fail";
            case NOREPLICAS, OOM, MISCONF, READONLY, LOADING, BUSY -> "answers " + cause.name();
        };
    }
}
