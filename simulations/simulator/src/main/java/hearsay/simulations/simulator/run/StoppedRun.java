package hearsay.simulations.simulator.run;

import hearsay.simulations.simulator.judge.invariant.CheckResults;
import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import java.util.ArrayList;
import java.util.List;

/// Judges a run that an overload has stopped before it could settle.
final class StoppedRun {

    private static final Invariant QUEUE_LIMIT =
            new Invariant(
                    "queue-limit",
                    "Every node's queue stays within its limit, and drains in the end.");

    private StoppedRun() {}

    /// Adds an undecided result, which keeps a campaign from passing on its other seeds.
    static CheckResults judge(CheckResults findings, String reason) {
        List<InvariantResult> verdicts = new ArrayList<>();
        verdicts.add(new InvariantResult.Unknown(QUEUE_LIMIT, reason));
        for (InvariantResult result : findings.verdicts())
            verdicts.add(
                    Invariants.needsSettling(result.invariant().name())
                            ? new InvariantResult.NotObservable(
                                    result.invariant(), "an overload stopped the run")
                            : result);
        return new CheckResults(verdicts, findings.metrics());
    }
}
