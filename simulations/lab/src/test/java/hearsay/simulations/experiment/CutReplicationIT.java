package hearsay.simulations.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.check.MetricId;
import hearsay.simulations.eventlog.WorldEvent;
import hearsay.simulations.launch.CommandLines;
import hearsay.simulations.scenario.RunResult;
import hearsay.simulations.scenario.ScenarioRun;
import hearsay.tiers.ComputeOnly;
import org.junit.jupiter.api.Test;

/// Checks the durations of `kill-master --cut-replication` in virtual time. `KillMasterIT` checks
/// the order of its events on real processes.
@ComputeOnly
class CutReplicationIT {

    @Test
    void cut_of_one_second_loses_the_writes_of_one_second() {
        var command = new KillMasterCommand();
        CommandLines.of(command).parseArgs("--cut-replication=1000", "--rate=100");

        RunResult run = ScenarioRun.of(command.scenario(0), 1);

        long cutNanos = nanosOf(WorldEvent.FAULT, run);
        // Less than the time between two writes.
        assertThat(cutNanos - nanosOf(WorldEvent.PAUSE, run)).isBetween(0L, 10_000_000L);
        assertThat(nanosOf(WorldEvent.CRASH, run) - cutNanos).isEqualTo(1_000_000_000L);
        assertThat(MetricId.LOST_WRITES.require(run.metrics())).isBetween(90.0, 110.0);
    }

    private static long nanosOf(String event, RunResult run) {
        return run.eventLog().entries().stream()
                .filter(entry -> entry.is(event))
                .findFirst()
                .orElseThrow()
                .nanos();
    }
}
