package hearsay.simulations.simulator.experiment.runner;

import hearsay.simulations.simulator.answer.Harm;
import hearsay.simulations.simulator.answer.Harms;
import hearsay.simulations.simulator.answer.MissedGoals;
import hearsay.simulations.simulator.answer.RunRow;
import hearsay.simulations.simulator.answer.RunSummary;
import hearsay.simulations.simulator.answer.StudyConclusion;
import hearsay.simulations.simulator.answer.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A candidate configuration: a combination of settings that the user could choose. It meets a
/// limit only if it does so in all its cases.
///
/// @param cases the results for each zone, machine or master, or else just one
public record Candidate(List<VariantResults> cases) {

    public Map<String, String> settings() {
        return cases.getFirst().variant().choice();
    }

    public String label() {
        return settings().isEmpty()
                ? "the scenario"
                : settings().entrySet().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(" "));
    }

    public Verdict verdict() {
        return Verdict.ofEach(cases.stream().map(VariantResults::verdict).toList());
    }

    public List<RunSummary> summaries() {
        return cases.stream().flatMap(each -> each.summaries().stream()).toList();
    }

    public List<RunRow> rows() {
        return cases.stream().flatMap(each -> each.rows().stream()).toList();
    }

    public Optional<StudyConclusion> conclusion() {
        return StudyConclusion.of(cases.getFirst().scenario(), summaries(), rows());
    }

    public boolean missesGoal() {
        return !missedGoals().isEmpty();
    }

    private List<Harm> missedGoals() {
        return cases.stream()
                .flatMap(each -> MissedGoals.of(each.scenario(), each.rows()).stream())
                .distinct()
                .toList();
    }

    public List<Harm> harms() {
        return Stream.concat(Harms.worstIn(summaries()).stream(), missedGoals().stream()).toList();
    }
}
