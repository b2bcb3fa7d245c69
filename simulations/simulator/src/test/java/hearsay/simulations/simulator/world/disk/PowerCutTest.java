package hearsay.simulations.simulator.world.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.BackgroundIo.Step;
import hearsay.node.disk.Disk;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Replacing a file while the power may fail")
class PowerCutTest {

    private static final int SEED_COUNT = 1_000;
    private static final String OLD_CONTENT = "vars currentEpoch 1 lastVoteEpoch 0\n";
    private static final String NEW_CONTENT = "vars currentEpoch 2 lastVoteEpoch 2\n";

    /// A strategy for replacing a file.
    private interface ReplaceStrategy {
        List<Step> steps(ProcessDisk disk);
    }

    @Test
    void replacement_is_atomic_and_durable_once_acknowledged() {
        for (var fileSystem : new FileSystemModel[] {FileSystemModel.EXT4, FileSystemModel.WORST}) {
            var outcomes = collectOutcomes(PowerCutTest::atomicReplace, fileSystem);
            assertThat(outcomes.keySet())
                    .containsExactlyInAnyOrder(
                            "new, acknowledged", "new, unacknowledged", "old, unacknowledged");
            assertThat(outcomes.values()).allMatch(count -> count > SEED_COUNT / 10);
        }
    }

    /// The test is meaningful only if it catches strategies that omit a step.
    @Test
    void detects_missing_fsync() {
        assertThat(collectOutcomes(disk -> withoutSync(0, disk), FileSystemModel.WORST))
                .containsKey("torn, acknowledged");
        assertThat(collectOutcomes(disk -> withoutSync(2, disk), FileSystemModel.EXT4))
                .containsKey("old, acknowledged");
        assertThat(collectOutcomes(PowerCutTest::replaceInPlace, FileSystemModel.EXT4))
                .containsKey("torn, unacknowledged");
    }

    /// Cuts the power at every step of a replacement, for many seeds.
    ///
    /// @return the number of occurrences of each outcome
    private static Map<String, Integer> collectOutcomes(
            ReplaceStrategy strategy, FileSystemModel fileSystem) {
        var outcomes = new TreeMap<String, Integer>();
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            for (int step = 0; ; step++) {
                boolean isComplete = cutPowerAt(strategy, fileSystem, seed, step, outcomes);
                if (isComplete) break;
            }
        }
        return outcomes;
    }

    /// @return whether the replacement had completed before the power cut
    private static boolean cutPowerAt(
            ReplaceStrategy strategy,
            FileSystemModel fileSystem,
            int seed,
            int step,
            Map<String, Integer> outcomes) {
        try {
            var eventQueue = new EventQueue();
            var disk =
                    new SimulatedDisk(eventQueue, new SplittableRandom(seed))
                            .withFileSystem(fileSystem);
            new AtomicFile(disk, "nodes.conf").replace(OLD_CONTENT.getBytes(UTF_8));
            var process = disk.newProcess();
            var done = process.submit(strategy.steps(process)).toCompletableFuture();
            boolean isComplete = false;
            for (int i = 0; i < step && !isComplete; i++) isComplete = !eventQueue.runNext();
            boolean acknowledged = done.isDone();
            disk.powerCut();
            while (eventQueue.runNext()) assertThat(done.isDone()).isEqualTo(acknowledged);
            outcomes.merge(
                    classifyContent(disk) + (acknowledged ? ", acknowledged" : ", unacknowledged"),
                    1,
                    Integer::sum);
            return isComplete;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static String classifyContent(Disk disk) throws IOException {
        if (!disk.exists("nodes.conf")) return "nothing";
        return switch (new String(disk.read("nodes.conf"), UTF_8)) {
            case OLD_CONTENT -> "old";
            case NEW_CONTENT -> "new";
            default -> "torn";
        };
    }

    private static List<Step> atomicReplace(ProcessDisk disk) {
        return new AtomicFile(disk, "nodes.conf").replaceSteps(NEW_CONTENT.getBytes(UTF_8));
    }

    private static List<Step> withoutSync(int skippedSync, ProcessDisk disk) {
        var file = new Step[4];
        var steps = new ArrayList<Step>();
        steps.add(() -> {
            var handle = disk.create("nodes.conf.tmp");
            handle.append(NEW_CONTENT.getBytes(UTF_8));
            file[1] = handle::sync;
        });
        if (skippedSync != 0) steps.add(() -> file[1].run());
        steps.add(() -> disk.rename("nodes.conf.tmp", "nodes.conf"));
        if (skippedSync != 2) steps.add(() -> disk.syncDirectory("."));
        return steps;
    }

    private static List<Step> replaceInPlace(ProcessDisk disk) {
        return List.of(() -> {
            var handle = disk.create("nodes.conf");
            handle.append(NEW_CONTENT.getBytes(UTF_8));
            handle.sync();
        });
    }
}
