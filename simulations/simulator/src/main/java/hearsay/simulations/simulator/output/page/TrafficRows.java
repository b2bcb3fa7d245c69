package hearsay.simulations.simulator.output.page;

import static hearsay.simulations.simulator.output.page.PageData.time;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.traffic.MessageContent;
import hearsay.simulations.observer.traffic.RecordedMessage;
import hearsay.simulations.observer.traffic.Traffic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Writes messages as JSON rows. Each distinct line of text and each distinct content is written
/// once, and is then known by its index.
///
/// | member     | content |
/// |------------|---------|
/// | `lines`    | the texts |
/// | `contents` | kind, text and details as indexes into `lines`, after the nodes that it is about |
/// | `arrows`   | sender, send time, receiver, arrival time, text, content, whether it was lost |
/// | `beats`    | five numbers for each routine message: microseconds since the previous one was sent, sender, receiver, microseconds on the way or -1 if it was lost, content |
final class TrafficRows {
    /// The number that stands for all clients.
    private static final int CLIENT = -2;

    private final NodeNumbers nodes;
    private final ScenarioClock clock;
    private final Map<String, Integer> lineNumbers = new LinkedHashMap<>();
    private final Map<MessageContent, Integer> contentNumbers = new LinkedHashMap<>();
    private int linesWritten;
    private int contentsWritten;

    TrafficRows(NodeNumbers nodes, ScenarioClock clock) {
        this.nodes = nodes;
        this.clock = clock;
    }

    JsonObject nextRows(List<RecordedMessage> notable, List<RecordedMessage> routine) {
        var arrows = notable.stream().map(this::toRow).toList();
        long[] beats = beatsOf(routine);
        var contents =
                contentNumbers.keySet().stream().skip(contentsWritten).map(this::toRow).toList();
        contentsWritten += contents.size();
        var lines =
                lineNumbers.keySet().stream()
                        .skip(linesWritten)
                        .map(nodes.pods()::replacePorts)
                        .toList();
        linesWritten += lines.size();
        return new JsonObject()
                .put("lines", lines)
                .put("contents", contents)
                .put("arrows", arrows)
                .put("beats", Arrays.stream(beats).boxed().toList());
    }

    /// Describes which messages of a whole run were recorded, and counts its redirects.
    JsonObject describe(Traffic traffic, Buckets buckets) {
        var redirects = new JsonObject();
        traffic.redirects()
                .forEach((code, countsByTime) -> {
                    var counts = new int[buckets.count()];
                    countsByTime.forEach((nanos, count) -> counts[buckets.indexOf(nanos)] += count);
                    redirects.put(code, counts);
                });
        return new JsonObject()
                .put("isSeen", traffic.isSeen())
                .put("routineFrom", time(clock, traffic.routineFromNanos()))
                .put("routineUntil", time(clock, traffic.routineUntilNanos()))
                .put("omitted", traffic.omittedCount())
                .put("redirects", redirects);
    }

    private List<?> toRow(RecordedMessage message) {
        return List.of(
                numberOf(message.from()),
                time(clock, message.sentNanos()),
                numberOf(message.to()),
                time(clock, message.isLost() ? message.sentNanos() : message.arrivedNanos()),
                message.content().text().split(":", 2)[0],
                numberOf(message.content()),
                message.isLost() ? 1 : 0);
    }

    private long[] beatsOf(List<RecordedMessage> routine) {
        var numbers = new long[5 * routine.size()];
        int next = 0;
        long lastMicros = 0;
        for (var message :
                routine.stream()
                        .sorted(Comparator.comparingLong(RecordedMessage::sentNanos))
                        .toList()) {
            long sentMicros = clock.micros(message.sentNanos());
            numbers[next++] = sentMicros - lastMicros;
            numbers[next++] = numberOf(message.from());
            numbers[next++] = numberOf(message.to());
            numbers[next++] =
                    message.isLost() ? -1 : clock.micros(message.arrivedNanos()) - sentMicros;
            numbers[next++] = numberOf(message.content());
            lastMicros = sentMicros;
        }
        return numbers;
    }

    private List<?> toRow(MessageContent content) {
        List<Object> row = new ArrayList<>();
        row.add(content.about().stream().map(nodes::lookup).toList());
        row.add(lineOf(content.kind().keyword()));
        row.add(lineOf(content.text()));
        content.details().forEach(line -> row.add(lineOf(line)));
        return row;
    }

    private int numberOf(String process) {
        return process.equals(RecordedMessage.CLIENT) ? CLIENT : nodes.lookup(process);
    }

    private int numberOf(MessageContent content) {
        return contentNumbers.computeIfAbsent(content, _ -> contentNumbers.size());
    }

    private int lineOf(String text) {
        return lineNumbers.computeIfAbsent(text, _ -> lineNumbers.size());
    }
}
