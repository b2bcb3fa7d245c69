package hearsay.simulations.simulator.world;

import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.PlatformEvents;
import hearsay.simulations.observer.eventlog.PlatformEvents.Cause;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.network.Dns;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Logs outdated answers of the name service, at most once a second for each name.
final class StaleNameLogger implements Dns.StaleAnswerListener {

    private static final long INTERVAL_NANOS = 1_000_000_000;

    private final EventLog eventLog;
    private final Map<String, Long> nextNanos = new HashMap<>(); // never iterated

    StaleNameLogger(EventLog eventLog) {
        this.eventLog = eventLog;
    }

    @Override
    public void onStaleAnswer(String name, @Nullable String answer, boolean isFromClientCache) {
        if (eventLog.now() < nextNanos.getOrDefault(name, 0L)) return;
        nextNanos.put(name, eventLog.now() + INTERVAL_NANOS);
        var cause = isFromClientCache ? Cause.CLIENT_CACHE : Cause.RESOLVER_CACHE;
        String text =
                "%s still resolves to %s in the %s"
                        .formatted(name, answer == null ? "nothing" : answer, cause);
        eventLog.note(
                EventLogEntry.WORLD,
                WorldEvent.of(PlatformEvents.STALE_NAME, text)
                        .withDetail(PlatformEvents.NAME, name)
                        .withDetail(PlatformEvents.CAUSE, cause));
    }
}
