package hearsay.simulations.shard;

import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.check.History;
import hearsay.simulations.check.Request;
import hearsay.simulations.check.RequestLog;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.nemesis.FaultScheduler;
import hearsay.simulations.replica.ReplicaHistory;
import hearsay.simulations.world.Host;
import hearsay.simulations.world.World;
import hearsay.simulations.world.WorldPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The one record of a run's service, which metrics, answers and pages read in every runtime.
///
/// Its window lasts from time 0 of the scenario until the final healing.
public final class ServiceHistory {

    /// The result of a request for the availability.
    public enum Fate {
        /// It succeeded by its deadline, without help from the final healing.
        SUCCEEDED,
        /// It was late or unsent only because its client was busy. Its slot was served in time.
        WAITED,
        FAILED
    }

    private final ShardHistory shards;
    private final ReplicaHistory replicas;
    private final boolean limitsThroughput;
    private final List<RangeHistory> ranges = new ArrayList<>();
    private final Map<String, Integer> rangeIndices = new HashMap<>(); // never iterated
    private final List<Request> requests;
    private final Fate[] fates;

    private ServiceHistory(
            ShardHistory shards, ReplicaHistory replicas, RequestLog log, NodeObstacles obstacles) {
        this.shards = shards;
        this.replicas = replicas;
        boolean hasSlowWait = false;
        var due = IntStream.builder();
        var writesByRange = new Groups(log);
        var readsByRange = new Groups(log);
        var byClient = new Groups(log);
        for (int i = 0; i < log.size(); i++) {
            Request request = log.get(i);
            if (request.dueNanos() <= shards.endNanos()) due.add(i);
            if (!request.wasSent()) continue;
            // A WAIT blocks all later requests on its connection.
            hasSlowWait |=
                    request.outcome().isServed()
                            && request.endNanos() - request.operation().completedNanos()
                                    >= Gap.MIN_NANOS;
            (request.writes() ? writesByRange : readsByRange).add(rangeIndexOf(request), i);
            byClient.add(request.operation().client(), i);
        }
        limitsThroughput = hasSlowWait || obstacles.limitsThroughput();
        long unobservedSince = obstacles.unobservedSinceNanos();
        for (var range : shards.ranges()) {
            List<Request> reads = readsByRange.take(ranges.size());
            List<Request> writes =
                    writesByRange.isEmpty() ? reads : writesByRange.take(ranges.size());
            ranges.add(new RangeHistory(shards, range, writes, reads, unobservedSince));
        }
        requests = log.select(due.build().toArray());
        fates = judgeRequests(byClient);
    }

    /// @param hosts the nodes of a simulated world; empty for real processes
    public static ServiceHistory of(
            List<EventLogEntry> entries,
            History history,
            WorldPlan world,
            FaultScheduler faults,
            List<Host> hosts) {
        var obstacles = new NodeObstacles(world, faults, hosts);
        return new ServiceHistory(
                ShardTracker.of(entries, world, obstacles, faults),
                ReplicaHistory.of(entries),
                history.requests(),
                obstacles);
    }

    /// Returns only the masters' part of a world's history so far.
    public static ShardHistory shardsOf(World world, FaultScheduler faults) {
        var obstacles = new NodeObstacles(world.plan(), faults, world.hosts());
        return ShardTracker.of(world.eventLog().entries(), world.plan(), obstacles, faults);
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

    /// @param request an index in [#requests]
    public Fate fateOf(int request) {
        return fates[request];
    }

    /// Returns whether requests that [waited][Fate#WAITED] might have overloaded the service, had
    /// they been sent in time.
    public boolean limitsThroughput() {
        return limitsThroughput;
    }

    public JsonObject toJson() {
        SortedMap<String, Long> sums = new TreeMap<>();
        for (RangeHistory range : ranges)
            range.errors().forEach((kind, count) -> sums.merge(kind, count, Long::sum));
        var errors = new JsonObject();
        sums.forEach(errors::put);
        return new JsonObject()
                .put("fromNanos", shards.startNanos())
                .put("untilNanos", shards.endNanos())
                .put("ranges", ranges.stream().map(RangeHistory::toJson).toList())
                .put("errors", errors);
    }

    private Fate[] judgeRequests(Groups byClient) {
        Map<Integer, ClientView> views = new HashMap<>(); // never iterated
        Function<Integer, ClientView> newView =
                client -> new ClientView(byClient.take(client), this::rangeOf, shards.endNanos());
        IntFunction<ClientView> viewOf = client -> views.computeIfAbsent(client, newView);
        var judged = new Fate[requests.size()];
        for (int i = 0; i < judged.length; i++) {
            Request request = requests.get(i);
            judged[i] = judge(request, viewOf);
            if (request.wasSent() && !request.outcome().isServed())
                rangeOf(request).countError(request);
        }
        return judged;
    }

    private Fate judge(Request request, IntFunction<ClientView> viewOf) {
        boolean isServed = request.outcome().isServed();
        if (!isServed && (request.wasSent() || !request.isUnfinished())) return Fate.FAILED;
        boolean isInTime = isServed && request.endNanos() <= request.deadlineNanos();
        if (isInTime && request.endNanos() <= shards.endNanos()) return Fate.SUCCEEDED;
        if (rangeOf(request).blocks(request) || awaitedHealing(request)) return Fate.FAILED;
        if (isInTime) return Fate.SUCCEEDED;
        boolean wasSlow =
                request.endNanos() - request.sentNanos()
                        > request.deadlineNanos() - request.dueNanos();
        return wasSlow
                        || viewOf.apply(request.operation().client())
                                .blocks(request, rangeOf(request))
                ? Fate.FAILED
                : Fate.WAITED;
    }

    /// A request need not go to the master of its slot, as with PUBLISH or a read from a replica.
    private boolean awaitedHealing(Request request) {
        long end = shards.endNanos();
        return request.sentNanos() < end - Gap.MIN_NANOS
                && Gap.testedUntil(request) > end
                && ranges.stream().anyMatch(range -> range.downtime().isVacantAtEnd());
    }

    private RangeHistory rangeOf(Request request) {
        return ranges.get(rangeIndexOf(request));
    }

    private int rangeIndexOf(Request request) {
        return rangeIndices.computeIfAbsent(request.operation().key(), this::findRange);
    }

    /// Clients without cluster mode use only the first shard.
    private int findRange(String key) {
        int slot = HashSlot.of(key);
        return IntStream.range(0, shards.ranges().size())
                .filter(i -> shards.ranges().get(i).slots().contains(slot))
                .findFirst()
                .orElseThrow();
    }

    /// Numbered groups of requests. Each can be taken once.
    private static final class Groups {
        private final RequestLog log;
        private final List<IntStream.Builder> indices = new ArrayList<>();

        Groups(RequestLog log) {
            this.log = log;
        }

        void add(int group, int request) {
            while (indices.size() <= group) indices.add(IntStream.builder());
            indices.get(group).add(request);
        }

        boolean isEmpty() {
            return indices.isEmpty();
        }

        List<Request> take(int group) {
            return group < indices.size()
                    ? log.select(indices.get(group).build().toArray())
                    : List.of();
        }
    }
}
