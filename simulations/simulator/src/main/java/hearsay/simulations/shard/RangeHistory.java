package hearsay.simulations.shard;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.check.Operation;
import hearsay.simulations.check.Request;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.shard.ShardHistory.Vacancy;
import hearsay.simulations.text.SlotText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The service that one range of slots got within the scenario.
public final class RangeHistory {

    private final ShardHistory.Range range;
    private final List<Vacancy> vacancies = new ArrayList<>();
    private final Downtime downtime;
    private final Downtime readDowntime;
    private final SortedMap<String, Long> errors = new TreeMap<>();

    /// @param writes the writes that were sent to it, or its reads if the application never writes
    RangeHistory(
            ShardHistory shards,
            ShardHistory.Range range,
            List<Request> writes,
            List<Request> reads,
            long unobservedSinceNanos) {
        this.range = range;
        for (Vacancy vacancy : range.vacancies())
            vacancy.within(shards.startNanos(), shards.endNanos())
                    .flatMap(part -> confirm(part, writes))
                    .ifPresent(vacancies::add);
        downtime = new Downtime(shards, vacancies, writes, unobservedSinceNanos);
        List<Vacancy> withoutReads =
                vacancies.stream()
                        .filter(each -> !each.cause().sparesReads())
                        .filter(each -> successesIn(each, reads).findFirst().isEmpty())
                        .toList();
        readDowntime = new Downtime(shards, withoutReads, reads, ShardHistory.OPEN);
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

    void countError(Request request) {
        errors.merge(request.error(), request.count(), Long::sum);
    }

    boolean blocks(Request request) {
        return (request.writes() ? downtime : readDowntime).blocks(request);
    }

    JsonObject toJson() {
        var counts = new JsonObject();
        errors.forEach(counts::put);
        return new JsonObject()
                .put("slots", SlotText.of(slots()))
                .put("vacancies", vacancies.stream().map(Vacancy::toJson).toList())
                .put(
                        "outages",
                        downtime.atLeast(Gap.MIN_NANOS).stream()
                                .map(Downtime.Period::toJson)
                                .toList())
                .put("errors", counts);
    }

    /// A log may lack the line that ends a vacancy, but a write that the master has acknowledged
    /// ends it too. Clients that cannot reach a new master may still be served by the old one.
    private static Optional<Vacancy> confirm(Vacancy vacancy, List<Request> writes) {
        return successesIn(vacancy, writes)
                .filter(each -> each.call().writes())
                .filter(each ->
                        vacancy.cause() == LossCause.UNREACHABLE
                                || each.node().equals(vacancy.master()))
                .findFirst()
                .map(write -> vacancy.within(0, write.completedNanos()))
                .orElse(Optional.of(vacancy));
    }

    /// @param requests in the order of their ends
    private static Stream<Operation> successesIn(Vacancy vacancy, List<Request> requests) {
        return requests
                .subList(
                        countEndedBefore(vacancy.fromNanos(), requests),
                        countEndedBefore(vacancy.untilNanos(), requests))
                .stream()
                .map(Request::operation)
                .filter(each ->
                        each.isOk() && each.invokedNanos() > vacancy.fromNanos() + Gap.MIN_NANOS);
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
