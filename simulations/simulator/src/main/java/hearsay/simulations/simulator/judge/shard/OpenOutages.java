package hearsay.simulations.simulator.judge.shard;

import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.history.RequestLog;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Vacancy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/// Tracks the outages that are open at the end of the window, until each has ended. It reads every
/// request only once, so a run can ask it often.
public final class OpenOutages {

    /// The client of the flow that contains the requests of all clients.
    private static final int ALL = -1;

    /// The reads or the writes of one client to one range of slots.
    private record Flow(int client, int range, boolean writes) {}

    private final ShardHistory atEnd;
    private final RequestLog log;
    private final Map<String, Integer> rangesByKey = new HashMap<>(); // never iterated
    private final Map<Flow, Long> servedNanos = new HashMap<>(); // never iterated
    private final Map<Integer, Operation> lastWrites = new HashMap<>(); // never iterated
    private final Set<Flow> failingRanges = new HashSet<>(); // never iterated
    private final Set<Flow> failingClients = new HashSet<>(); // never iterated
    private int readCount;
    private boolean hasRead;

    /// @param atEnd the history of the masters when the window ended
    public OpenOutages(ShardHistory atEnd, RequestLog log) {
        this.atEnd = atEnd;
        this.log = log;
    }

    /// Reads the requests that have ended since the last call.
    ///
    /// @param canProbe selects the clients that can show the end of an outage
    public void read(IntPredicate canProbe) {
        for (; readCount < log.size(); readCount++) {
            Request request = log.get(readCount);
            if (!request.wasSent()) break;
            add(request, canProbe.test(request.operation().client()));
        }
        if (!hasRead) awaitSuccessAfterVacancies();
        hasRead = true;
    }

    /// Returns whether no client has been served by some range since its outage began.
    public boolean hasFailingRange() {
        return !failingRanges.isEmpty();
    }

    /// Returns whether some client has not been served by a range since its requests failed there.
    public boolean hasFailingClient() {
        return !failingClients.isEmpty();
    }

    /// Returns the vacancies that have kept a range from serving ever since the window ended.
    ///
    /// @param shards the history of the masters so far
    public List<Vacancy> vacanciesIn(ShardHistory shards) {
        List<Vacancy> open = new ArrayList<>();
        for (var range : shards.ranges()) {
            Operation write = lastWrites.get(atEnd.rangeOf(range.slots().next(0)));
            var vacant = new Spans();
            List<Vacancy> latest =
                    range.vacancies().stream()
                            .filter(each -> each.untilNanos() >= atEnd.endNanos())
                            .filter(each -> write == null || !RangeHistory.isEndedBy(write, each))
                            .toList();
            latest.forEach(each -> vacant.add(each.fromNanos(), each.untilNanos()));
            if (vacant.lastEndAt(atEnd.endNanos() - 1) > shards.healedNanos()) open.addAll(latest);
        }
        return open;
    }

    private void add(Request request, boolean canProbe) {
        Operation operation = request.operation();
        int range = rangesByKey.computeIfAbsent(operation.key(), atEnd::rangeOf);
        if (request.writes() && operation.isOk()) lastWrites.put(range, operation);
        var all = new Flow(ALL, range, request.writes());
        var own = new Flow(operation.client(), range, request.writes());
        if (request.outcome().isServed()) {
            if (canProbe) servedNanos.put(all, operation.completedNanos());
            failingRanges.remove(all);
            failingClients.remove(own);
        } else if (canProbe && request.dueNanos() <= atEnd.endNanos()) {
            if (Gap.testedUntil(request) > servedNanos.getOrDefault(all, 0L))
                failingRanges.add(all);
            // An old failure only shows that its client seldom uses this range.
            if (atEnd.endNanos() - request.endNanos() <= ClientFailures.MAX_GAP_NANOS)
                failingClients.add(own);
        }
    }

    /// A master that serves again may still be unknown to the clients.
    private void awaitSuccessAfterVacancies() {
        List<Vacancy> open = vacanciesIn(atEnd);
        for (int i = 0; i < atEnd.ranges().size(); i++) {
            if (atEnd.ranges().get(i).vacancies().stream().noneMatch(open::contains)) continue;
            var writes = new Flow(ALL, i, true);
            Flow flow = servedNanos.containsKey(writes) ? writes : new Flow(ALL, i, false);
            if (servedNanos.containsKey(flow)) failingRanges.add(flow);
        }
    }
}
