package hearsay.simulations.simulator.judge.shard;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.history.RequestLog;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The one record of a run's service, which metrics, answers and pages read in every runtime.
///
/// It lasts from time 0 of the scenario until the final healing, by which every request has ended.
public final class ServiceHistory {

    private final Timeline whole;
    private final Timeline timeline;
    private final ShardHistory shards;

    private final List<RangeHistory> ranges = new ArrayList<>();

    private final List<Request> requests;
    private final ClientFailures clientFailures;
    private final long dueCount;
    private final long slowestWriteNanos;

    private ServiceHistory(
            Timeline whole,
            Timeline unhealed,
            ShardHistory shards,
            RequestLog log,
            SelectiveFaults selective,
            BlindSpots blindSpots,
            long stuckNanos) {

        this.shards = shards;

        var index = new RequestIndex(log, shards);
        for (int i = 0; i < shards.ranges().size(); i++) {
            List<Request> writes = index.hasWrites() ? index.writesOf(i) : index.readsOf(i);
            ranges.add(
                    new RangeHistory(
                            shards,
                            shards.ranges().get(i),
                            writes,
                            index.failuresOf(i),
                            index.errorsOf(i),
                            selective,
                            blindSpots,
                            stuckNanos));
        }
        dueCount = index.dueCount();
        slowestWriteNanos = index.slowestWriteNanos();
        requests = index.due();
        clientFailures = index.clientFailures();
        this.whole = whole;
        timeline = unhealed.plus(clientFailures.spans(longestOutage()));
    }

    /// @param hosts the nodes of a simulated world; empty for real processes
    /// @param stuckNanos an outage that goes on after this time, and until the final healing,
    ///   cannot end by itself; [ShardHistory#OPEN] if the run does not show that of any outage
    public static ServiceHistory of(
            Timeline whole,
            History history,
            WorldPlan world,
            FaultScheduler faults,
            List<Host> hosts,
            long stuckNanos) {
        var selective = new SelectiveFaults(whole, faults);
        var unhealed = whole.before(faults::isAfterHealing);
        return new ServiceHistory(
                whole,
                unhealed,
                shardsOf(unhealed, world, faults, hosts),
                history.requests(),
                selective,
                new BlindSpots(world, faults, selective, !hosts.isEmpty()),
                stuckNanos);
    }

    /// Returns only the masters' part of a world's history so far.
    public static ShardHistory shardsOf(World world, FaultScheduler faults) {
        return shardsOf(Timeline.of(world.eventLog()), world.plan(), faults, world.hosts());
    }

    /// @param hosts the nodes of a simulated world; empty for real processes
    public static ShardHistory shardsOf(
            Timeline timeline, WorldPlan world, FaultScheduler faults, List<Host> hosts) {
        return ShardTracker.of(timeline, world, faults, hosts);
    }

    /// Returns the states of the nodes and of the clients, without the final healing and whatever
    /// that may have caused.
    public Timeline timeline() {
        return timeline;
    }

    /// Returns the spans of the [#timeline] that a reader sees, from time 0 on.
    public List<Span<?>> changes() {
        return timeline.listedSince(shards.startNanos());
    }

    /// Returns the states of the nodes until the very end of the run.
    public Timeline whole() {
        return whole;
    }

    private Optional<Downtime.Period> longestOutage() {
        return ranges.stream()
                .flatMap(range -> range.downtime().atLeast(Downtime.MIN_ONGOING_NANOS).stream())
                .max(
                        Comparator.comparing(Downtime.Period::isOngoing)
                                .thenComparingLong(Downtime.Period::nanos));
    }

    public ClientFailures clientFailures() {
        return clientFailures;
    }

    public ShardHistory shards() {
        return shards;
    }

    /// Returns the ranges of slots in order; none if the run had no requests.
    public List<RangeHistory> ranges() {
        return requests.isEmpty() ? List.of() : Collections.unmodifiableList(ranges);
    }

    /// Returns the ranges that belong to each shard at the end.
    public Collection<List<RangeHistory>> rangesByShard() {
        return ranges().stream()
                .collect(
                        Collectors.groupingBy(
                                RangeHistory::owner, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /// Returns the requests that were due within the window.
    public List<Request> requests() {
        return requests;
    }

    /// Counts the [#requests], of which an unsent one may stand for several.
    public long dueCount() {
        return dueCount;
    }

    /// Returns the latency of the slowest successful write.
    public long slowestWriteNanos() {
        return slowestWriteNanos;
    }

    public JsonObject toJson(ScenarioClock clock) {
        SortedMap<String, Long> sums = new TreeMap<>();
        for (RangeHistory range : ranges)
            range.errors().forEach((kind, count) -> sums.merge(kind, count, Long::sum));
        var errors = new JsonObject();
        sums.forEach(errors::put);
        return new JsonObject()
                .put("fromNanos", clock.nanos(shards.startNanos()))
                .put("untilNanos", clock.nanos(shards.endNanos()))
                .put("healedNanos", clock.nanos(shards.healedNanos()))
                .put("ranges", ranges.stream().map(each -> each.toJson(clock)).toList())
                .put("errors", errors);
    }
}
