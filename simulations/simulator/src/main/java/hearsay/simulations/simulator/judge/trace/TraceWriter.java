package hearsay.simulations.simulator.judge.trace;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.observer.eventlog.DeliveredMessage;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.Excerpt;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.timeline.Timeline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Writes the event log as Chrome trace events, for https://ui.perfetto.dev.
///
/// Each node has a track, sorted by name, with its state as slices (see [NodeTrack]) and its
/// significant events as instants. A second track below it shows the bus messages that it sent and
/// received, connected by arrows. A counter shows failed client operations per 100 ms.
///
/// The trace begins at time 0 and omits the boot, because Perfetto drops negative timestamps.
///
/// Source: "Trace Event Format", the phases M, X, i, s, f and C.
public final class TraceWriter {

    private static final int CLUSTER_PID = 1;
    private static final int CLIENTS_PID = 2;
    private static final long BUCKET_NANOS = 100_000_000;

    /// Duration of a message's slice: just long enough to click on.
    private static final long MESSAGE_SLICE_NANOS = 200_000;

    /// Minimum distance between message slices, which must not overlap.
    private static final long MIN_GAP_NANOS = 1_000;

    private final NodeNames names;
    private final ScenarioClock clock;

    public TraceWriter(EventLog log) {
        names = log.names();
        clock = log.clock();
    }

    /// A slice of a track.
    record Slice(int track, String name, long fromNanos, long toNanos) {}

    /// The sending or receiving end of a message.
    private record End(
            int track, long nanos, DeliveredMessage message, int messageIndex, boolean isStart) {}

