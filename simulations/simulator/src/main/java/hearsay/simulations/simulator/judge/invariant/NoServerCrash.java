package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.serverlog.ServerEvent;

/// Checks that no real server crashes or fails an assertion. It is checked in every run with real
/// servers, and cannot be switched off.
final class NoServerCrash extends InvariantCheck {

    static final Invariant INVARIANT =
            new Invariant("no-server-crash", "No real server crashes or fails an assertion.");

    NoServerCrash(InvariantContext context) {
        super(INVARIANT, EventKind.EVENT_LOG);
        examined(context.nodes().size());
    }

    @Override
    void onLogEntry(EventLogEntry entry) {
        if (entry.isServerCrash() || entry.serverEvent() == ServerEvent.CRASHED)
            reportViolation(entry, entry.source() + ": " + entry.text());
    }
}
