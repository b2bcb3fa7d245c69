package hearsay.simulations.simulator.output.page;

import static hearsay.simulations.simulator.output.page.PageData.time;

import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.Excerpt;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.trace.JsonLinesWriter;
import java.util.ArrayList;
import java.util.List;

/// Writes events as JSON rows: the event log without noise.
final class EventLogRows {

    private final NodeNumbers nodes;
    private final ScenarioClock clock;
    private int entriesWritten;

    EventLogRows(NodeNumbers nodes, ScenarioClock clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    /// Returns the entries added since the last call.
    List<?> nextRows(List<EventLogEntry> eventLog, NodeNames names) {
        List<List<?>> rows = new ArrayList<>();
        for (EventLogEntry entry : eventLog.subList(entriesWritten, eventLog.size())) {
            if (Excerpt.isNoise(entry)) continue;
            rows.add(
                    List.of(
                            time(clock, entry.nanos()),
                            nodes.lookup(entry.source()),
                            entry.is(Fact.Kind.INITIAL_ROLE) ? "initial-role" : entry.type(),
                            nodes.pods().replacePorts(entryText(entry, names)),
                            JsonLinesWriter.details(entry, names)));
        }
        entriesWritten = eventLog.size();
        return rows;
    }

    /// Returns the text of an entry. A worker has no node number, so its name is included in the
    /// text.
    private static String entryText(EventLogEntry entry, NodeNames names) {
        String text = names.replaceIds(entry.text());
        return entry.type().startsWith("worker-") ? entry.source() + " " + text : text;
    }
}
