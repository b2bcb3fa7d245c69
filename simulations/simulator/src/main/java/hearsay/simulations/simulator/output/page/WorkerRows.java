package hearsay.simulations.simulator.output.page;

import static hearsay.simulations.simulator.output.page.PageData.time;

import hearsay.client.demonstration.Breach;
import hearsay.client.demonstration.Entry;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.judge.history.KeyLifetime;
import hearsay.simulations.simulator.load.workload.Program;
import hearsay.simulations.simulator.run.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Writes the entries recorded by workers that ran their own code, their pauses, and the violations
/// of their guarantees.
final class WorkerRows {

    private final RunResult result;
    private final List<Entry> entries;

    WorkerRows(RunResult result) {
        this.result = result;
        entries = result.history().workerRecords().entries();
    }

    JsonObject toJson() {
        List<JsonObject> lanes = new ArrayList<>();
        int workerCount =
                result.scenario().programs().stream().mapToInt(Program::workerCount).sum();
        for (int worker = 0; worker < workerCount; worker++) lanes.add(workerLane(worker));
        keysByLane()
                .forEach((name, keys) ->
                        lanes.add(lane(name, keys.stream().map(this::span).toList(), List.of())));
        var violations =
                result.history().workerRecords().guarantees().stream()
                        .flatMap(promise -> promise.breaches(entries).stream());
        return new JsonObject()
                .put("workers", lanes)
                .put("breaches", violations.map(this::toRow).toList());
    }

    private JsonObject workerLane(int worker) {
        List<List<?>> spans = new ArrayList<>();
        for (var entry : entries)
            if (entry.worker() == worker)
                spans.add(
                        span(
                                entry.fromNanos(),
                                entry.untilNanos(),
                                entry.what() + " " + entry.of()));
        List<List<?>> pauses = new ArrayList<>();
        pauses("worker " + worker)
                .forEach((from, until) -> pauses.add(span(from, until, "is paused")));
        return lane("worker " + worker, spans, pauses);
    }

    private static JsonObject lane(String name, List<?> spans, List<?> pauses) {
        return new JsonObject().put("name", name).put("spans", spans).put("pauses", pauses);
    }

    /// Gives each lock key a lane below the workers, one for each master that stored it.
    private Map<String, List<KeyLifetime>> keysByLane() {
        Map<String, List<KeyLifetime>> lanes = new TreeMap<>();
        List<KeyLifetime> lifetimes = result.history().workerRecords().keyLifetimes();
        boolean isOnOneMaster = lifetimes.stream().map(KeyLifetime::master).distinct().count() == 1;
        for (KeyLifetime lifetime : lifetimes)
            lanes.computeIfAbsent(
                            (isOnOneMaster ? "key " : lifetime.master() + " ") + lifetime.key(),
                            _ -> new ArrayList<>())
                    .add(lifetime);
        return lanes;
    }

    private List<?> span(KeyLifetime key) {
        String text = "owner: " + (key.owner().isEmpty() ? "no worker" : key.owner());
        if (key.hasExpired())
            text += ", expires after a TTL of " + Durations.formatSeconds(key.ttlMillis() / 1e3, 1);
        return span(key.fromNanos(), key.untilNanos(), text);
    }

    /// Returns a worker's pauses as a map from start time to end time.
    private Map<Long, Long> pauses(String name) {
        Map<Long, Long> pauses = new TreeMap<>();
        long pausedSince = 0;
        for (EventLogEntry entry : result.eventLog().entries()) {
            if (!entry.source().equals(name)) continue;
            if (entry.is(WorldEvent.WORKER_PAUSES)) {
                pausedSince = entry.nanos();
                pauses.put(pausedSince, Entry.NEVER);
            }
            if (entry.is(WorldEvent.WORKER_RESUMES)) pauses.put(pausedSince, entry.nanos());
        }
        return pauses;
    }

    private List<?> span(long from, long until, String text) {
        return List.of(
                time(result.clock(), from),
                time(result.clock(), Math.min(until, result.nanos())),
                text);
    }

    private List<?> toRow(Breach violation) {
        var workers = violation.involved().stream().map(Entry::worker).toList();
        return List.of(
                time(result.clock(), violation.fromNanos()),
                time(result.clock(), violation.untilNanos()),
                violation.what(),
                workers);
    }
}
