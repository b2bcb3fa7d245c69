package hearsay.simulations.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.command.PortInspector;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.run.realtime.PortRangeAllocator;
import hearsay.simulations.run.realtime.RealRunOutcome;
import hearsay.simulations.run.realtime.Recovery;
import hearsay.simulations.run.realtime.ScenarioLauncher;
import hearsay.simulations.run.realtime.WorldKind;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Crashes a master under load, and checks what is measured of its recovery.
class CrashRecoveryIT {

    /// Pausing the replica is not enough to cut it off: the kernel keeps buffering what the master
    /// sends, and the replica would read it on resuming. The master therefore also closes the
    /// connection, which a paused replica cannot reopen. All writes go to the key `set:0`.
    private static final String CUT_THEN_CRASH =
            """
            world { node-timeout = 2s }
            lasts = 60s
            workloads = [{ kind = sets, rate = 100, keys = 1, reads = 0% }]
            faults = [
              { between = [1s, 2s], pause = "replicas of key set:0" }
              { on = pause, send = "master of key set:0", command = "CLIENT KILL TYPE replica" }
              { on = fault, after = 1s, crash = "master of key set:0" }
              { on = crash, heal = "replicas of key set:0", what = processes }
            ]
            """;

    @Test
    @Soak
    void replica_takes_over_and_killed_master_resyncs_over_tls() throws Exception {
        int port = FreePorts.reserveRangeWithBuses(6);
        Scenario scenario =
                scenario(
                        """
                        world { node-timeout = 2s }
                        lasts = 60s
                        workloads = [{ kind = sets, rate = 150, keys = 300, reads = 0% }]
                        faults = [{ between = [1s, 2s], crash = master of slot 0 }]
                        """);
        var launcher = new ScenarioLauncher(WorldKind.JVMS, true, false, 240, Optional.empty());

        RealRunOutcome run = runUntilFailover(scenario, launcher, port);

        Recovery recovery = run.recovery().orElseThrow();
        assertThat(recovery.crashedPort()).isEqualTo(port);
        assertThat(recovery.promotedPort()).hasValue(port + 3);
        assertThat(recovery.crashedShard().errors())
                .anyMatch(error -> error.kind().equals("MOVED"));
        for (MetricId metric : List.of(Recovery.FIRST_WRITE, Recovery.AGREEMENT, Recovery.IN_SYNC))
            assertThat(valueOf(metric, run)).as(metric.name()).isPositive();
        for (int each = port; each < port + 6; each++)
            assertThat(PortInspector.isFree("127.0.0.1", each)).isTrue();
    }

    @Test
    @ComputeOnly
    void cut_of_one_second_loses_the_writes_of_one_second_in_virtual_time() {
        RunResult run = SeedRuns.of(scenario(CUT_THEN_CRASH), 1);

        long cutNanos = nanosOf(WorldEvent.FAULT, run);
        // Less than the time between two writes.
        assertThat(cutNanos - nanosOf(WorldEvent.PAUSE, run)).isBetween(0L, 10_000_000L);
        assertThat(nanosOf(WorldEvent.CRASH, run) - cutNanos).isEqualTo(1_000_000_000L);
        assertThat(MetricId.LOST_WRITES.require(run.metrics())).isBetween(90.0, 110.0);
    }

