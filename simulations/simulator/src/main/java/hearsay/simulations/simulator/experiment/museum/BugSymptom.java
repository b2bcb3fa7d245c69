package hearsay.simulations.simulator.experiment.museum;

import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.run.RunResult;
import java.util.List;

/// The symptom by which a bug is detected in a run: a violated invariant, such as `views-converge`,
/// or a metric beyond a threshold, such as `outage > 20000`.
public sealed interface BugSymptom {

    /// Returns [Judgement#HOLDS] if the run shows the symptom, and [Judgement#FAILS] if it rules it
    /// out.
    Judgement judge(List<Metric> metrics, RunSummary summary);

    default Judgement judge(RunResult result) {
        return judge(result.metrics(), RunSummary.of(result));
    }

    /// @throws IllegalArgumentException if the text names an unknown metric or invariant
    static BugSymptom parse(String text) {
        if (text.matches(".*[<>=].*")) return new Threshold(Limit.parse(text));
        Invariant invariant = Invariants.findByName(text);
        if (invariant == null)
            throw new IllegalArgumentException("unknown invariant '" + text + "'");
        return new Violated(invariant);
    }

    /// A metric within a bound.
    record Threshold(Limit limit) implements BugSymptom {
        @Override
        public Judgement judge(List<Metric> metrics, RunSummary summary) {
            Reading reading = summary.readings(metrics).of(limit.metric());
            return limit.counts(reading) ? limit.judge(List.of(reading)) : Judgement.FAILS;
        }
    }

    record Violated(Invariant invariant) implements BugSymptom {
        @Override
        public Judgement judge(List<Metric> metrics, RunSummary summary) {
            return summary.verdict().violated().contains(invariant.name())
                    ? Judgement.HOLDS
                    : Judgement.FAILS;
        }
    }
}
