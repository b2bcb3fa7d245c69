package hearsay.simulations.answer;

import hearsay.simulations.eventlog.EventLogEntry;
import java.util.List;

/// Finds mechanisms of one family while the event log is replayed.
interface MechanismDetector {

    /// Called before the entry has changed the [NodeStatuses].
    default void onEntry(EventLogEntry entry) {}

    /// Called after the last entry.
    List<Mechanism> mechanisms();
}
