package hearsay.simulations.simulator.world.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.disk.AtomicFile;
import hearsay.node.disk.Disk;
import hearsay.node.disk.OpenFile;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Data loss on a simulated disk")
class SimulatedDiskTest {

    private static final int SEED_COUNT = 300;

    private final EventQueue eventQueue = new EventQueue();

    @Test
    void killed_process_keeps_written_data_and_cannot_write() throws IOException {
        var disk = newDisk(1);
        var process = disk.newProcess();
        var aof = process.openForAppend("a.aof");
        aof.append(bytes("written"));
        process.kill();
        assertThat(readText(disk, "a.aof")).isEqualTo("written");
        assertThatThrownBy(() -> aof.append(bytes("more"))).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> process.create("b")).isInstanceOf(IOException.class);
        assertThat(readText(disk, "a.aof")).isEqualTo("written");
        assertThat(readText(disk.newProcess(), "a.aof")).isEqualTo("written");
    }

    @Test
    void power_cut_keeps_synced_data_and_prefix_of_unsynced_data() throws IOException {
        var lengths = new TreeSet<Integer>();
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed);
            var aof = createSynced(disk, "a.aof", "synced|");
            aof.append(bytes("not synced"));
            disk.powerCut();
            var content = readText(disk, "a.aof");
            assertThat("synced|not synced").startsWith(content);
            assertThat(content).startsWith("synced|");
            lengths.add(content.length());
        }
        assertThat(lengths).as("torn at any byte").hasSize("not synced".length() + 1);
    }

    @Test
    void synced_file_may_vanish_without_directory_sync() throws IOException {
        int missingCount = 0;
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed);
            var file = disk.create("dump.rdb");
            file.append(bytes("all"));
            file.sync();
            disk.powerCut();
            if (!disk.exists("dump.rdb")) missingCount++;
            else assertThat(readText(disk, "dump.rdb")).isEqualTo("all");
        }
        assertThat(missingCount).isBetween(SEED_COUNT / 5, SEED_COUNT * 4 / 5);
    }

    @Test
    void power_cut_may_undo_unsynced_rename() throws IOException {
        var outcomes = new TreeSet<String>();
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed);
            createSynced(disk, "nodes.conf", "old");
            createSynced(disk, "temp", "new");
            disk.rename("temp", "nodes.conf");
            disk.powerCut();
            outcomes.add(disk.list(".") + readText(disk, "nodes.conf"));
        }
        assertThat(outcomes).containsExactly("[nodes.conf, temp]old", "[nodes.conf]new");
    }

    @Test
    void power_cut_may_restore_deleted_file() throws IOException {
        int restoredCount = 0;
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed);
            createSynced(disk, "temp", "text");
            disk.delete("temp");
            disk.powerCut();
            if (disk.exists("temp")) {
                restoredCount++;
                assertThat(readText(disk, "temp")).isEqualTo("text");
            }
        }
        assertThat(restoredCount).isBetween(SEED_COUNT / 5, SEED_COUNT * 4 / 5);
    }

    @Test
    void data_flushed_by_writeback_survives_power_cut() throws IOException {
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed).withFlushDelay(Duration.ofSeconds(5));
            var aof = disk.create("a.aof");
            aof.append(bytes("old|"));
            advance(4_000_000_000L);
            aof.append(bytes("new"));
            advance(1_500_000_000L);
            disk.powerCut();
            assertThat(readText(disk, "a.aof")).startsWith("old|");
        }
    }

    private void advance(long nanos) {
        eventQueue.after(nanos, () -> {});
        assertThat(eventQueue.runNext()).isTrue();
    }

    @Test
    void file_renamed_before_sync_may_be_partial() throws IOException {
        int partialCount = 0;
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed);
            disk.create("temp").append(bytes("new"));
            disk.rename("temp", "dump.rdb");
            disk.syncDirectory(".");
            disk.powerCut();
            boolean isComplete = readText(disk, "dump.rdb").equals("new");
            assertThat(disk.partiallyReplacedFiles())
                    .isEqualTo(isComplete ? List.of() : List.of("dump.rdb"));
            if (!isComplete) partialCount++;
        }
        assertThat(partialCount).isBetween(SEED_COUNT / 5, SEED_COUNT * 4 / 5);
    }

    @Test
    void file_renamed_before_sync_may_be_empty_on_xfs() throws IOException {
        assertThat(replacementOutcomes(FileSystemModel.EXT4)).containsExactly("new", "old");
        assertThat(replacementOutcomes(FileSystemModel.XFS)).contains("", "new", "old");
    }

    private Set<String> replacementOutcomes(FileSystemModel fileSystem) throws IOException {
        var outcomes = new TreeSet<String>();
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed).withFileSystem(fileSystem);
            new AtomicFile(disk, "nodes.conf").replace(bytes("old"));
            new AtomicFile(disk, "nodes.conf").replaceUnsynced(bytes("new"));
            disk.powerCut();
            outcomes.add(readText(disk, "nodes.conf"));
        }
        return outcomes;
    }

    @Test
    void failed_fsync_loses_data_despite_later_successful_fsync() throws IOException {
        var disk = newDisk(1);
        var aof = createSynced(disk, "a.aof", "one|");
        aof.append(bytes("two|"));
        disk.failNextSync();
        assertThatThrownBy(aof::sync).hasMessage("Input/output error");
        aof.append(bytes("three|"));
        aof.sync();
        assertThat(readText(disk, "a.aof")).isEqualTo("one|two|three|");
        disk.powerCut();
        assertThat(readText(disk, "a.aof")).isEqualTo("one|\0\0\0\0three|");
    }

    @Test
    void directory_changes_survive_in_order_except_on_worst_file_system() throws IOException {
        assertThat(survivingNames(FileSystemModel.EXT4)).containsExactly("[]", "[a, b]", "[a]");
        assertThat(survivingNames(FileSystemModel.WORST))
                .containsExactly("[]", "[a, b]", "[a]", "[b]");
    }

    private Set<String> survivingNames(FileSystemModel fileSystem) throws IOException {
        var outcomes = new TreeSet<String>();
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed).withFileSystem(fileSystem);
            disk.create("a");
            disk.create("b");
            disk.powerCut();
            outcomes.add(disk.list(".").toString());
        }
        return outcomes;
    }

    @Test
    void only_worst_file_system_zeroes_unsynced_blocks() throws IOException {
        assertThat(countFilesWithZeros(FileSystemModel.EXT4)).isZero();
        assertThat(countFilesWithZeros(FileSystemModel.WORST)).isGreaterThan(SEED_COUNT / 10);
    }

    private int countFilesWithZeros(FileSystemModel fileSystem) throws IOException {
        int count = 0;
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed).withFileSystem(fileSystem);
            var aof = createSynced(disk, "a.aof", "x".repeat(5000));
            aof.append(bytes("y".repeat(20_000)));
            disk.powerCut();
            var content = readText(disk, "a.aof");
            assertThat(content).startsWith("x".repeat(5000));
            if (content.indexOf('\0') >= 0) count++;
        }
        return count;
    }

    @Test
    void power_cut_may_undo_unsynced_truncation() throws IOException {
        var outcomes = new TreeSet<String>();
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed);
            var aof = createSynced(disk, "a.aof", "12345");
            aof.truncate(2);
            aof.append(bytes("67"));
            if (seed % 2 == 0) aof.sync();
            disk.powerCut();
            var content = readText(disk, "a.aof");
            if (seed % 2 == 0) assertThat(content).isEqualTo("1267");
            outcomes.add(content);
        }
        assertThat(outcomes).contains("12345", "1267").hasSizeLessThanOrEqualTo(6);
    }

    @Test
    void unsynced_truncation_does_not_endanger_the_synced_bytes_before_it() throws IOException {
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed);
            createSynced(disk, "a.aof", "12345").truncate(4);

            disk.powerCut();

            assertThat(readText(disk, "a.aof")).isIn("1234", "12345");
        }
    }

    @Test
    void data_is_durable_only_after_fsync_completes() throws IOException {
        int lostCount = 0;
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed).withSpeed(DiskSpeed.withExponentialTail(1_000, 0, 0));
            var aof = createSynced(disk, "a.aof", "");
            aof.append(bytes("first"));
            var process = disk.newProcess();
            var done = process.submit(List.of(aof::sync)).toCompletableFuture();
            aof.append(bytes("second"));
            assertThat(done).isNotDone();
            if (seed % 2 == 0) {
                disk.powerCut();
                if (!readText(disk, "a.aof").startsWith("first")) lostCount++;
            }
            while (eventQueue.runNext()) assertThat(eventQueue.nanos()).isPositive();
            assertThat(done.isDone()).isEqualTo(seed % 2 == 1);
            disk.powerCut();
            if (seed % 2 == 1) assertThat(readText(disk, "a.aof")).startsWith("first");
        }
        assertThat(lostCount).isPositive();
    }

    @Test
    void kill_does_not_cancel_fsync_in_progress() throws IOException {
        var disk = newDisk(1);
        var process = disk.newProcess();
        var aof = createSynced(disk, "a.aof", "");
        aof.append(bytes("text"));
        var done = process.submit(List.of(aof::sync, () -> disk.delete("a.aof")));
        process.kill();
        while (eventQueue.runNext()) assertThat(done.toCompletableFuture()).isNotDone();
        disk.powerCut();
        assertThat(readText(disk, "a.aof")).isEqualTo("text");
    }

    @Test
    void paused_process_runs_no_steps_until_resumed() throws IOException {
        var disk = newDisk(1);
        var process = disk.newProcess();
        var conf = new AtomicFile(process, "nodes.conf");
        var done = process.submit(conf.replaceSteps(bytes("new"))).toCompletableFuture();
        process.pause();
        while (eventQueue.runNext()) assertThat(done).isNotDone();
        assertThat(disk.exists("nodes.conf")).isFalse();
        process.resume();
        while (eventQueue.runNext()) assertThat(disk.exists("nodes.conf.tmp")).isFalse();
        assertThat(done).isCompleted();
        assertThat(readText(disk, "nodes.conf")).isEqualTo("new");
    }

    @Test
    void full_disk_writes_partially_and_throws() throws IOException {
        var disk = newDisk(1);
        var aof = disk.openForAppend("a.aof");
        disk.setCapacity(10);
        aof.append(bytes("12345678"));
        assertThatThrownBy(() -> aof.append(bytes("abcdef"))).hasMessage("No space left on device");
        assertThat(readText(disk, "a.aof")).isEqualTo("12345678ab");
        aof.truncate(8);
        disk.heal();
        aof.append(bytes("abcdef"));
        assertThat(readText(disk, "a.aof")).isEqualTo("12345678abcdef");
    }

    @Test
    void failed_replace_on_full_disk_keeps_old_file() throws IOException {
        var disk = newDisk(1);
        var conf = new AtomicFile(disk.newProcess(), "nodes.conf");
        conf.replace(bytes("old"));
        disk.setCapacity(5);
        assertThatThrownBy(() -> conf.replace(bytes("new"))).hasMessage("No space left on device");
        assertThat(readText(disk, "nodes.conf")).isEqualTo("old");
        assertThat(disk.list(".")).containsExactly("nodes.conf");
    }

    @Test
    void failed_fsync_keeps_old_file() throws IOException {
        var disk = newDisk(1);
        var process = disk.newProcess();
        var conf = new AtomicFile(process, "nodes.conf");
        conf.replace(bytes("old"));
        disk.failNextSync();
        var done = process.submit(conf.replaceSteps(bytes("new"))).toCompletableFuture();
        assertThat(eventQueue.runNext()).isTrue();
        assertThat(done).isCompletedExceptionally();
        assertThat(disk.list(".")).containsExactly("nodes.conf");
        assertThat(readText(disk, "nodes.conf")).isEqualTo("old");
    }

    @Test
    void slow_disk_delays_background_io() throws IOException {
        var disk = newDisk(1).withSpeed(DiskSpeed.withExponentialTail(1_000_000, 0, 10));
        disk.slowDown(DiskSpeed.withExponentialTail(100_000_000, 0, 1000));
        var process = disk.newProcess();
        var steps = new AtomicFile(process, "nodes.conf").replaceSteps(new byte[1000]);
        var done = process.submit(steps).toCompletableFuture();
        while (eventQueue.runNext())
            assertThat(eventQueue.nanos()).isLessThanOrEqualTo(201_000_000);
        assertThat(done).isCompleted();
        assertThat(eventQueue.nanos())
                .as("two syncs of 100 ms, plus 1 µs per byte")
                .isEqualTo(201_000_000);
    }

    @Test
    void durably_deleted_file_stays_deleted_after_power_cut() throws IOException {
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            var disk = newDisk(seed);
            new AtomicFile(disk, "nodes.conf").replace(bytes("old"));
            createSynced(disk, "temp", "new");
            disk.rename("temp", "nodes.conf");
            disk.deleteDurably("nodes.conf");
            assertThat(disk.exists("nodes.conf")).isFalse();
            disk.powerCut();
            assertThat(disk.exists("nodes.conf")).isFalse();
        }
    }

    @Test
    void replaced_disk_stays_empty_after_power_cut() throws IOException {
        var disk = newDisk(1).withDirectory("/data");
        disk.create("/data/nodes.conf");
        disk.replace();
        assertThat(disk.list("/data")).isEmpty();
        disk.powerCut();
        assertThat(disk.list("/data")).isEmpty();
    }

    @Test
    void unreadable_file_is_readable_after_heal() throws IOException {
        var disk = newDisk(1);
        createSynced(disk, "nodes.conf", "text");
        disk.makeUnreadable("nodes.conf");
        assertThatThrownBy(() -> disk.read("nodes.conf")).hasMessage("Input/output error");
        disk.heal();
        assertThat(readText(disk, "nodes.conf")).isEqualTo("text");
    }

    @Test
    void power_cut_is_deterministic_per_seed() throws IOException {
        for (int seed = 0; seed < SEED_COUNT; seed++) {
            assertThat(filesAfterPowerCut(seed)).isEqualTo(filesAfterPowerCut(seed));
        }
    }

    private List<String> filesAfterPowerCut(int seed) throws IOException {
        var disk = newDisk(seed).withFileSystem(FileSystemModel.WORST);
        var random = new SplittableRandom(seed);
        for (int i = 0; i < 30; i++) {
            try (var file = disk.openForAppend("file" + random.nextInt(5))) {
                file.append(bytes("entry " + i + "|"));
                if (random.nextInt(3) == 0) file.sync();
                if (random.nextInt(5) == 0) disk.syncDirectory(".");
            }
        }
        disk.powerCut();
        var survivors = new ArrayList<String>();
        for (var name : disk.list(".")) survivors.add(name + ": " + readText(disk, name));
        return survivors;
    }

    private SimulatedDisk newDisk(int seed) {
        return new SimulatedDisk(eventQueue, new SplittableRandom(seed));
    }

    /// Creates a fully synced file that survives any power cut, and leaves it open for appending.
    private static OpenFile createSynced(Disk disk, String path, String text) throws IOException {
        var file = disk.create(path);
        file.append(bytes(text));
        file.sync();
        disk.syncDirectory(".");
        return file;
    }

    private static String readText(Disk disk, String path) throws IOException {
        return new String(disk.read(path), UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
