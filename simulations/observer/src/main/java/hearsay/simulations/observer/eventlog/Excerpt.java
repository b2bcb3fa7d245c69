package hearsay.simulations.observer.eventlog;

import hearsay.node.port.Log;
import java.util.ArrayList;
import java.util.List;

/// A short excerpt of the event log around a moment, with just enough to see what led to it.
///
/// Plain log lines and entries below NOTICE are omitted as noise. Consecutive repeats of an event
/// at one node are collapsed. Of the rest, the last events before the moment and the first events
/// after it are kept. The last injected action before the moment is always kept, because it is the
/// likely cause.
public record Excerpt(List<Part> parts) {

    /// A line of the excerpt.
    public sealed interface Part {}

    public record Included(EventLogEntry entry) implements Part {}

    /// The previous entry repeats this many more times.
    public record RepeatMarker(int times, long untilNanos) implements Part {}

    /// This many events, not counting noise, are omitted.
    public record Omitted(int count) implements Part {}

    /// A sequence of consecutive equal entries.
    private record Run(EventLogEntry first, int count, long lastNanos) {}

    /// @param before maximum number of events up to and including the moment
    /// @param after maximum number of events after it
    public static Excerpt around(List<EventLogEntry> entries, long nanos, int before, int after) {
        List<Run> significant = collapseRepeats(entries);
        int firstAfter = 0; // Index of the first run after the given time.
        while (firstAfter < significant.size()
                && significant.get(firstAfter).first().nanos() <= nanos) firstAfter++;
        int from = Math.max(0, firstAfter - before);
        int to = Math.min(significant.size(), firstAfter + after);
        int causeIndex = indexOfLastAction(significant, firstAfter);
        List<Part> parts = new ArrayList<>();
        int consumed = 0;
        if (causeIndex >= 0 && causeIndex < from) {
            addOmission(causeIndex, parts);
            addRun(significant.get(causeIndex), parts);
            consumed = causeIndex + 1;
        }
        addOmission(from - consumed, parts);
        for (Run run : significant.subList(from, to)) addRun(run, parts);
        addOmission(significant.size() - to, parts);
        return new Excerpt(List.copyOf(parts));
    }

    public static boolean isNoise(EventLogEntry entry) {
        return entry.is(LogLine.TYPE) || entry.level().compareTo(Log.Level.NOTICE) < 0;
    }

    private static List<Run> collapseRepeats(List<EventLogEntry> entries) {
        List<Run> runs = new ArrayList<>();
        for (EventLogEntry entry : entries) {
            if (isNoise(entry)) continue;
            Run last = runs.isEmpty() ? null : runs.getLast();
            if (last != null && isSame(last.first(), entry))
                runs.set(runs.size() - 1, new Run(last.first(), last.count() + 1, entry.nanos()));
            else runs.add(new Run(entry, 1, entry.nanos()));
        }
        return runs;
    }

    private static boolean isSame(EventLogEntry a, EventLogEntry b) {
        return a.isFrom(b.source()) && a.is(b.type()) && a.text().equals(b.text());
    }

    private static int indexOfLastAction(List<Run> runs, int before) {
        for (int i = before - 1; i >= 0; i--)
            if (WorldEvent.isInjected(runs.get(i).first().type())) return i;
        return -1;
    }

    private static void addRun(Run run, List<Part> parts) {
        parts.add(new Included(run.first()));
        if (run.count() > 1) parts.add(new RepeatMarker(run.count() - 1, run.lastNanos()));
    }

    private static void addOmission(int count, List<Part> parts) {
        if (count > 0) parts.add(new Omitted(count));
    }
}
