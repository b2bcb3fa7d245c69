package hearsay.simulations.timeline;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.NodeNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The changes of state in a run, in the order of time. Those before its start give the initial
/// states.
///
/// @param startNanos the runtime's timer at the scenario's start
/// @param endNanos the end of the observation
public record Timeline(List<Change> changes, long startNanos, long endNanos) {

    public static Timeline of(
            List<EventLogEntry> entries, NodeNames names, long startNanos, long endNanos) {
        return new Timeline(List.of(), startNanos, endNanos).plus(StateReader.read(entries, names));
    }

    /// Adds changes that the event log does not show.
    public Timeline plus(List<Change> others) {
        List<Change> all = new ArrayList<>(changes);
        all.addAll(others);
        all.sort(Comparator.comparingLong(Change::nanos));
        return new Timeline(all, startNanos, endNanos);
    }

    /// Returns the changes from the start on.
    public List<Change> duringScenario() {
        return changes.stream().filter(change -> change.nanos() >= startNanos).toList();
    }

    /// Returns the earlier changes whose states still hold at the start.
    public List<Change> atStart() {
        return changes.stream()
                .filter(change -> change.nanos() < startNanos && change.isActiveAt(startNanos))
                .toList();
    }

    /// Returns all changes of the scenario as text. Those that are alike share a line.
    public List<Line> lines() {
        return LineFolder.fold(this);
    }
}
