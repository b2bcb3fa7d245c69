package hearsay.simulations.simulator.planted;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.step.StepReport;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.ProcessBehavior;
import hearsay.tiers.ComputeOnly;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Each planted bug fails a test of the protocol specification, without the help of the invariants.
@ComputeOnly
class SpecificationCatchesBugsIT {

    static Stream<Arguments> bugs() {
        return Stream.concat(
                PlantedBug.ALL.stream()
                        .map(bug ->
                                Arguments.of(
                                        bug.description(),
                                        ProcessBehavior.DEFAULT.with(bug.rules()),
                                        List.of("election", "epoch", "failure"))),
                PlantedSentinelBug.ALL.stream()
                        .map(bug ->
                                Arguments.of(
                                        "Sentinel: " + bug.description(),
                                        ProcessBehavior.DEFAULT.with(bug.rules()),
                                        List.of("sentinel"))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("bugs")
    void planted_bug_fails_a_step(
            String description, ProcessBehavior behavior, List<String> sections) {
        var tests =
                sections.stream()
                        .flatMap(section ->
                                ScenarioCatalogue.protocolNames().stream()
                                        .filter(name -> name.contains("/" + section + "/")))
                        .map(name -> ScenarioCatalogue.scenario(name).with(List.<String>of()));

        assertThat(
                        tests.anyMatch(test ->
                                fails(test, behavior) && !fails(test, ProcessBehavior.DEFAULT)))
                .as(description)
                .isTrue();
    }

    private static boolean fails(Scenario test, ProcessBehavior behavior) {
        return SeedRuns.of(RunPlan.of(test, 1).with(behavior))
                .steps()
                .failure()
                .filter(result -> result.status() == StepReport.Status.FAILED)
                .isPresent();
    }
}
