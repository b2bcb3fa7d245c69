package hearsay.simulations.generated;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// An answer with the files that `--out` has saved.
///
/// @param lastSent the time at which each client sent its last request of the window
record Run(
        Draft draft,
        Answer answer,
        List<Call> calls,
        Map<String, Double> lastSent,
        List<Event> log,
        String savedScenario) {

    static final String EXITS = "crash|power-cut|ended|gave-up";

    private static final double ROUNDING_SECONDS = 1e-6;

    /// Returns the time of the final healing.
    double healed() {
        return answer.json().getJSONObject("service").getLong("healedNanos") / 1e9;
    }

    /// Returns the time at which the window ended.
    double end() {
        return draft.mayEndEarly() || draft.hasOperation() ? answer.windowEnd() : draft.lasts();
    }

    /// Returns the requests without the probes. A client that waits for its replies may send those
    /// of the window late.
    List<Call> windowRequests() {
        double end = end();
        boolean mayLag = !draft.hasIndependentArrivals() || draft.has("^load");
        return requests().stream()
                .filter(call ->
                        call.start() <= end
                                || (mayLag
                                        && call.start()
                                                <= lastSent.getOrDefault(call.client(), 0.0)
                                                        + ROUNDING_SECONDS))
                .toList();
    }

    /// Returns whether the clients went on after `lasts`.
    boolean hasOvertime() {
        return end() > draft.lasts() || windowRequests().size() < requests().size();
    }

    /// Returns the requests of the window, and the probes that followed it.
    List<Call> requests() {
        return calls.stream().filter(Call::isRequest).toList();
    }

    /// Returns the WAIT of a request, or else the request itself.
    Call lastCallOf(Call request) {
        if (!request.isWrite()) return request;
        return calls.stream()
                .filter(call ->
                        call.start() == request.end()
                                && call.command().equals("WAIT")
                                && call.client().equals(request.client())
                                && call.key().equals(request.key())
                                && call.argument().equals(request.argument()))
                .findFirst()
                .orElse(request);
    }

    /// Returns whether a write has a WAIT that did not confirm it.
    boolean failedInWait(Call write) {
        if (!draft.has("^workload.wait")) return false;
        Call last = lastCallOf(write);
        return last.command().equals("WAIT") && (!last.isOk() || last.reply().equals("0"));
    }

    /// Returns the events from time 0 on whose word matches a regular expression.
    List<Event> events(String words) {
        var isWanted = Pattern.compile(words).asMatchPredicate();
        return log.stream()
                .filter(event -> event.time() >= 0 && isWanted.test(event.word()))
                .toList();
    }

    List<Event> promotions() {
        return events("becomes-master").stream()
                .filter(event -> !event.text().startsWith("starts"))
                .toList();
    }

    boolean hasExits() {
        return !events(EXITS + "|start|restart").isEmpty();
    }
}
