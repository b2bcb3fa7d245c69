package hearsay.simulations.simulator.experiment.branch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import hearsay.simulations.syntax.InvalidScenarioException;
import hearsay.tiers.ComputeOnly;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A run that branches with different faults at a given time")
@ComputeOnly
class BranchIT {

    /// Uses a low request rate, because the number of requests is irrelevant here.
    private static final Scenario KILL_MASTER =
            ScenarioCatalogue.scenario(
                    "kill-master", new TreeMap<>(Map.of("rate", "50", "timeout", "2s")));

    /// The moments are: the start, before the kill, while the master is suspected, during the
    /// election, after it, and after the old master has returned.
    @ParameterizedTest
    @ValueSource(strings = {"0s", "1s", "9900ms", "13500ms", "21500ms", "54s"})
    void histories_are_identical_before_branch_point(String moment) throws Exception {
        Duration at = Quantities.parseDuration(moment);

        Branch branch = branch(KILL_MASTER, 7, at, List.of("pause = all masters, for = 4s"));

        assertThat(entriesBefore(at, branch.changed()))
                .isEqualTo(entriesBefore(at, branch.original()));
        assertThat(entriesBefore(at, branch.changed())).hasSizeGreaterThan(10);
        assertThat(branch.changed().hash()).isNotEqualTo(branch.original().hash());
        assertThat(branch.original().window())
                .isEqualTo(branch.changed().window())
                .isGreaterThan(at);
        assertThat(branch.original().hash())
                .isEqualTo(SeedRuns.of(branch.original().scenario(), 7).hash());
        assertThat(branch.changed().eventLog().entries())
                .filteredOn(entry -> entry.is("pause"))
                .first()
                .extracting(entry -> branch.changed().clock().nanos(entry.nanos()))
                .isEqualTo(at.toNanos());
    }

    private static List<EventLogEntry> entriesBefore(Duration at, RunResult result) {
        return result.eventLog().entries().stream()
                .takeWhile(entry -> result.clock().nanos(entry.nanos()) < at.toNanos())
                .toList();
    }

    @Test
    void crashed_replica_does_not_improve_the_availability_by_a_longer_window() throws Exception {
        Branch branch = branch(KILL_MASTER, 7, Duration.ofSeconds(20), List.of("crash = 7004"));

        assertThat(SeedRuns.of(KILL_MASTER, 7).window()).isLessThan(branch.changed().window());
        assertThat(branch.original().window()).isEqualTo(branch.changed().window());
        assertThat(MetricId.AVAILABILITY.require(branch.changed().metrics()))
                .isCloseTo(
                        MetricId.AVAILABILITY.require(branch.original().metrics()), within(0.05));
    }

    @Test
    void branch_that_heals_early_is_measured_as_long_as_its_original() throws Exception {
        Branch branch =
                Branch.of(
                        KILL_MASTER,
                        7,
                        List.of(
                                new BranchPoint(Duration.ofSeconds(20), List.of("crash = 7004")),
                                new BranchPoint(Duration.ofSeconds(25), List.of("heal = all"))));

        assertThat(branch.changed().window())
                .isEqualTo(branch.original().window())
                .isEqualTo(KILL_MASTER.duration());
    }

    @Test
    void branch_after_the_last_step_is_refused() {
        Scenario scenario =
                QuickScenario.read(
                        "about = test, steps = [{ send = 7000, command = PING }]",
                        "test.conf",
                        new TreeMap<>());

        assertThatThrownBy(
                        () -> branch(scenario, 1, Duration.ofSeconds(9), List.of("crash = 7000")))
                .hasMessageContaining("9 s is not within the scenario");
    }

    private static Branch branch(Scenario scenario, long seed, Duration at, List<String> faults)
            throws InterruptedException {
        return Branch.of(scenario, seed, List.of(new BranchPoint(at, faults)));
    }

