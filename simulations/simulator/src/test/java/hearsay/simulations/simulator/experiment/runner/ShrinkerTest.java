package hearsay.simulations.simulator.experiment.runner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.fault.TargetSelector;
import hearsay.simulations.faults.fault.When;
import hearsay.simulations.simulator.load.workload.Workload.Kind;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Shrinking a scenario that violates an invariant")
class ShrinkerTest {

    private static final int MAX_ATTEMPTS = 100_000;

    private final Scenario scenario = withTwentyFaults(ScenarioCatalogue.scenario("random-faults"));

    @Test
    void isolates_single_causal_fault() {
        ScheduledFault culprit = scenario.faults().get(13);

        Scenario smallest =
                shrink(candidate ->
                        candidate.faults().stream().anyMatch(item -> isSameFault(item, culprit)));

        assertEquals(1, smallest.faults().size());
        assertEquals(culprit.when(), smallest.faults().getFirst().when());
        assertEquals(List.of(), smallest.workloads());
    }

    @Test
    void keeps_two_faults_that_are_both_required() {
        ScheduledFault first = scenario.faults().get(3);
        ScheduledFault second = scenario.faults().get(17);

        Scenario smallest =
                shrink(candidate ->
                        candidate.faults().stream().anyMatch(item -> isSameFault(item, first))
                                && candidate.faults().stream()
                                        .anyMatch(item -> isSameFault(item, second)));

        assertEquals(2, smallest.faults().size());
    }

    @Test
    void minimizes_required_workload() {
        Scenario smallest =
                shrink(candidate ->
                        candidate.workloads().stream()
                                .anyMatch(item ->
                                        item.kind() == Kind.REGISTERS
                                                && item.clients() >= 2
                                                && item.end().toSeconds() >= 20));

        assertEquals(1, smallest.workloads().size());
        assertEquals(2, smallest.workloads().getFirst().clients());
        assertEquals(1, smallest.workloads().getFirst().keys());
        assertEquals(List.of(), smallest.faults());
        assertTrue(smallest.duration().toSeconds() < 27, "shorter would be too short");
    }

    @Test
    void shortens_fault_duration() {
        Scenario smallest =
                shrink(candidate ->
                        candidate.faults().stream()
                                .anyMatch(item -> item.duration().orElseThrow().toMillis() >= 300));

        long millis = smallest.faults().getFirst().duration().orElseThrow().toMillis();
        assertTrue(millis >= 300 && millis < 600, millis + " ms");
    }

    @Test
    void returns_last_violating_scenario_at_attempt_limit() {
        Predicate<Scenario> violates = candidate -> candidate.faults().size() >= 4;
        var shrinker = new Shrinker(violates, _ -> {}, 5);

        Scenario smallest = shrinker.shrink(scenario);

        assertEquals(5, shrinker.attemptCount());
        assertTrue(violates.test(smallest));
    }

    private Scenario shrink(Predicate<Scenario> violates) {
        assertTrue(violates.test(scenario));
        return new Shrinker(violates, _ -> {}, MAX_ATTEMPTS).shrink(scenario);
    }

    private static boolean isSameFault(ScheduledFault first, ScheduledFault second) {
        return first.when().equals(second.when()) && first.fault().equals(second.fault());
    }

    private static Scenario withTwentyFaults(Scenario scenario) {
        List<ScheduledFault> faults = new ArrayList<>();
        for (int i = 0; i < 20; i++)
            faults.add(
                    new ScheduledFault(
                            new When.At(Duration.ofSeconds(i + 1)),
                            i % 2 == 0 ? new Fault.Crash() : new Fault.Pause(),
                            new TargetSelector.Port(7000 + i % 6),
                            Optional.of(Duration.ofSeconds(10))));
        return scenario.with(scenario.workloads(), faults);
    }
}
