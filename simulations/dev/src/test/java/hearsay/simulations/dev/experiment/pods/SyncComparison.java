package hearsay.simulations.dev.experiment.pods;

import static hearsay.simulations.dev.experiment.pods.SyncSetting.MB;

import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.syntax.ScenarioFile;
import java.util.Locale;
import java.util.TreeMap;

/// A full sync of plain servers, and the simulator's prediction of it.
///
/// @param predictedPeak the peak without a memory limit, because a kill would make both peaks equal
record SyncComparison(
        SyncSetting setting, PlainSync.Result plain, SyncOutcome predicted, long predictedPeak) {

    static SyncComparison of(SyncSetting setting, PlainSync.Result plain) {
        RunResult limited = simulate(setting, plain.baseline(), setting.memory());
        RunResult unlimited = simulate(setting, plain.baseline(), 100 * setting.memory());
        double peak = MetricId.PEAK_MEMORY.require(unlimited.metrics()) * MB;
        return new SyncComparison(setting, plain, outcomeOf(limited), (long) peak);
    }

    boolean outcomeAgrees() {
        return predicted == plain.outcome();
    }

    boolean peakAgrees() {
        return Math.abs(peakError()) <= 0.1;
    }

    /// Returns whether the simulator misses a kill or a loop that is over 15 % beyond its limit.
    boolean isFalselyFine() {
        double neededBuffer = plain.baseline().writes() * setting.transferSeconds();
        boolean missesKill =
                predicted != SyncOutcome.KILLED && plain.peak() > 1.15 * setting.memory();
        boolean missesLoop =
                predicted == SyncOutcome.SYNCS
                        && !outcomeAgrees()
                        && neededBuffer > 1.15 * setting.buffer();
        return missesKill || missesLoop;
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "plain %-6s at %3d %% of the limit, simulated %-6s with an error of %+5.1f %%: %s",
                plain.outcome(),
                100 * plain.peak() / setting.memory(),
                predicted,
                100 * peakError(),
                setting);
    }

    /// Returns the error of the predicted peak as a share of the data size.
    private double peakError() {
        return (double) (predictedPeak - plain.peak()) / plain.baseline().usedMemory();
    }

    /// Uses only figures that are known before the sync. As in [PlainSync], only the transfer takes
    /// time. The simulator sends a snapshot with the size of `used_memory`, so the bandwidth is
    /// scaled by the ratio of that size to the RDB's.
    private static RunResult simulate(
            SyncSetting setting, PlainSync.Baseline baseline, long memory) {
        String text =
                """
                about = "An empty replica syncs under writes."
                world {
                  version = %s, masters = 1, replicas = 1, node-timeout = 60s
                  nodes.7000.memory = %sb
                  data {
                    size = %sb, fragmentation = %s, keys = %s
                    writes = %sb, write-rate = %s, written-keys = %s
                    transfer = 1000gb, fork = 1000gb, snapshot = 1000gb, load = 1000gb
                  }
                  network.bandwidth = %sb
                  redis-conf {
                    repl-backlog-size = 1mb, repl-diskless-sync-delay = 0, repl-diskless-load = on-empty-db
                    client-output-buffer-limit = replica %s 0 0
                  }
                }
                lasts = %ss, settles = 1s
                faults = [{ at = 1s, crash = 7001, for = 1s }]
                """
                        .formatted(
                                setting.version(),
                                memory,
                                baseline.usedMemory(),
                                Math.max(1, (double) baseline.resident() / baseline.usedMemory()),
                                setting.keys(),
                                baseline.writes(),
                                setting.writeRate(),
                                setting.writtenKeys(),
                                (long) (baseline.usedMemory() / setting.transferSeconds()),
                                setting.buffer(),
                                (long) (PlainSync.ATTEMPTS * (setting.transferSeconds() + 3)));
        return SeedRuns.of(ScenarioFile.read(text, "sync.conf", new TreeMap<>()), 1);
    }

    private static SyncOutcome outcomeOf(RunResult run) {
        if (MetricId.OOM_KILLS.require(run.metrics()) > 0) return SyncOutcome.KILLED;
        long overflows =
                run.eventLog().entries().stream()
                        .filter(entry ->
                                entry.text().contains("overcoming of output buffer limits"))
                        .count();
        if (overflows >= PlainSync.ATTEMPTS) return SyncOutcome.LOOPS;
        if (MetricId.LONGEST_FULL_SYNC.require(run.metrics()) > 0) return SyncOutcome.SYNCS;
        throw new AssertionError(
                "The simulated sync neither finished nor failed: " + run.metrics());
    }
}
