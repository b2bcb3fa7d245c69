package hearsay.simulations.generated;

import static java.lang.Double.POSITIVE_INFINITY;

import java.util.List;
import java.util.function.Predicate;

/// Recounts the requests, their outcomes and their latencies from the saved history.
final class RequestRecount {

    private RequestRecount() {}

    static void check(Run run, Findings findings) {
        List<Call> requests = run.windowRequests();
        // After an early end, the history does not show which requests were still due.
        if (requests.isEmpty() || run.draft().mayEndEarly()) return;
        Answer answer = run.answer();
        findings.checkValue(answer, count("operations", run, _ -> true));
        findings.checkValue(answer, count("refused operations", run, Call::isRefused));
        findings.checkValue(
                answer,
                count(
                        "operations without answer",
                        run,
                        call -> !call.isServed() && !call.isRefused()));

        double end = run.end();
        double slowest =
                requests.stream()
                        .filter(call -> call.end() <= end)
                        .mapToDouble(call -> call.end() - call.start())
                        .max()
                        .orElse(0);
        findings.checkValue(answer, Range.atLeast("latency longest", 1000 * slowest));

        for (Range latency : latencies(requests))
            findings.checkLimits(answer, Range.atLeast(latency.metric(), latency.low() - 0.01));

        // A request that only the final healing released would have waited for ever.
        if (requests.stream()
                .anyMatch(
                        call -> !call.isServed() || (call.start() < end - 0.5 && call.end() > end)))
            findings.addEstimate(Range.atLeast("latency longest", POSITIVE_INFINITY));

        // The history lacks the due times of waiting clients, so ReferenceRun judges those.
        if (!run.draft().hasIndependentArrivals()) return;
        findings.checkValue(answer, availability(run, requests));
        if (run.draft().has("workload.wait")
                || !requests.stream().allMatch(call -> call.isOk() && call.end() <= end)) return;
        for (Range latency : latencies(requests)) findings.checkValue(answer, latency);
    }

    private static List<Range> latencies(List<Call> requests) {
        return List.of(
                percentile("latency median", 0.5, requests),
                percentile("latency p99", 0.99, requests));
    }

    /// A request that failed never got what it waited for.
    private static Range percentile(String metric, double share, List<Call> requests) {
        double[] millis =
                requests.stream()
                        .mapToDouble(call ->
                                call.isServed()
                                        ? 1000 * (call.end() - call.start())
                                        : POSITIVE_INFINITY)
                        .sorted()
                        .toArray();
        int rank = (int) (share * millis.length);
        return new Range(metric, millis[(int) Math.ceil(share * millis.length) - 1], millis[rank]);
    }

    /// Returns the share of requests that succeeded.
    static Range availability(Run run, List<Call> requests) {
        Draft draft = run.draft();
        double timeout = draft.seconds("workload.timeout", 2);
        long succeeded = requests.stream().filter(Call::isServed).count();
        // A success can come after the deadline, because the wait for a pooled connection has no
        // timeout, and other timeouts fire up to a millisecond late.
        long late =
                requests.stream()
                        .filter(call ->
                                (draft.has("pooled") || !draft.has("^workload.retry"))
                                        && call.isServed()
                                        && call.end() - call.start() > timeout)
                        .count();
        // The history lacks the requests that were dropped or whose client could not connect, and a
        // write may fail in its WAIT.
        double low =
                draft.has("^workload.(queue|wait)") || hasLateClient(run, requests, timeout)
                        ? 0
                        : 100.0 * (succeeded - late) / requests.size();
        return new Range("availability", low, 100.0 * succeeded / requests.size());
    }

    private static boolean hasLateClient(Run run, List<Call> requests, double timeout) {
        int clients = Integer.parseInt(run.draft().values("workload.clients").getFirst());
        double latest = run.draft().seconds("workload.from", 0) + timeout;
        long early =
                requests.stream()
                        .filter(call -> call.start() <= latest)
                        .map(Call::client)
                        .distinct()
                        .count();
        return early < clients;
    }

    /// A request that was pending at the end may count either way, and so may one whose WAIT
    /// failed.
    private static Range count(String metric, Run run, Predicate<Call> counts) {
        double end = run.end();
        long certain =
                run.windowRequests().stream()
                        .filter(counts)
                        .filter(call -> call.end() <= end || Double.isInfinite(call.end()))
                        .count();
        long possible =
                run.windowRequests().stream().filter(counts.or(call -> call.end() > end)).count()
                        + run.calls().stream()
                                .filter(call ->
                                        call.command().equals("WAIT")
                                                && (!call.isOk() || call.reply().equals("0")))
                                .count();
        return new Range(metric, (double) certain, (double) possible);
    }
}
