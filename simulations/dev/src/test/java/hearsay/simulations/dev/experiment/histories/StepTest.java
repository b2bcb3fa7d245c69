package hearsay.simulations.dev.experiment.histories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.dev.experiment.histories.runner.HistoryKind;
import hearsay.simulations.dev.experiment.histories.runner.Step;
import hearsay.simulations.dev.experiment.histories.runner.TargetProcess;
import hearsay.simulations.faults.fault.Fault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class StepTest {

    @ParameterizedTest
    @EnumSource
    void printed_steps_round_trip(HistoryKind kind) {
        for (int seed = 0; seed < 200; seed++) {
            List<Step> steps = RandomSteps.of(kind, seed, 20);
            assertThat(kind.parse(Step.format(steps))).hasSize(20).isEqualTo(steps);
        }
    }

    @Test
    void membership_histories_round_trip_and_use_every_kind_of_step() {
        var text = new StringBuilder();
        for (int seed = 0; seed < 200; seed++) {
            List<Step> steps = RandomSteps.withMembershipChanges(seed, 12);
            assertThat(HistoryKind.CLUSTER.parse(Step.format(steps))).hasSize(12).isEqualTo(steps);
            text.append(Step.format(steps));
        }
        assertThat(text)
                .contains("meet", "forget", "reset", "hard", "wipe", "drain", "times", "kill");
    }

    @Test
    void case_and_spacing_do_not_matter() {
        assertThat(HistoryKind.CLUSTER.parse("Kill 0,  failover 4   FORCE"))
                .containsExactly(
                        new Step.Inject(new Fault.Crash(), TargetProcess.node(0)),
                        Step.failover(TargetProcess.node(4), Fault.ManualFailover.Kind.FORCE));
        assertThat(
                        HistoryKind.SENTINELS.parse(
                                "failover by  Sentinel 2, set QUORUM 3 at sentinel 0"))
                .containsExactly(
                        Step.failover(TargetProcess.sentinel(2), Fault.ManualFailover.Kind.NORMAL),
                        new Step.Set("quorum", "3", Optional.of(TargetProcess.sentinel(0))));
    }

    /// The hashes are of the schedules that the release prints for seeds 0 to 199.
    @ParameterizedTest
    @CsvSource({"CLUSTER, 2103544610", "SENTINELS, -93975878"})
    void seeds_generate_same_histories_as_release(HistoryKind kind, int hash) {
        var text = new StringBuilder();
        for (int seed = 0; seed < 200; seed++)
            text.append(Step.format(RandomSteps.of(kind, seed, 20)));
        assertThat(text.toString().hashCode()).isEqualTo(hash);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kill",
                "kill 6",
                "kill -1",
                "kill master",
                "",
                "move 3 from 1",
                "failover 3 1 times",
                "meet 1",
                "promote 1",
                "kill sentinel 0"
            })
    void invalid_cluster_steps_are_rejected(String text) {
        assertRejected(HistoryKind.CLUSTER, text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "kill",
                "kill 3",
                "kill -1",
                "kill sentinel 3",
                "kill sentinel -1",
                "kill 0 1",
                "failover 1",
                "failover by 1",
                "reset sentinel 1",
                "crash sentinel 1",
                "crash sentinel 1 after lunch",
                "set quorum at sentinel 1",
                "set quorum 3",
                "replicate 1 2",
                "replicate 1 of sentinel 2",
                "promote sentinel 1"
            })
    void invalid_sentinel_steps_are_rejected(String text) {
        assertRejected(HistoryKind.SENTINELS, text);
    }

    private static void assertRejected(HistoryKind kind, String text) {
        assertThatThrownBy(() -> kind.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("'" + text + "' is not a valid step. Examples: kill 0");
    }

    @ParameterizedTest
    @EnumSource
    void at_most_two_processes_are_down_at_a_time(HistoryKind kind) {
        List<Fault> faults =
                kind == HistoryKind.CLUSTER
                        ? List.of(Step.CRASH, Step.PAUSE)
                        : List.of(Step.CRASH, Step.PAUSE, Step.CUT);
        for (int seed = 0; seed < 200; seed++) {
            int down = 0;
            for (Step step : RandomSteps.of(kind, seed, 20)) {
                if (step instanceof Step.Inject inject && faults.contains(inject.fault())) down++;
                if (step instanceof Step.CrashInFailover) down++;
                if (step instanceof Step.Revert revert && faults.contains(revert.fault())) down--;
                assertThat(down).isBetween(0, 2);
            }
        }
    }

    @Test
    void nodes_never_share_a_nonzero_priority() {
        Map<String, Optional<TargetProcess>> priorities = new HashMap<>();
        for (int seed = 0; seed < 200; seed++)
            for (Step step : RandomSteps.of(HistoryKind.SENTINELS, seed, 20))
                if (step instanceof Step.Set(String name, String value, var node)
                        && name.equals("replica-priority")
                        && !value.equals("0"))
                    assertThat(priorities.merge(value, node, (first, _) -> first)).isEqualTo(node);
        assertThat(priorities).hasSize(2 * TargetProcess.MONITORED_NODES.size());
    }
}
