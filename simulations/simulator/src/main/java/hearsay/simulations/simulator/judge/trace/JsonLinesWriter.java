package hearsay.simulations.simulator.judge.trace;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.observer.eventlog.EntryContent;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.List;
import java.util.Locale;

/// Writes the event log as JSON Lines, one object per line (https://jsonlines.org).
///
/// ```
/// {"nanos":4113000000,"node":"7001","level":"notice","word":"suspects","text":"suspects 7000","details":{"node":"7000"}}
/// ```
///
/// | member    | contents |
/// |-----------|---------------|
/// | `nanos`   | integer nanoseconds since the scenario's start, negative during the boot; never decreases |
/// | `node`    | a node name, a client name (`client-3`), or `world` |
/// | `level`   | `debug`, `verbose`, `notice` or `warning` |
/// | `word`    | the event type, in kebab-case |
/// | `text`    | a sentence for people; its wording may change |
/// | `details` | structured fields: numbers, booleans and strings, with IDs replaced by names; omitted if empty |
///
/// Members appear in this order. Later versions may add members but never remove any.
public final class JsonLinesWriter {

    private final NodeNames names;
    private final ScenarioClock clock;

    public JsonLinesWriter(EventLog log) {
        names = log.names();
        clock = log.clock();
    }

    /// Writes the entries and flushes `out`, leaving it open.
    public void write(List<EventLogEntry> entries, Writer out) {
        try {
            for (EventLogEntry entry : entries) out.write(toJson(entry) + "\n");
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the object for one line.
    public JsonObject toJson(EventLogEntry entry) {
        return new JsonObject()
                .put("nanos", clock.nanos(entry.nanos()))
                .put("node", entry.source())
                .put("level", entry.level().name().toLowerCase(Locale.ROOT))
                .put("word", entry.type())
                .put("text", names.replaceIds(entry.text()))
                .putAll(details(entry, names));
    }

    /// Returns an object with the member `details`, if the entry has any. Shared by the output
    /// formats, so that details are identical in each.
    public static JsonObject details(EventLogEntry entry, NodeNames names) {
        if (entry.details().isEmpty()) return new JsonObject();
        var details = new JsonObject();
        for (EntryContent.Detail detail : entry.details())
            details.put(
                    detail.name(),
                    switch (detail.value()) {
                        case Integer number -> number;
                        case Long number -> number;
                        case Double number -> number;
                        case Boolean flag -> flag;
                        default -> names.replaceIds(detail.value().toString());
                    });
        return new JsonObject().put("details", details);
    }
}
