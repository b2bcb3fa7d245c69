package hearsay.simulations.simulator.judge.shard;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.text.SlotText;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Vacancy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/// The service that one range of slots got within the scenario.
public final class RangeHistory {

    private final ShardHistory.Range range;
    private final List<Vacancy> vacancies = new ArrayList<>();
    private final Downtime downtime;
    private final SortedMap<String, Long> errors;

    /// @param writes the writes that were sent to it, or its reads if the application never writes
    /// @param failures the requests to it that were sent and failed
    /// @param stuckNanos see [ServiceHistory#of]
    RangeHistory(
            ShardHistory shards,
            ShardHistory.Range range,
            List<Request> writes,
            List<Request> failures,
            SortedMap<String, Long> errors,
            SelectiveFaults selective,
            BlindSpots blindSpots,
            long stuckNanos) {
        this.range = range;
        this.errors = errors;
        for (Vacancy vacancy : range.vacancies())
            vacancy.within(shards.startNanos(), shards.healedNanos())
                    .flatMap(part -> confirm(part, writes))
                    .ifPresent(vacancies::add);
        for (Vacancy suspected : selective.suspectVacancies(unexplained(failures), shards))
            if (stopsAll(suspected, writes)) vacancies.add(suspected);
        vacancies.sort(Comparator.comparingLong(Vacancy::fromNanos));
        downtime =
                new Downtime(
                        shards,
                        vacancies,
                        writes,
                        selective::hasPicked,
                        blindSpots.of(range.tenures(), writes),
                        stuckNanos);
    }

    public SlotSet slots() {
        return range.slots();
    }

    /// See [ShardHistory.Range#owner].
    public int owner() {
        return range.owner();
    }

    /// Returns the times in which its master could not serve, in the order of their starts.
    public List<Vacancy> vacancies() {
        return Collections.unmodifiableList(vacancies);
    }

    public Downtime downtime() {
        return downtime;
    }

    /// Returns the number of failed requests by their [error][Request#error].
    public SortedMap<String, Long> errors() {
        return Collections.unmodifiableSortedMap(errors);
    }

    JsonObject toJson(ScenarioClock clock) {
        var counts = new JsonObject();
        errors.forEach(counts::put);
        return new JsonObject()
                .put("slots", SlotText.of(slots()))
                .put("vacancies", vacancies.stream().map(each -> each.toJson(clock)).toList())
                .put(
                        "outages",
                        downtime.atLeast(Gap.MIN_NANOS).stream()
                                .map(each -> each.toJson(clock))
                                .toList())
                .put("errors", counts);
    }

    private List<Request> unexplained(List<Request> failures) {
        var vacant = new Spans();
        vacancies.forEach(each -> vacant.add(each.fromNanos(), each.untilNanos()));
        return failures.stream()
                .filter(each -> !vacant.overlaps(each.sentNanos(), each.endNanos()))
                .toList();
    }

    private static boolean stopsAll(Vacancy vacancy, List<Request> requests) {
        return successesIn(vacancy, requests).findFirst().isEmpty()
                && endedIn(vacancy, requests).stream().anyMatch(each -> !each.outcome().isServed());
    }

    /// A log may lack the line that ends a vacancy, but a write that the master has acknowledged
    /// ends it too. Clients that cannot reach a new master may still be served by the old one.
    private static Optional<Vacancy> confirm(Vacancy vacancy, List<Request> writes) {
        if (vacancy.cause() == LossCause.STALLED) return afterLastReply(vacancy, writes);
        return successesIn(vacancy, writes)
                .filter(each -> each.call().writes() && isEndedBy(each, vacancy))
                .findFirst()
                .map(write -> vacancy.within(0, write.completedNanos()))
                .orElse(Optional.of(vacancy));
    }

    /// Returns whether an acknowledged write shows that a vacancy is over.
    static boolean isEndedBy(Operation write, Vacancy vacancy) {
        return write.invokedNanos() > vacancy.fromNanos() + Gap.MIN_NANOS
                && write.completedNanos() < vacancy.untilNanos()
                && (vacancy.cause() == LossCause.UNREACHABLE
                        || write.node().equals(vacancy.master()));
    }

    /// A slow disk stalls a node again and again, and the replies of one round arrive in the next.
    private static Optional<Vacancy> afterLastReply(Vacancy stall, List<Request> writes) {
        long lastReply =
                endedIn(stall, writes).stream()
                        .map(Request::operation)
                        .filter(each -> each.isOk() && each.node().equals(stall.master()))
                        .mapToLong(Operation::completedNanos)
                        .max()
                        .orElse(0);
        return stall.within(lastReply + 1, ShardHistory.OPEN);
    }

    private static Stream<Operation> successesIn(Vacancy vacancy, List<Request> requests) {
        return endedIn(vacancy, requests).stream()
                .map(Request::operation)
                .filter(each ->
                        each.isOk() && each.invokedNanos() > vacancy.fromNanos() + Gap.MIN_NANOS);
    }

    /// @param requests in the order of their ends
    private static List<Request> endedIn(Vacancy vacancy, List<Request> requests) {
        return requests.subList(
                countEndedBefore(vacancy.fromNanos(), requests),
                countEndedBefore(vacancy.untilNanos(), requests));
    }

    private static int countEndedBefore(long nanos, List<Request> requests) {
        int low = 0;
        for (int high = requests.size(); low < high; ) {
            int middle = (low + high) >>> 1;
            if (requests.get(middle).endNanos() < nanos) low = middle + 1;
            else high = middle;
        }
        return low;
    }
}
