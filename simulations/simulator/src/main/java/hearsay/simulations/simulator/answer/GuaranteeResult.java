package hearsay.simulations.simulator.answer;

import hearsay.client.demonstration.Breach;
import hearsay.client.demonstration.Promise;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.simulator.judge.invariant.CauseFinder;
import hearsay.simulations.simulator.run.RunResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The result of checking, in one run, a guarantee that the simulated application code declares.
///
/// @param description the guarantee, as a sentence
/// @param violationCount number of violations
/// @param violation the longest violation, such as `two workers held the lock at once`; "" if there
///   was none
/// @param durationNanos duration of the longest violation; zero if it has no duration
/// @param reason cause of the longest violation, as a sentence fragment; "" if unknown
record GuaranteeResult(
        String description,
        int violationCount,
        String violation,
        long durationNanos,
        String reason) {

    static List<GuaranteeResult> of(RunResult result) {
        var observations = result.history().workerRecords();
        if (observations.guarantees().isEmpty()) return List.of();
        var entries = observations.entries();
        var causeFinder = CauseFinder.of(result.eventLog());
        List<GuaranteeResult> outcomes = new ArrayList<>();
        for (Promise promise : observations.guarantees())
            outcomes.add(of(promise, promise.breaches(entries), causeFinder));
        return outcomes;
    }

    private static GuaranteeResult of(
            Promise promise, List<Breach> breaches, CauseFinder causeFinder) {
        if (breaches.isEmpty()) return new GuaranteeResult(promise.says(), 0, "", 0, "");
        Breach longest =
                breaches.stream().max(Comparator.comparingLong(Breach::nanos)).orElseThrow();
        return new GuaranteeResult(
                promise.says(),
                breaches.size(),
                longest.what(),
                longest.nanos(),
                causeFinder.findCause(longest).orElse(""));
    }

    boolean isSatisfied() {
        return violationCount == 0;
    }

    /// Returns duration and cause, such as ` for 2.1 s: the first had been paused for 12.0 s`.
    String formatDetails(String infix) {
        String durationText =
                durationNanos > 0 ? " for " + Durations.formatNanos(durationNanos) : "";
        return durationText + infix + (reason.isEmpty() ? "" : ": " + reason);
    }
}
