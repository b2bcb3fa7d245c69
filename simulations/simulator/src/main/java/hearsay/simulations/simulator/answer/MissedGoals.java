package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.limit.Criteria;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.Study;
import java.util.List;

/// Finds the goals of a study that its runs miss, once the user's limits have replaced them.
public final class MissedGoals {
    private MissedGoals() {}

    public static List<Harm> of(Scenario scenario, List<RunRow> rows) {
        return Study.of(scenario).stream()
                .flatMap(study -> study.unlimitedGoals(scenario).stream())
                .filter(goal ->
                        LimitCheck.of(goal, Criteria.NONE, rows, rows.size()).outcome()
                                == Outcome.VIOLATED)
                .map(goal -> Harm.Kind.OTHER.of(0, goal.text()))
                .toList();
    }
}