    @Test
    void saved_branch_scenario_reproduces_hash() throws Exception {
        Branch branch =
                branch(
                        KILL_MASTER,
                        3,
                        Quantities.parseDuration("6345ms"),
                        List.of(
                                "on = votes, pause = the winner, for = 5s",
                                "drop = all, type = auth-ack, count = 1"));

        Scenario repeated =
                QuickScenario.read(
                        ScenarioFormatter.of(branch.scenario()), "what-if.conf", new TreeMap<>());

        assertThat(repeated.seed()).hasValue(3);
        assertThat(SeedRuns.of(repeated, 3).hashText()).isEqualTo(branch.changed().hashText());
    }

    @Test
    void branch_that_ends_before_its_scenario_is_saved_as_a_valid_scenario() throws Exception {
        Scenario scenario =
                QuickScenario.read(
                        """
                        about = test, lasts = 30s, ends-when-healthy = 2s, world.node-timeout = 1s
                        workloads = [{ kind = counters, rate = 10 }]
                        faults = [{ at = 2s, crash = 7000, for = 4s }]
                        """,
                        "test.conf",
                        new TreeMap<>());
        Branch branch =
                branch(scenario, 1, Duration.ofSeconds(5), List.of("pause = 7004, for = 15s"));
        Scenario lengthened = branch.original().scenario();

        assertThat(lengthened.duration()).isLessThan(scenario.duration());
        Scenario saved =
                QuickScenario.read(ScenarioFormatter.of(lengthened), "saved.conf", new TreeMap<>());
        assertThat(SeedRuns.of(saved, 1).hash()).isEqualTo(branch.original().hash());
    }

    /// The scenario's only election is over after 16 s; a second one would require 7003 to fail
    /// too.
    @Test
    void triggers_ignore_events_before_branch_point() throws Exception {
        Branch branch =
                branch(
                        KILL_MASTER,
                        7,
                        Quantities.parseDuration("16s"),
                        List.of("on = votes, pause = the winner"));

        assertThat(branch.changed().injectedFaults()).isEqualTo(branch.original().injectedFaults());
    }

    @Test
    void longer_timeout_delays_the_failover_and_violates_nothing() throws Exception {
        Branch branch =
                branch(
                        KILL_MASTER,
                        7,
                        Quantities.parseDuration("4s"),
                        List.of(
                                "send = all, command = CONFIG SET cluster-node-timeout 9000",
                                "at = 25s, isolate = 7001, for = 8s"));

        assertThat(MetricId.FAILOVER.require(branch.original().metrics())).isLessThan(9000);
        assertThat(MetricId.FAILOVER.require(branch.changed().metrics())).isGreaterThan(9000);
        assertThat(branch.changed().verdicts())
                .noneMatch(InvariantResult.Violated.class::isInstance);
    }

    @Test
    void reports_errors_in_all_faults_together() {
        assertThatThrownBy(() ->
                        branch(
                                KILL_MASTER,
                                1,
                                Quantities.parseDuration("14s"),
                                List.of("die = 7000", "pause = 7010", "crash = 7001, for = 5")))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessageContaining("--fault: there is no fault 'die'; expected crash")
                .hasMessageContaining(
                        "--fault: pause: '7010' has no target: the nodes are 7000 to 7005")
                .hasMessageContaining("--fault: for: '5' is not a duration");
    }

    @Test
    void rejects_branch_point_outside_scenario() {
        assertThatThrownBy(() ->
                        branch(KILL_MASTER, 1, Duration.ofSeconds(200), List.of("crash = 7000")))
                .isInstanceOf(InvalidScenarioException.class)
                .hasMessage(
                        "--at: 200 s is not within the scenario; expected a time from 0 s to before its end at 90 s");
    }

    static List<FaultChoice> offers() {
        return FaultMenu.all();
    }

    @ParameterizedTest
    @MethodSource("offers")
    void parses_every_palette_fault_with_default_values(FaultChoice choice) {
        String target = choice.keyword().equals("failover") ? "best replica of slot 0" : "7001";
        String text = choice.format(choice.defaultTarget().isEmpty() ? target : "", Map.of(), "5s");

        Scenario scenario =
                new BranchPoint(Duration.ofSeconds(14), List.of(text)).applyTo(KILL_MASTER);

        assertThat(scenario.faults()).hasSize(KILL_MASTER.faults().size() + 1);
        assertThat(scenario.faults().getLast().duration().isPresent())
                .isEqualTo(choice.hasDuration());
    }
}
