package hearsay.simulations.shard;

import hearsay.simulations.check.History;
import hearsay.simulations.check.Request;
import hearsay.simulations.check.RequestLog;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.NodeNames;
import hearsay.simulations.eventlog.ScenarioClock;
import hearsay.simulations.nemesis.FaultScheduler;
import hearsay.simulations.replica.ReplicaHistory;
import hearsay.simulations.timeline.Timeline;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.World;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The one record of a run's service, which metrics, answers and pages read in every runtime.
///
/// It lasts from time 0 of the scenario until the final healing, by which every request has ended.
public final class ServiceHistory {

    /// The result of a request for the availability.
    public enum Fate {
        /// It succeeded by its deadline.
        SUCCEEDED,
        /// It was late or unsent only because its client was busy. Its slot was served in time.
        WAITED,
        /// It failed, or would have failed had its client sent it when it was due.
        FAILED
    }

    private final List<EventLogEntry> entries;
    private final ShardHistory shards;
    private final ReplicaHistory replicas;

    private final boolean limitsThroughput;
    private final List<RangeHistory> ranges = new ArrayList<>();

    private final List<Request> requests;
    private final Fate[] fates;
    private final BitSet estimated = new BitSet();
    private final ClientFailures clientFailures;
    private final long dueCount;
    private final long slowestWriteNanos;

    private ServiceHistory(
            List<EventLogEntry> entries,
            ShardHistory shards,
            ReplicaHistory replicas,
            RequestLog log,
            NodeObstacles obstacles,
            SelectiveFaults selective,
            BlindSpots blindSpots) {
        this.entries = entries;
        this.shards = shards;
        this.replicas = replicas;

        limitsThroughput = obstacles.limitsThroughput();
        var index = new RequestIndex(log, shards, selective, obstacles.clientSplits());
        for (int i = 0; i < shards.ranges().size(); i++) {
            List<Request> reads = index.readsOf(i);
            List<Request> writes = index.hasWrites() ? index.writesOf(i) : reads;
            ranges.add(
                    new RangeHistory(
                            shards,
                            shards.ranges().get(i),
                            writes,
                            reads,
                            index.failedOrSlowOf(i),
                            selective,
                            blindSpots));
        }
        dueCount = index.dueCount();
        slowestWriteNanos = index.slowestWriteNanos();
        var due = index.due();
        requests = due;
        fates = new Fate[due.size()];
        clientFailures = index.clientFailures();
        for (int i = 0; i < fates.length; i++) {
            fates[i] = Fate.SUCCEEDED;
            if (index.isPromptSuccess(due.sourceIndex(i))) continue;
            Request request = due.get(i);
            fates[i] = judge(request, index);
            estimated.set(
                    i,
                    wasHeldBackLong(request, fates[i])
                            && !ranges.get(index.rangeOf(request)).blocks(request));
        }
    }

    /// @param hosts the nodes of a simulated world; empty for real processes
    public static ServiceHistory of(
            List<EventLogEntry> entries,
            History history,
            WorldPlan world,
            FaultScheduler faults,
            List<Host> hosts) {
        var obstacles = new NodeObstacles(world, faults, hosts);
        var selective = new SelectiveFaults(entries, faults);
        var unhealed =
                entries.stream().takeWhile(entry -> !faults.isAfterHealing(entry.nanos())).toList();
        return new ServiceHistory(
                unhealed,
                ShardTracker.of(unhealed, world, obstacles, faults),
                ReplicaHistory.of(entries),
                history.requests(),
                obstacles,
                selective,
                new BlindSpots(world, faults, selective, !hosts.isEmpty()));
    }

    /// Returns only the masters' part of a world's history so far.
    public static ShardHistory shardsOf(World world, FaultScheduler faults) {
        return shardsOf(world.eventLog().entries(), world.plan(), faults, world.hosts());
    }

    /// @param hosts the nodes of a simulated world; empty for real processes
    public static ShardHistory shardsOf(
            List<EventLogEntry> entries, WorldPlan world, FaultScheduler faults, List<Host> hosts) {
        return ShardTracker.of(entries, world, new NodeObstacles(world, faults, hosts), faults);
    }

    /// Returns the event log without the final healing and whatever that may have caused.
    public List<EventLogEntry> entries() {
        return entries;
    }

    /// Returns the states of the nodes and of the clients until the final healing.
    public Timeline timeline(NodeNames names) {
        return Timeline.of(entries, names, shards.startNanos(), shards.healedNanos())
                .plus(clientFailures.changes());
    }

    public ClientFailures clientFailures() {
        return clientFailures;
    }

    public ShardHistory shards() {
        return shards;
    }

    public ReplicaHistory replicas() {
        return replicas;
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

    /// @param request an index in [#requests]
    public Fate fateOf(int request) {
        return fates[request];
    }

    /// Returns whether a request was held back, so that only another run could show its fate.
    ///
    /// @param request an index in [#requests]
    public boolean isEstimated(int request) {
        return estimated.get(request);
    }

    /// Returns whether requests that [waited][Fate#WAITED] might have overloaded the service, had
    /// they been sent in time.
    public boolean limitsThroughput() {
        return limitsThroughput;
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

    private Fate judge(Request request, RequestIndex index) {
        RangeHistory range = ranges.get(index.rangeOf(request));
        boolean isServed = request.outcome().isServed();
        if (!isServed && request.wasSent()) range.countError(request);
        if (!isServed && (request.wasSent() || !request.isUnfinished())) return Fate.FAILED;
        if (request.wasHeldBack()
                && (range.loses(request) || index.viewOf(request, range).loses(request)))
            return Fate.FAILED;
        if (isServed && request.endNanos() <= request.deadlineNanos()) return Fate.SUCCEEDED;
        if (range.blocks(request)) return Fate.FAILED;
        boolean wasSlow =
                request.endNanos() - request.sentNanos()
                        > request.deadlineNanos() - request.dueNanos();
        return wasSlow || index.viewOf(request, range).blocks(request) ? Fate.FAILED : Fate.WAITED;
    }

    /// Even without a fault, a request may be due a moment before the previous reply arrives.
    private static boolean wasHeldBackLong(Request request, Fate fate) {
        if (!request.wasSent()) return request.isUnfinished();
        return request.sentNanos() - request.dueNanos()
                > (fate == Fate.SUCCEEDED ? Gap.MIN_NANOS : 0);
    }
}
