package hearsay.simulations.generated;

import java.util.List;

/// Repeats a scenario for longer than the highest limit on a time, to show what its final healing
/// has cut short.
final class LongerRun {

    private static final int EXTRA_SECONDS = 70;
    private static final String LAG = "peak replication lag";

    static final String METRICS = LAG + "|failover|first failover";

    private LongerRun() {}

    static Findings estimate(Run run, Cli cli) {
        Draft draft = run.draft();
        Run longer =
                cli.record(
                        draft.with("lasts = " + (draft.lasts() + EXTRA_SECONDS) + "s"), List.of());
        var findings = new Findings();
        // No saved file has the offsets, so this relies on the sampled value, though not on its
        // range.
        double lag = longer.answer().figure(LAG);
        if (lag > 0) findings.addEstimate(Range.atLeast(LAG, lag));
        if (!run.promotions().isEmpty()) {
            double promoted =
                    longer.promotions().stream()
                            .mapToDouble(Event::time)
                            .min()
                            .orElse(longer.end());
            for (String metric : List.of("failover", "first failover"))
                findings.addEstimate(Range.atLeast(metric, 1000 * (promoted - run.end())));
        }
        return findings;
    }
}
