package hearsay.simulations.observer.eventlog;

import hearsay.gossip.model.NodeId;
import hearsay.node.port.Log;
import hearsay.simulations.simulator.judge.trace.JsonLinesWriter;
import java.io.StringWriter;

/// A fixture for event log tests: a manually set clock and named nodes 7000 to 7005.
public final class EventLogFixture {

    private long nanos;
    public final EventLog eventLog = new EventLog(() -> nanos, Log.Level.DEBUG);

    public EventLogFixture() {
        for (int port = 7000; port < 7006; port++)
            eventLog.names().put(id(port), Integer.toString(port));
    }

    public static NodeId id(int port) {
        return new NodeId(Integer.toString(port).repeat(NodeId.LENGTH / 4));
    }

    public EventLog at(long millis) {
        nanos = millis * 1_000_000;
        return eventLog;
    }

    String transcript() {
        return new EventLogFormatter(eventLog).of(eventLog.entries());
    }

    String excerpt(long millis, int before, int after) {
        return new EventLogFormatter(eventLog)
                .of(Excerpt.around(eventLog.entries(), millis * 1_000_000, before, after));
    }

    public String jsonLines() {
        var text = new StringWriter();
        new JsonLinesWriter(eventLog).write(eventLog.entries(), text);
        return text.toString();
    }
}
