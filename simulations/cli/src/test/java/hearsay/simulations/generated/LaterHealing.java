package hearsay.simulations.generated;

import java.util.ArrayList;
import java.util.List;

/// Repeats a scenario with clients that stop at the same time, while its faults go on. The moment
/// of the final healing must change nothing that the clients got.
///
/// A run that has gone on after `lasts` is compared with one whose clients go on too. An outage
/// that cannot end must not end there.
final class LaterHealing {
    private static final int EXTRA_SECONDS = 30;
    private static final List<String> CLIENT_METRICS =
            List.of(
                    "operations",
                    "refused operations",
                    "operations without answer",
                    "availability",
                    "latency p99",
                    "latency longest");

    private LaterHealing() {}

    static void check(Run run, Cli cli, Findings findings) {
        Draft draft = run.draft();
        if (draft.mayEndEarly()) return;
        if (run.hasOvertime()) {
            checkEndlessOutage(run, cli, findings);
            return;
        }
        Answer later = cli.ask(withLaterEnd(draft, EXTRA_SECONDS), List.of());
        // An event after the first run's end has triggered a fault that only the second one has.
        if (draft.has("^fault = on =") && countInjections(later) > countInjections(run.answer()))
            return;
        List<String> metrics = new ArrayList<>(CLIENT_METRICS);
        // A world that never comes to rest goes on losing writes, and the answer says so.
        // Packet loss that goes on can cause a failover at any later time.
        if (!draft.has("^fault.* loss = (?!.*for =)")
                && run.answer().violatedInvariants().stream().noneMatch(Safety.EVENTUAL::contains))
            metrics.add(LossRecount.LOST);
        // Clients that may have to probe keep their connections for a moment longer, which changes
        // the last latencies and frees no place under maxclients. Those with an `until` do not.
        Answer first =
                metrics.stream().allMatch(metric -> isEqual(metric, run.answer(), later))
                        ? run.answer()
                        : cli.ask(withLaterEnd(draft, 0.001), List.of());
        for (String metric : metrics)
            findings.requireEqual(
                    metric + " with a later healing", later.figure(metric), first.figure(metric));
    }

    private static boolean isEqual(String metric, Answer first, Answer second) {
        return Double.compare(first.figure(metric), second.figure(metric)) == 0;
    }

    private static void checkEndlessOutage(Run run, Cli cli, Findings findings) {
        Draft draft = run.draft();
        // Further faults could end the outage.
        if (!run.answer().endsInOutage() || draft.has("^fault = (on|every|between) =")) return;
        String lasts = "lasts = " + ((int) run.end() + EXTRA_SECONDS) + "s";
        Answer longer = cli.ask(draft.with(lasts), List.of());
        findings.requireEqual("endless outage in a longer run", true, longer.endsInOutage());
    }

    private static long countInjections(Answer answer) {
        return Answer.objects(answer.result(), "faults").stream()
                .mapToLong(fault -> fault.getLong("injections"))
                .sum();
    }

    private static Draft withLaterEnd(Draft draft, double seconds) {
        String until = "until = " + draft.lasts() + "s";
        List<String> entries =
                draft.entries().stream()
                        .map(entry ->
                                Draft.keyOf(entry).equals("load") ? entry + ", " + until : entry)
                        .toList();
        Draft longer =
                new Draft(draft.seed(), entries).with("lasts = " + (draft.lasts() + seconds) + "s");
        return draft.has("^workload.until") ? longer : longer.with("workload." + until);
    }
}
