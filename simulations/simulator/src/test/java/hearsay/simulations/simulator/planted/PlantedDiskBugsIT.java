package hearsay.simulations.simulator.planted;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.disk.Disk;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.RunPlan;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import hearsay.simulations.simulator.world.ProcessBehavior;
import hearsay.tiers.ComputeOnly;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("A bug planted between a node and its disk")
@ComputeOnly
class PlantedDiskBugsIT {

    /// Number of seeds within which the invariant must be violated.
    private static final int MAX_SEEDS = 50;

    /// @param settings the values of the scenario's parameters
    private record DiskBug(
            String name,
            UnaryOperator<Disk> disk,
            String invariant,
            String scenario,
            Map<String, String> settings) {

        DiskBug(String name, UnaryOperator<Disk> disk, String invariant, String scenario) {
            this(name, disk, invariant, scenario, Map.of());
        }

        @Override
        public String toString() {
            return name + " breaks " + invariant + " in " + scenario;
        }
    }

    static Stream<DiskBug> faults() {
        return Stream.of(
                new DiskBug(
                        "fsync left out",
                        BrokenDisks.NoFsyncDisk::new,
                        "synced-writes",
                        "aof-always-crash"),
                new DiskBug(
                        "fsync left out",
                        BrokenDisks.NoFsyncDisk::new,
                        "synced-writes",
                        "aof-everysec-crash"),
                new DiskBug(
                        "fsync left out", BrokenDisks.NoFsyncDisk::new, "whole-files", "rdb-crash"),
                new DiskBug(
                        "writes kept in the process",
                        BrokenDisks.WriteBufferingDisk::new,
                        "synced-writes",
                        "restart-all",
                        Map.of("sync", "no", "flush", "1s")),
                new DiskBug(
                        "reply before fsync",
                        BrokenDisks.AsyncFsyncDisk::new,
                        "synced-writes",
                        "aof-always-crash"),
                new DiskBug(
                        "manifest written before its file",
                        BrokenDisks.LateFileCreationDisk::new,
                        "whole-files",
                        "aof-rewrite-crash"),
                new DiskBug(
                        "failed fsync ignored",
                        BrokenDisks.FsyncErrorHidingDisk::new,
                        "whole-files",
                        "failed-sync"),
                new DiskBug(
                        "unreadable file taken for missing",
                        BrokenDisks.UnreadableAsMissingDisk::new,
                        "saved-writes",
                        "unreadable-file"),
                new DiskBug(
                        "manifest renamed before it is synced",
                        BrokenDisks.NoManifestFsyncDisk::new,
                        "whole-files",
                        "aof-rewrite-crash",
                        Map.of("files", "xfs")),
                new DiskBug(
                        "rewrite that forgets the last increments",
                        BrokenDisks.IncrFileDroppingDisk::new,
                        "no-gaps",
                        "aof-rewrite-crash",
                        Map.of("sync", "everysec")),
                new DiskBug(
                        "rename without syncing the directory",
                        BrokenDisks.NoDirectorySyncDisk::new,
                        "synced-writes",
                        "aof-rewrite-crash"),
                new DiskBug(
                        "rename without syncing the directory",
                        BrokenDisks.NoDirectorySyncDisk::new,
                        "saved-writes",
                        "rdb-crash"));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void planted_bug_violates_its_invariant_within_a_few_seeds(DiskBug bug) {
        var scenario = ScenarioCatalogue.scenario(bug.scenario(), new TreeMap<>(bug.settings()));
        var behavior = ProcessBehavior.DEFAULT.with(bug.disk());
        for (int seed = 1; seed <= MAX_SEEDS; seed++) {
            for (var verdict : SeedRuns.of(RunPlan.of(scenario, seed).with(behavior)).verdicts()) {
                if (verdict instanceof InvariantResult.Violated violated
                        && violated.invariant().name().equals(bug.invariant())) {
                    System.out.printf("%s: seed %d, %s%n", bug, seed, violated.text());
                    return;
                }
            }
        }
        assertThat(bug).as("detected within %d seeds", MAX_SEEDS).isNull();
    }
}
