package hearsay.simulations.observer.eventlog;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// Formats the event log as text, one event per line in fixed columns.
///
/// ```
///     2.000  7000      crash            is killed
///     4.113  7001      suspects         suspects 7000
///     4.190  7002      fails            declares 7000 failed: 2 of 3 masters agree
/// ```
///
/// The columns are: seconds since the scenario's start; the node; the event type; the description,
/// with node names instead of IDs. A value that is too long for its column shifts the rest of the
/// line.
public final class EventLogFormatter {

    private static final String LINE_FORMAT = "%9s  %-8s  %-15s  %s";
    private static final String MARKER_INDENT = " ".repeat(9) + "  ";

    private final NodeNames names;
    private final ScenarioClock clock;

    public EventLogFormatter(EventLog log) {
        this(log.names(), log.clock());
    }

    public EventLogFormatter(NodeNames names, ScenarioClock clock) {
        this.names = names;
        this.clock = clock;
    }

    /// Formats one entry, without a line terminator.
    public String formatLine(EventLogEntry entry) {
        return String.format(
                        Locale.ROOT,
                        LINE_FORMAT,
                        clock.format(entry.nanos()),
                        entry.source(),
                        entry.isServerCrash() ? WorldEvent.CRASHED : entry.type(),
                        names.replaceIds(entry.text()).replace('\n', ' '))
                .stripTrailing();
    }

    public String of(List<EventLogEntry> entries) {
        return of(entries, _ -> true);
    }

    public String of(List<EventLogEntry> entries, Predicate<EventLogEntry> filter) {
        var text = new StringBuilder();
        write(entries, filter, text);
        return text.toString();
    }

    /// Streams the entries, so that a long log need not fit in memory twice.
    public void write(
            List<EventLogEntry> entries, Predicate<EventLogEntry> filter, Appendable out) {
        try {
            for (EventLogEntry entry : entries)
                if (filter.test(entry)) out.append(formatLine(entry)).append('\n');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Formats an excerpt, with a marker line for each omission.
    public String of(Excerpt excerpt) {
        var text = new StringBuilder();
        for (Excerpt.Part part : excerpt.parts()) {
            switch (part) {
                case Excerpt.Included(EventLogEntry entry) -> text.append(formatLine(entry));
                case Excerpt.RepeatMarker(int times, long untilNanos) ->
                        text.append(MARKER_INDENT)
                                .append(
                                        String.format(
                                                Locale.ROOT,
                                                "… %s, until %s",
                                                times == 1 ? "once more" : times + " times more",
                                                clock.format(untilNanos)));
                case Excerpt.Omitted(int count) ->
                        text.append(MARKER_INDENT)
                                .append("… ")
                                .append(count == 1 ? "1 line" : count + " lines");
            }
            text.append('\n');
        }
        return text.toString();
    }
}