    /// A busy machine stretches every duration, so this checks only the order of events.
    @Test
    @Soak
    void writes_are_lost_while_replication_is_cut() throws Exception {
        RealRunOutcome run = runOnRedis(CUT_THEN_CRASH);

        Recovery recovery = run.recovery().orElseThrow();
        long pauseNanos = nanosOf(WorldEvent.PAUSE, run.result());
        long cutNanos = nanosOf(WorldEvent.FAULT, run.result());
        long crashNanos = recovery.crashNanos();
        long resumeNanos = nanosOf(WorldEvent.RESUME, run.result());
        assertThat(List.of(pauseNanos, cutNanos, crashNanos, resumeNanos)).isSorted();
        Recovery.Shard shard = recovery.crashedShard();
        List<Operation> lost = shard.lostWrites();
        assertThat(shard.writes())
                .filteredOn(write ->
                        write.isOk()
                                && write.invokedNanos() > cutNanos
                                && write.completedNanos() < crashNanos)
                .as("writes that were acknowledged during the cut")
                .isNotEmpty()
                .isSubsetOf(lost);
        long oldestNanos = lost.stream().mapToLong(Operation::completedNanos).min().orElseThrow();
        assertThat(shard.writes())
                .filteredOn(write ->
                        write.isOk()
                                && write.completedNanos() < crashNanos
                                && !lost.contains(write))
                .as("surviving writes of the old master, which must precede all lost ones")
                .isNotEmpty()
                .allMatch(write -> write.invokedNanos() < oldestNanos);
        assertThat(lost).allMatch(write -> write.invokedNanos() < resumeNanos);
        assertThat(shard.errors()).anyMatch(error -> error.kind().equals("MOVED"));
        assertThat(valueOf(Recovery.LOST_BY_CRASHED, run)).isEqualTo(lost.size());
        assertThat(valueOf(Recovery.LOST_BY_OTHERS, run)).isZero();
        assertThat(valueOf(Recovery.OTHERS_ERRORS, run)).isPositive();
    }

    @Test
    @Soak
    void sentinels_report_the_new_master_after_down_after() throws Exception {
        ExternalTools.require("redis-sentinel");

        RealRunOutcome run =
                runOnRedis(
                        """
                        world {
                          masters = 1, replicas = 2
                          sentinels { count = 3, down-after = 2s, failover-timeout = 60s }
                        }
                        lasts = 60s
                        workloads = [{ kind = sets, rate = 100, reads = 0% }]
                        faults = [{ between = [1s, 2s], crash = master of slot 0 }]
                        """);

        assertThat(valueOf(Recovery.FIRST_WRITE, run)).isGreaterThan(1000);
        assertThat(valueOf(Recovery.FIRST_SENTINEL, run))
                .isBetween(
                        valueOf(Recovery.FIRST_WRITE, run), valueOf(Recovery.LAST_SENTINEL, run));
        assertThat(valueOf(MetricId.ACKNOWLEDGED_WRITES, run)).isGreaterThan(100);
        assertThat(valueOf(Recovery.IN_SYNC, run)).isPositive();
        assertThat(run.recovery().orElseThrow().crashedShard().errors())
                .anyMatch(error -> error.kind().equals("READONLY"));
    }

    @Test
    void process_kill_loses_no_aof_writes() throws Exception {
        RealRunOutcome run =
                runOnRedis(
                        """
                        world { masters = 1, replicas = 0, redis-conf { appendonly = yes, appendfsync = always } }
                        lasts = 3s
                        workloads = [{ kind = counters, clients = 20, keys = 20, rate = 500, reads = 0% }]
                        faults = [{ at = 1s, crash = master of slot 0, for = 500ms }]
                        """);

        assertThat(valueOf(MetricId.ACKNOWLEDGED_WRITES, run)).isPositive();
        assertThat(valueOf(Recovery.LOST_BY_CRASHED, run)).isZero();
        assertThat(valueOf(Recovery.FIRST_REPLY, run)).isPositive();
    }

    private static Scenario scenario(String text) {
        return ScenarioFile.read(
                "about = \"A master crashes.\"\nsettles = 60s\n" + text,
                "crash.conf",
                new TreeMap<>());
    }

    private static RealRunOutcome runOnRedis(String scenario) throws Exception {
        ExternalTools.require("redis-server");
        var launcher =
                new ScenarioLauncher(WorldKind.REDIS_SERVER, false, false, 60, Optional.empty());
        return runUntilFailover(scenario(scenario), launcher, FreePorts.reserveRangeWithBuses(6));
    }

    private static RealRunOutcome runUntilFailover(
            Scenario scenario, ScenarioLauncher launcher, int port) throws Exception {
        var out = new PrintWriter(Writer.nullWriter());
        return new ScenarioExperiment(scenario, launcher, new PortRangeAllocator(port), out)
                .untilFailover()
                .runQuietly(1, 1, 1, (_, _) -> {})
                .getFirst();
    }

    private static double valueOf(MetricId metric, RealRunOutcome run) {
        return metric.require(run.result().metrics());
    }

    private static long nanosOf(String event, RunResult run) {
        return run.eventLog().entries().stream()
                .filter(entry -> entry.is(event))
                .findFirst()
                .orElseThrow()
                .nanos();
    }
}
