package hearsay.simulations.metric;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.eventlog.PlatformEvents.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/// A rolling update or a drain in the event log.
///
/// @param endNanos empty if it never completed
public record Rollout(Cause kind, long startNanos, OptionalLong endNanos) {

    /// Returns all of a run, in the order of their start.
    public static List<Rollout> of(List<EventLogEntry> entries) {
        List<Rollout> rollouts = new ArrayList<>();
        for (var entry : entries) {
            if (!entry.is(PlatformEvents.ROLLOUT)) continue;
            var kind =
                    entry.detail(PlatformEvents.CAUSE, Cause.class).orElseThrow();
            if (entry.has(PlatformEvents.IS_COMPLETE, false)) {
                rollouts.add(new Rollout(kind, entry.nanos(), OptionalLong.empty()));
                continue;
            }
            long startNanos =
                    entry.nanos()
                            - entry.detail(PlatformEvents.NANOS, Long.class)
                                    .orElseThrow();
            rollouts.set(
                    rollouts.indexOf(new Rollout(kind, startNanos, OptionalLong.empty())),
                    new Rollout(kind, startNanos, OptionalLong.of(entry.nanos())));
        }
        return rollouts;
    }
}
