package hearsay.simulations.run;

import hearsay.simulations.answer.Outcome;
import hearsay.simulations.answer.Verdict;
import hearsay.simulations.console.JsonObject;
import hearsay.simulations.console.JsonReport;
import java.io.PrintWriter;

/// The verdicts of one scenario in several worlds or versions.
final class WorldVerdicts {
    private final JsonObject byWorld = new JsonObject();
    private Outcome worst = Outcome.PASSED;

    void add(String world, Verdict verdict) {
        byWorld.put(world, verdict.toJson());
        if (verdict.outcome().compareTo(worst) > 0) worst = verdict.outcome();
    }

    /// Adds the verdicts to the command's JSON, and returns the exit code of the worst.
    int report(PrintWriter out) {
        JsonReport.put(
                out,
                "result",
                new JsonObject().put("outcome", worst.label()).put("worlds", byWorld));

        return worst.exitCode();
    }
}