    /// Writes the trace and flushes `out`, leaving it open.
    ///
    /// @param entries all entries, including those that are not drawn
    /// @param failureTimes the times at which client operations failed
    /// @param untilNanos the time at which the run ended
    public void write(
            List<EventLogEntry> entries,
            List<DeliveredMessage> messages,
            long[] failureTimes,
            long untilNanos,
            Writer out) {
        Map<String, Integer> tracks = assignTracks(entries, messages);
        List<JsonObject> events = trackNameEvents(tracks, !messages.isEmpty());
        var timeline = Timeline.of(entries, new NodeNames());
        for (var track : tracks.entrySet())
            if (!track.getKey().equals(EventLogEntry.WORLD))
                for (Slice slice :
                        NodeTrack.slicesOf(timeline, track.getKey(), track.getValue(), untilNanos))
                    if (clock.nanos(slice.toNanos()) > 0) events.add(event(slice));
        for (EventLogEntry entry : entries)
            if (clock.nanos(entry.nanos()) >= 0 && !Excerpt.isNoise(entry))
                events.add(instant(entry, track(tracks, entry.source())));
        addFlowEvents(messages, tracks, events);
        addFailures(failureTimes, events);
        var trace = new JsonObject().put("displayTimeUnit", "ms").put("traceEvents", events);
        try {
            out.append(trace.toString()).flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Assigns even track numbers to nodes; the following odd number is the node's bus track. The
    /// world comes first, and clients have no track.
    private static Map<String, Integer> assignTracks(
            List<EventLogEntry> entries, List<DeliveredMessage> messages) {
        List<String> sources = new ArrayList<>();
        for (EventLogEntry entry : entries)
            if (!sources.contains(entry.source())) sources.add(entry.source());
        for (DeliveredMessage message : messages) {
            if (!sources.contains(message.from())) sources.add(message.from());
            if (!sources.contains(message.to())) sources.add(message.to());
        }
        sources.remove(EventLogEntry.WORLD);
        sources.sort(Comparator.naturalOrder());
        sources.addFirst(EventLogEntry.WORLD);
        Map<String, Integer> tracks = new LinkedHashMap<>();
        for (String name : sources) tracks.put(name, 2 * (tracks.size() + 1));
        return tracks;
    }

    private static int track(Map<String, Integer> tracks, String name) {
        Integer track = tracks.get(name);
        if (track == null) throw new IllegalArgumentException("no track for " + name);
        return track;
    }

    private static List<JsonObject> trackNameEvents(Map<String, Integer> tracks, boolean withBus) {
        List<JsonObject> events = new ArrayList<>();
        events.add(metadata("process_name", CLUSTER_PID, 0, "name", "cluster"));
        events.add(metadata("process_name", CLIENTS_PID, 0, "name", "clients"));
        tracks.forEach((name, track) -> {
            addTrackName(name, track, events);
            if (withBus && !name.equals(EventLogEntry.WORLD))
                addTrackName(name + " bus", track + 1, events);
        });
        return events;
    }

    private static void addTrackName(String name, int track, List<JsonObject> events) {
        events.add(metadata("thread_name", CLUSTER_PID, track, "name", name));
        events.add(metadata("thread_sort_index", CLUSTER_PID, track, "sort_index", track));
    }

    private static JsonObject metadata(
            String type, int process, int track, String key, Object value) {
        return event("M", type, process, track).put("args", Map.of(key, value));
    }

    private JsonObject event(Slice slice) {
        long fromNanos = Math.max(0, clock.nanos(slice.fromNanos()));
        return event("X", slice.name(), CLUSTER_PID, slice.track())
                .put("ts", micros(fromNanos))
                .put("dur", micros(clock.nanos(slice.toNanos()) - fromNanos));
    }

    private JsonObject instant(EventLogEntry entry, int track) {
        var args = new JsonObject().put("text", names.replaceIds(entry.text()));
        return event("i", entry.type(), CLUSTER_PID, track)
                .put("ts", micros(clock.nanos(entry.nanos())))
                .put("s", "t")
                .put("args", args.putAll(JsonLinesWriter.details(entry, names)));
    }

    /// Adds a flow, drawn as an arrow, for each message. Flow events attach to slices, so each end
    /// gets a small slice.
    private void addFlowEvents(
            List<DeliveredMessage> messages, Map<String, Integer> tracks, List<JsonObject> events) {
        List<End> ends = new ArrayList<>();
        for (int i = 0; i < messages.size(); i++) {
            DeliveredMessage message = messages.get(i);
            if (clock.nanos(message.sentNanos()) < 0) continue;
            ends.add(
                    new End(
                            track(tracks, message.from()) + 1,
                            message.sentNanos(),
                            message,
                            i,
                            true));
            ends.add(
                    new End(
                            track(tracks, message.to()) + 1,
                            message.receivedNanos(),
                            message,
                            i,
                            false));
        }
        ends.sort(Comparator.comparingInt(End::track).thenComparingLong(End::nanos));
        long nextFreeNanos = 0;
        for (int i = 0; i < ends.size(); i++) {
            End end = ends.get(i);
            End next = i + 1 < ends.size() ? ends.get(i + 1) : null;
            if (i == 0 || ends.get(i - 1).track() != end.track()) nextFreeNanos = 0;
            long from = Math.max(nextFreeNanos, end.nanos());
            long availableNanos =
                    next != null && next.track() == end.track()
                            ? next.nanos() - from
                            : MESSAGE_SLICE_NANOS;
            nextFreeNanos = from + Math.clamp(availableNanos, MIN_GAP_NANOS, MESSAGE_SLICE_NANOS);
            DeliveredMessage message = end.message();
            String name =
                    end.isStart()
                            ? message.text() + " to " + message.to()
                            : message.text() + " from " + message.from();
            events.add(event(new Slice(end.track(), name, from, nextFreeNanos)));
            JsonObject flow = event(end.isStart() ? "s" : "f", "message", CLUSTER_PID, end.track());
            flow.put("cat", "bus").put("id", end.messageIndex() + 1);
            if (!end.isStart()) flow.put("bp", "e");
            events.add(flow.put("ts", micros(clock.nanos(from))));
        }
    }

    private void addFailures(long[] failureTimes, List<JsonObject> events) {
        Map<Long, Integer> counts = new TreeMap<>();
        for (long nanos : failureTimes)
            counts.merge(clock.nanos(nanos) / BUCKET_NANOS, 1, Integer::sum);
        long nextBucket = 0;
        for (Map.Entry<Long, Integer> entry : counts.entrySet()) {
            if (entry.getKey() > nextBucket) events.add(failureCounterEvent(nextBucket, 0));
            events.add(failureCounterEvent(entry.getKey(), entry.getValue()));
            nextBucket = entry.getKey() + 1;
        }
        if (!counts.isEmpty()) events.add(failureCounterEvent(nextBucket, 0));
    }

    private static JsonObject failureCounterEvent(long bucket, int count) {
        return event("C", "failed operations", CLIENTS_PID, 0)
                .put("ts", micros(bucket * BUCKET_NANOS))
                .put("args", Map.of("per 100 ms", count));
    }

    private static JsonObject event(String phase, String name, int process, int track) {
        return new JsonObject()
                .put("ph", phase)
                .put("name", name)
                .put("pid", process)
                .put("tid", track);
    }

    /// Returns a time in microseconds, with three decimals for the nanoseconds.
    private static BigDecimal micros(long nanos) {
        return BigDecimal.valueOf(nanos, 3);
    }
}
