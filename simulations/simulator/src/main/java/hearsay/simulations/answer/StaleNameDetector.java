package hearsay.simulations.answer;

import hearsay.simulations.check.History;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.PlatformEvents.Cause;
import hearsay.simulations.network.DnsPlan;
import hearsay.simulations.scenario.Outages;
import hearsay.simulations.text.Durations;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Finds the name whose outdated answer was served longest during an outage. Names are stale after
/// every change, which matters only if clients notice.
final class StaleNameDetector implements MechanismDetector {

    /// A shorter time is lost in a failover or a pod's start.
    private static final long MIN_NANOS = 5_000_000_000L;

    /// Stale answers further apart than this belong to different changes.
    private static final long MAX_GAP_NANOS = 10_000_000_000L;

    private record Period(String name, boolean isClientCache, long fromNanos, long untilNanos) {

        long nanos() {
            return untilNanos - fromNanos;
        }
    }

    private final DnsPlan dns;
    private final Map<String, Period> current = new HashMap<>(); // never iterated
    private @Nullable Period longest;

    private final List<Outages.Outage> outages = new ArrayList<>();

    StaleNameDetector(WorldPlan world, History history) {
        dns = world.platform().dns();
        Outages.of(history, key -> Outages.shardOf(key, world), MIN_NANOS)
                .values()
                .forEach(outages::addAll);
    }

    @Override
    public void onEntry(EventLogEntry entry) {
        if (!entry.is(PlatformEvents.STALE_NAME)) return;
        long now = entry.nanos();
        if (outages.stream()
                .noneMatch(outage ->
                        outage.fromNanos() <= now && now <= outage.fromNanos() + outage.nanos()))
            return;
        String name = PlatformEvents.detail(entry, PlatformEvents.NAME, String.class).orElseThrow();
        var last = current.get(name);
        boolean continues = last != null && entry.nanos() - last.untilNanos <= MAX_GAP_NANOS;
        var period =
                new Period(
                        name,
                        NodeStatuses.causeOf(entry) == Cause.CLIENT_CACHE,
                        last != null && continues ? last.fromNanos : entry.nanos(),
                        entry.nanos());
        current.put(name, period);
        if (longest == null || period.nanos() > longest.nanos()) longest = period;
    }

    @Override
    public List<Mechanism> mechanisms() {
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
