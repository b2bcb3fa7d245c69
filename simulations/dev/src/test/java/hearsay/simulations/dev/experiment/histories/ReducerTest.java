package hearsay.simulations.dev.experiment.histories;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.dev.experiment.histories.runner.Difference;
import hearsay.simulations.dev.experiment.histories.runner.HistoryKind;
import hearsay.simulations.dev.experiment.histories.runner.ScheduleReducer;
import hearsay.simulations.dev.experiment.histories.runner.Step;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A difference between two clusters")
class ReducerTest {

    private static final List<Step> STEPS =
            HistoryKind.CLUSTER.parse(
                    "cut 1, kill 0, set min-replicas-to-write 1, start 0, failover 3");

    @Test
    void reduces_difference_to_required_steps() throws Exception {
        var reducer = new ScheduleReducer(steps -> findDifference(steps, "kill 0", "failover 3"));
        assertThat(reducer.reduce(difference(STEPS)).steps())
                .isEqualTo(HistoryKind.CLUSTER.parse("kill 0, failover 3"));
    }

    @Test
    void difference_lists_only_differing_lines() {
        var result =
                Difference.of(
                        HistoryKind.CLUSTER.parse("kill 0"),
                        "redis-server",
                        List.of("GET a: 1", "GET b: 2"),
                        "hearsay",
                        List.of("GET a: 1", "GET b: 3"));
        assertThat(result)
                .hasToString(
                        """
                        kill 0
                          redis-server: GET b: 2
                          hearsay: GET b: 3
                        """);
    }

    /// Simulates two clusters that differ once all the needed steps have run.
    private static Optional<Difference> findDifference(List<Step> steps, String... requiredSteps) {
        for (int count = 1; count <= steps.size(); count++) {
            List<String> executed = steps.subList(0, count).stream().map(Step::format).toList();
            if (executed.containsAll(List.of(requiredSteps)))
                return Optional.of(difference(steps.subList(0, count)));
        }
        return Optional.empty();
    }

    private static Difference difference(List<Step> steps) {
        return Difference.of(steps, "one", List.of("a"), "other", List.of("b"));
    }
}
