package hearsay.simulations.simulator.world.disk;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A replica without persistence does not fsync the snapshot that it receives from its master.
class UnsyncedReplicaSnapshotTest {

    private static final Scenario SCENARIO =
            QuickScenario.read(
                    """
                    about = "All replicas lose power soon after their first copy."
                    world { node-timeout = 2s }
                    workloads = [{ kind = counters, rate = 50 }]
                    faults = [{ at = 5s, power-cut = all replicas, for = 3s }]
                    lasts = 12s
                    """,
                    "copy.conf",
                    new TreeMap<>());

    @ParameterizedTest
    @ValueSource(longs = {1, 3, 4})
    void power_cut_leaves_no_partial_snapshot_to_load(long seed) {
        assertThat(SeedRuns.of(SCENARIO, seed).verdicts())
                .noneMatch(verdict -> verdict instanceof InvariantResult.Violated);
    }
}
