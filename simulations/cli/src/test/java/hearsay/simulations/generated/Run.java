package hearsay.simulations.generated;

import java.util.List;
import java.util.regex.Pattern;

/// An answer with the files that `--out` has saved.
record Run(Draft draft, Answer answer, List<Call> calls, List<Event> log, String savedScenario) {

    static final String EXITS = "crash|power-cut|ended|gave-up";

    /// Returns the time of the final healing.
    double healed() {
        return answer.json().getJSONObject("service").getLong("healedNanos") / 1e9;
    }

    /// Returns the time at which the clients stopped sending.
    double end() {
        if (!draft.mayEndEarly()) return draft.lasts();
        return requests().stream().mapToDouble(Call::start).max().orElse(0);
    }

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
