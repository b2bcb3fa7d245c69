package hearsay.simulations.simulator.judge.invariant;

import hearsay.sentinel.model.Milestone;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.LogLine;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.observer.serverlog.ServerEvent;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.HashSet;
import java.util.Set;

/// Checks that a Sentinel whose clock jumped or that was paused neither leads a failover nor
/// promotes a replica until time has advanced normally for 30 seconds.
///
/// Source: "High availability with Redis Sentinel", "TILT mode".
final class NoFailoverInTilt extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "tilt-does-nothing",
                    "A Sentinel in TILT neither leads a failover nor promotes.");

    private final Set<String> sentinelsInTilt = new HashSet<>(); // never iterated
    private int tiltCount;

    NoFailoverInTilt() {
        super(INVARIANT, EventKind.EVENT_LOG);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        switch (entry.content()) {
            case LogLine _ -> {
                if (entry.serverEvent() == ServerEvent.TILT_ENTERED
                        && sentinelsInTilt.add(entry.source())) tiltCount++;
                if (entry.serverEvent() == ServerEvent.TILT_EXITED)
                    sentinelsInTilt.remove(entry.source());
            }
            case SentinelMilestoneEvent(Milestone.Elected elected) ->
                    checkNotTilted(entry, elected.forced());
            case SentinelMilestoneEvent(Milestone.PromotionRequested _) ->
                    checkNotTilted(entry, false);
            case WorldEvent action -> {
                if (isStart(action)) sentinelsInTilt.remove(entry.source());
            }
            default -> {}
        }
    }

    private static boolean isStart(WorldEvent action) {
        return action.type().equals(WorldEvent.START) || action.type().equals(WorldEvent.RESTART);
    }

    private void checkNotTilted(EventLogEntry entry, boolean ordered) {
        if (ordered || !sentinelsInTilt.contains(entry.source())) return;
        reportViolation(entry, entry.source() + " " + entry.text() + ", in TILT");
    }

    @Override
    void onEnd(History history, Incidents incidents) {
        examined(tiltCount);
        addMetric(MetricId.TILTS.of(tiltCount));
    }
}
