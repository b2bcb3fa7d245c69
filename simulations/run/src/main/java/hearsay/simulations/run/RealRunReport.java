package hearsay.simulations.run;

import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.output.report.AnswerText;
import java.io.PrintWriter;

/// The text about the runs of a scenario on real processes.
public final class RealRunReport {

    private RealRunReport() {}

    /// Prints the answer below the progress of the runs.
    public static void print(VariantResults results, boolean showAll, PrintWriter out) {
        AnswerText text = AnswerText.of(results, showAll);
        if (results.scenario().fix().isPresent())
            text.footer(
                    "The scenario's fix was not run; only sim does that. To try it here, pass its parameters with --set.");
        out.println();
        text.origin(
                        "%s, seeds %s, on real processes"
                                .formatted(results.scenario().name(), results.variant().seeds()))
                .print(out);
    }
}
