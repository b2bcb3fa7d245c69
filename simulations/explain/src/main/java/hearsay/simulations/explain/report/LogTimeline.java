package hearsay.simulations.explain.report;

import hearsay.simulations.explain.align.Timeline;
import hearsay.simulations.explain.cause.Incident;
import hearsay.simulations.explain.cause.Times;
import hearsay.simulations.explain.read.Event;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Signal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The lines of all logs around an incident that are not routine, on one clock. A line that its log
/// repeats is shown once, with its count.
final class LogTimeline {

    /// The cause of an incident may precede its first sign by a timeout.
    private static final long MARGIN_MILLIS = 20_000;

    /// Reconnections and elections repeat at least this often.
    private static final long REPEAT_MILLIS = 120_000;

    private static final int MIN_REPEATS = 3;

    record Entry(Event first, long count, long lastMillis) {
        String format() {
            String repeats =
                    count == 1
                            ? ""
                            : " (%s times until %s)".formatted(count, Times.ofDay(lastMillis));
            return "%s  %s  %s%s [%s]"
                    .formatted(
                            Times.ofDay(first.millis()),
                            first.log().name(),
                            first.line().printableText(),
                            repeats,
                            first.line().location());
        }
    }

    private record Key(NodeLog log, Signal signal, String text) {
        static Key of(Event event) {
            return new Key(event.log(), event.signal(), event.line().text());
        }
    }

    private LogTimeline() {}

    static List<Entry> around(Incident incident, Timeline timeline) {
        List<Entry> entries = new ArrayList<>();
        Map<Key, Integer> indexes = new LinkedHashMap<>();
        List<Event> events =
                linesBetween(
                        incident.fromMillis() - MARGIN_MILLIS,
                        incident.toMillis() + MARGIN_MILLIS,
                        timeline);
        Map<Key, Integer> counts = new LinkedHashMap<>();
        Map<Key, Event> lasts = new LinkedHashMap<>();
        for (Event event : events) {
            counts.merge(Key.of(event), event.count(), Integer::sum);
            lasts.put(Key.of(event), event);
        }
        for (Event event : events) {
            Key key = Key.of(event);
            Integer index = indexes.get(key);
            // The last of several steps tells how things stand.
            boolean isLast = !event.signal().isRepeated() && event.equals(lasts.get(key));
            if (index != null
                    && !isLast
                    && counts.getOrDefault(key, 0) >= MIN_REPEATS
                    && event.millis() - entries.get(index).lastMillis <= REPEAT_MILLIS) {
                Entry earlier = entries.get(index);
                entries.set(
                        index,
                        new Entry(
                                earlier.first, earlier.count + event.count(), event.lastMillis()));
            } else {
                indexes.put(key, entries.size());
                entries.add(new Entry(event, event.count(), event.lastMillis()));
            }
        }
        return entries;
    }

    private static List<Event> linesBetween(long fromMillis, long toMillis, Timeline timeline) {
        Stream<Event> remarks =
                timeline.logs().stream()
                        .flatMap(log -> log.processes().stream())
                        .flatMap(process -> process.remarks().stream())
                        .filter(line ->
                                line.lastMillis() >= fromMillis && line.millis() <= toMillis);
        return Stream.concat(timeline.between(fromMillis, toMillis), remarks)
                .filter(event -> !event.is(Signal.ALIVE))
                .sorted(
                        Comparator.comparingLong(Event::millis)
                                .thenComparingLong(event -> event.line().position()))
                .toList();
    }

    /// Prefers the first line of each kind, then the lines that report more than progress, and then
    /// those nearest to the start and the end.
    static List<Entry> shorten(List<Entry> entries, int maxCount) {
        Set<Object> seen = new HashSet<>(); // never iterated
        int[] ranks = new int[entries.size()];
        for (int i = 0; i < ranks.length; i++) {
            Event line = entries.get(i).first;
            Object kind = line.is(Signal.REMARK, Signal.PROBLEM) ? line.value(0) : line.signal();
            ranks[i] = (seen.add(kind) ? 0 : 2) + (line.signal().isProgress() ? 1 : 0);
        }
        return IntStream.range(0, ranks.length)
                .boxed()
                .sorted(
                        Comparator.<Integer>comparingInt(i -> ranks[i])
                                .thenComparingInt(i -> Math.min(i, ranks.length - i)))
                .limit(maxCount)
                .sorted()
                .map(entries::get)
                .toList();
    }
}
