package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.history.Request;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Counts the requests of a run that count against its availability.
///
/// @param total all requests that were due
/// @param errors the failed requests by their [error][Request#error]
public record FailedOperations(long total, SortedMap<String, Long> errors) {

    private static final String LATE = "late";

    static FailedOperations of(ServiceHistory service, int scale) {
        SortedMap<String, Long> errors = new TreeMap<>();
        for (Request request : service.requests())
            if (!request.succeeded())
                errors.merge(
                        request.outcome().isServed() ? LATE : request.error(),
                        scale * request.count(),
                        Long::sum);
        return new FailedOperations(scale * service.dueCount(), errors);
    }

    /// Returns the error codes of the servers, such as NOREPLICAS.
    public Stream<String> replyCodes() {
        return errors.keySet().stream().filter(error -> error.matches("[A-Z]+"));
    }

    long count() {
        return errors.values().stream().mapToLong(Long::longValue).sum();
    }

    /// Returns `624 of 1,200 requests failed: 610 got no reply and 14 got NOREPLICAS`.
    String describe() {
        List<String> kinds =
                errors.entrySet().stream()
                        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                        .map(error -> describe(error.getKey(), error.getValue()))
                        .toList();
        return "%s of %s requests failed: %s"
                .formatted(Unit.COUNT.format(count()), Unit.COUNT.format(total), Words.list(kinds));
    }

    private static String describe(String error, long count) {
        String were = count == 1 ? " was " : " were ";
        return Unit.COUNT.format(count)
                + switch (error) {
                    case LATE -> were + "served too late";
                    case "unconfirmed" -> were + "not confirmed by WAIT";
                    case "unsent" -> were + "never sent";
                    case "dropped" -> were + "dropped by the client";
                    default -> " got " + error;
                };
    }
}
