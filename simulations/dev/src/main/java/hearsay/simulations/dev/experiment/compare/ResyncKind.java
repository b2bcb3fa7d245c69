package hearsay.simulations.dev.experiment.compare;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import java.util.List;

/// The kind of resynchronization that a replica needs after being cut off.
enum ResyncKind {
    /// No resynchronization, because the connection survived.
    NONE("none"),
    /// Partial resynchronization: the master still has the data that the replica missed.
    PARTIAL("partial"),
    /// Full resynchronization.
    FULL("full");

    private final String label;

    ResyncKind(String label) {
        this.label = label;
    }

    /// Determines the kind of resynchronization from the master's log.
    static ResyncKind of(List<EventLogEntry> entries, long sinceNanos) {
        ResyncKind last = NONE;
        for (EventLogEntry entry : entries) {
            if (entry.nanos() < sinceNanos) continue;
            if (entry.text().startsWith("Partial resynchronization request")) last = PARTIAL;
            if (entry.text().startsWith("Unable to partial resync")) return FULL;
        }
        return last;
    }

    @Override
    public String toString() {
        return label;
    }
}
