package hearsay.simulations.simulator.judge.invariant;

import hearsay.sentinel.model.Milestone;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import java.util.HashMap;
import java.util.Map;

/// Checks that the configuration of a later failover replaces that of an earlier one, and never the
/// reverse: a returning Sentinel must not restore an old configuration.
///
/// Source: "High availability with Redis Sentinel", "Configuration propagation".
final class SentinelConfigOnlyAdvances extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant(
                    "configurations-only-advance",
                    "No Sentinel switches to a master of an earlier epoch, across crashes too.");

    private record MasterSwitch(long epoch, String master) {}

    /// The latest switch, by Sentinel and master name.
    private final Map<String, MasterSwitch> latestSwitches = new HashMap<>(); // never iterated

    SentinelConfigOnlyAdvances() {
        super(INVARIANT, EventKind.EVENT_LOG);
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (!(entry.content() instanceof SentinelMilestoneEvent(Milestone.Switched switched)))
            return;
        var current =
                new MasterSwitch(switched.epoch(), switched.to().ip() + ":" + switched.to().port());
        var previous = latestSwitches.put(entry.source() + " " + switched.master(), current);
        if (previous != null) examined();
        boolean isRepeat = current.equals(previous); // It crashed before saving the switch.
        if (previous == null || isRepeat || switched.epoch() > previous.epoch()) return;
        reportViolation(
                entry,
                "%s switches to %s of epoch %s, after %s of epoch %s"
                        .formatted(
                                entry.source(),
                                current.master(),
                                current.epoch(),
                                previous.master(),
                                previous.epoch()));
    }
}
