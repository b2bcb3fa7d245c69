package hearsay.simulations.answer;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.PlatformEvents.Cause;
import hearsay.simulations.network.DnsPlan;
import hearsay.simulations.shard.Downtime;
import hearsay.simulations.shard.RangeHistory;
import hearsay.simulations.shard.ServiceHistory;
import hearsay.simulations.text.Durations;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the name whose outdated answer was served longest during an outage that it can explain.
/// Names are stale after every change, which matters only if clients notice.
final class StaleNameDetector implements MechanismDetector {

    /// A shorter time is lost in a failover or a pod's start.
    private static final long MIN_NANOS = 5_000_000_000L;

    /// Stale answers further apart than this belong to different changes.
    private static final long MAX_GAP_NANOS = 10_000_000_000L;

    /// @param outage the outage in which the last stale answer was given
    private record Period(
            String name,
            boolean isClientCache,
            long fromNanos,
            long untilNanos,
            Downtime.Period outage) {

        /// An outage that never ends, although the name has long been correct, has another cause.
        boolean explainsOutage() {
            return !outage.isOngoing() || outage.untilNanos() - untilNanos <= MAX_GAP_NANOS;
        }

        long nanos() {
            return untilNanos - fromNanos;
        }
    }

    private final DnsPlan dns;
    private final Map<String, Period> current = new HashMap<>(); // never iterated
    private final List<Period> periods = new ArrayList<>();

    private final List<RangeHistory> ranges;
    private final Map<String, NodeStatuses.Status> nodesByName = new HashMap<>(); // never iterated

    StaleNameDetector(WorldPlan world, ServiceHistory service, NodeStatuses nodes) {
        dns = world.platform().dns();
        ranges = service.ranges();
        if (world.platform().kubernetes().isPresent())
            for (var node : nodes.all())
                nodesByName.put(world.podName(Integer.parseInt(node.name)), node);
    }

    @Override
    public void onEntry(EventLogEntry entry) {
        if (!entry.is(PlatformEvents.STALE_NAME)) return;
        String name = entry.detail(PlatformEvents.NAME, String.class).orElseThrow();
        var outage = findOutage(name, entry.nanos());
        if (outage.isEmpty()) return;
        var last = current.get(name);
        boolean continues = last != null && entry.nanos() - last.untilNanos <= MAX_GAP_NANOS;
        var period =
                new Period(
                        name,
                        NodeStatuses.causeOf(entry) == Cause.CLIENT_CACHE,
                        last != null && continues ? last.fromNanos : entry.nanos(),
                        entry.nanos(),
                        outage.get());
        current.put(name, period);
        periods.add(period);
    }

    /// A node's name concerns its own shard; that of a Sentinel or an endpoint concerns all.
    private Optional<Downtime.Period> findOutage(String name, long nanos) {
        var node = nodesByName.get(name);
        return ranges.stream()
                .filter(range -> node == null || range.owner() == node.shard)
                .flatMap(range -> range.downtime().atLeast(MIN_NANOS).stream())
                .filter(outage -> outage.fromNanos() <= nanos && nanos <= outage.untilNanos())
                .findFirst();
    }

    @Override
    public List<Mechanism> mechanisms() {
        var longest =
                periods.stream()
                        .filter(Period::explainsOutage)
                        .max(Comparator.comparingLong(Period::nanos))
                        .orElse(null);
        if (longest == null || longest.nanos() < MIN_NANOS) return List.of();
        String cache = longest.isClientCache ? "clients cache" : "the resolver caches";
        var ttl = longest.isClientCache ? dns.clientTtl() : dns.ttl();
        return List.of(
                new Mechanism(
                        Mechanism.Kind.STALE_NAME,
                        "The name %s had a new address, but lookups missed it for %s, because %s an answer for %s."
                                .formatted(
                                        longest.name,
                                        Durations.formatNanos(longest.nanos()),
                                        cache,
                                        Durations.format(ttl)),
                        longest.isClientCache
                                ? "a shorter DNS cache in the clients"
                                : "a shorter DNS TTL"));
    }
}
