package hearsay.simulations.shard;

import hearsay.gossip.routing.HashSlot;
import hearsay.simulations.check.Request;
import hearsay.simulations.check.RequestLog;
import hearsay.simulations.column.Selection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Groups the requests of a run by range and by client, in one pass over the log. A range is known
/// by its index.
final class RequestIndex {
    private final RequestLog log;
    private final ShardHistory shards;
    private final SelectiveFaults selective;
    private final List<ClientSplit> splits;
    private final Selection<Request> due;
    private final ClientFailures clientFailures;
    private final BitSet promptSuccesses = new BitSet();
    private final List<RangeGroups> ranges = new ArrayList<>();
    private final Map<String, Integer> rangesByKey = new HashMap<>(); // never iterated
    private final Map<Integer, Spans> behindByClient = new HashMap<>(); // never iterated
    private long dueCount;
    private long lastDueNanos;
    private long slowestWriteNanos;

    RequestIndex(
            RequestLog log,
            ShardHistory shards,
            SelectiveFaults selective,
            List<ClientSplit> splits) {
        this.selective = selective;
        this.splits = splits;
        this.log = log;
        this.shards = shards;
        due = newGroup();
        clientFailures = new ClientFailures(shards.startNanos());
        while (ranges.size() < shards.ranges().size()) ranges.add(new RangeGroups());
        for (int i = 0; i < log.size(); i++) add(log.get(i), i);
    }

    /// Returns the requests that were due within the window.
    Selection<Request> due() {
        return due;
    }

    /// Returns whether a request was sent when due, and succeeded by its deadline.
    boolean isPromptSuccess(int position) {
        return promptSuccesses.get(position);
    }

    ClientFailures clientFailures() {
        return clientFailures;
    }

    long dueCount() {
        return dueCount;
    }

    long slowestWriteNanos() {
        return slowestWriteNanos;
    }

    boolean hasWrites() {
        return ranges.stream().anyMatch(range -> !range.writes.isEmpty());
    }

    List<Request> writesOf(int range) {
        return ranges.get(range).writes;
    }

    List<Request> readsOf(int range) {
        return ranges.get(range).reads;
    }

    /// Returns the sent requests that failed or were slow.
    List<Request> failedOrSlowOf(int range) {
        return ranges.get(range).failedOrSlow;
    }

    int rangeOf(Request request) {
        return rangesByKey.computeIfAbsent(request.operation().key(), this::findRange);
    }

    /// Returns the view that a request's client has of its range.
    ClientView viewOf(Request request, RangeHistory range) {
        int index = rangeOf(request);
        return ranges.get(index)
                .views
                .computeIfAbsent(
                        request.operation().client(),
                        client -> createView(client, index, range.downtime()));
    }

    private ClientView createView(int client, int range, Downtime downtime) {
        RangeGroups groups = ranges.get(range);
        boolean isShared = log.sharesConnection(client);
        var waits =
                new WaitQueue(
                        isShared && groups.clientsWithSlowWaits.get(client)
                                ? groups.of(client)
                                : List.of());
        List<Request> own =
                groups.clientsWithFailures.get(client) ? sentBy(client, range) : List.of();
        var tenures = shards.ranges().get(range).tenures();
        var unreachable = new Spans();
        for (ClientSplit split : splits)
            for (var tenure :
                    split.findUnreachable(tenures, shards.ranges(), i -> sentBy(client, i))) {
                boolean isSilenced = isShared && split.isFilledBy(tenure);
                unreachable.add(
                        lastSuccessIn(tenure, sentBy(client, range)),
                        (isSilenced ? split.resumedNanos() : tenure.untilNanos()) + 1);
                if (isSilenced) own = Selection.of(own, each -> !split.explains(each));
            }
        var view =
                new ClientView(
                        shards,
                        downtime,
                        own,
                        behindOf(client),
                        selective,
                        waits,
                        isShared,
                        lastDueNanos);
        unreachable.forEach(view::addUnreachable);
        return view;
    }

    /// A former master on a client's side may serve it for a while.
    private static long lastSuccessIn(ShardHistory.Tenure tenure, List<Request> requests) {
        return Arrays.stream(Gap.successTimes(requests))
                .filter(nanos -> nanos < tenure.untilNanos())
                .reduce(tenure.fromNanos(), Math::max);
    }

    private List<Request> sentBy(int client, int range) {
        return Selection.of(ranges.get(range).of(client), Request::wasSent);
    }

    private void add(Request request, int position) {
        if (request.dueNanos() <= shards.endNanos()) addDue(request, position);
        int client = request.operation().client();
        int rangeIndex = rangeOf(request);
        clientFailures.add(request, rangeIndex);
        RangeGroups range = ranges.get(rangeIndex);
        range.of(client).select(position);
        if (!request.wasSent()) return;
        (request.writes() ? range.writes : range.reads).select(position);
        boolean isServed = request.outcome().isServed();
        if (!isServed || request.endNanos() - request.sentNanos() >= Gap.MIN_NANOS)
            range.failedOrSlow.select(position);
        if (!isServed) range.clientsWithFailures.set(client);
        if (WaitQueue.hasSlowWait(request)) range.clientsWithSlowWaits.set(client);
        if (!isServed) behindOf(client).add(request.dueNanos(), request.endNanos());
        else if (!request.wasHeldBack() && request.endNanos() <= request.deadlineNanos())
            promptSuccesses.set(position);
    }

    private void addDue(Request request, int position) {
        due.select(position);
        dueCount += request.count();
        lastDueNanos = Math.max(lastDueNanos, request.dueNanos());
        if (request.writes() && request.operation().isOk())
            slowestWriteNanos =
                    Math.max(
                            slowestWriteNanos,
                            request.operation().completedNanos() - request.sentNanos());
    }

    private Spans behindOf(int client) {
        return behindByClient.computeIfAbsent(client, _ -> new Spans());
    }

    /// Clients without cluster mode use only the first shard.
    private int findRange(String key) {
        int slot = HashSlot.of(key);
        return IntStream.range(0, shards.ranges().size())
                .filter(i -> shards.ranges().get(i).slots().contains(slot))
                .findFirst()
                .orElseThrow();
    }

    private Selection<Request> newGroup() {
        return new Selection<>(log::get);
    }

    private final class RangeGroups {
        final Selection<Request> writes = newGroup();
        final Selection<Request> reads = newGroup();
        final Selection<Request> failedOrSlow = newGroup();
        final BitSet clientsWithFailures = new BitSet();
        final BitSet clientsWithSlowWaits = new BitSet();
        final Map<Integer, Selection<Request>> byClient = new HashMap<>(); // never iterated
        final Map<Integer, ClientView> views = new HashMap<>(); // never iterated

        Selection<Request> of(int client) {
            return byClient.computeIfAbsent(client, _ -> newGroup());
        }
    }
}
