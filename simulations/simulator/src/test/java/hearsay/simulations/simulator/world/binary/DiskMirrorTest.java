package hearsay.simulations.simulator.world.binary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.world.disk.SimulatedDisk;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskMirrorTest {

    private final Simulation simulation = new Simulation(1);
    private final SimulatedDisk disk =
            new SimulatedDisk(simulation.eventQueue(), simulation.nextRandom())
                    .withDirectory("/data");

    @TempDir Path directory;
    private DiskMirror mirror;

    @BeforeEach
    void populate() throws IOException {
        disk.putFile("/data/old", "old".getBytes(UTF_8));
        mirror = new DiskMirror(directory, "/data", disk);
        mirror.populate((_, content) -> content);
    }

    @AfterEach
    void closeSimulation() {
        simulation.close();
    }

    @Test
    void file_that_stdio_wrote_survives_a_power_cut_once_it_is_synced_and_renamed()
            throws IOException {
        Files.writeString(directory.resolve("temp"), "new");

        assertThat(call(MessageKind.SYNC_FILE, 0, "temp\0")).isZero();
        assertThat(call(MessageKind.RENAME_FILE, 0, "temp\0old")).isZero();
        assertThat(call(MessageKind.SYNC_FILE, 0, directory + "\0")).isZero();
        disk.powerCut();

        assertThat(directory.resolve("old")).hasContent("new");
        assertThat(disk.contents()).containsOnlyKeys("/data/old");
        assertThat(disk.read("/data/old")).asString(UTF_8).isEqualTo("new");
    }

    @Test
    void file_that_was_moved_into_a_synced_directory_is_not_moved_back_by_writeback()
            throws IOException {
        Path subdirectory = Files.createDirectory(directory.resolve("aof"));
        Files.writeString(directory.resolve("temp"), "base");

        assertThat(call(MessageKind.SYNC_FILE, 0, "temp\0")).isZero();
        assertThat(call(MessageKind.RENAME_FILE, 0, "temp\0aof/base")).isZero();
        assertThat(call(MessageKind.SYNC_FILE, 0, subdirectory + "\0")).isZero();
        simulation.runUntil(Duration.ofMinutes(1).toNanos());
        disk.powerCut();

        assertThat(disk.contents()).containsOnlyKeys("/data/old", "/data/aof/base");
    }

    @Test
    void full_disk_gives_a_short_write_and_then_enospc() throws IOException {
        disk.setCapacity(5);

        assertThat(call(MessageKind.WRITE_FILE, 3, "old\0abcd")).isEqualTo(2);
        Files.writeString(directory.resolve("old"), "oldab");
        assertThat(call(MessageKind.WRITE_FILE, 5, "old\0cd")).isEqualTo(-Errno.ENOSPC.number());
    }

    @Test
    void truncation_reaches_the_simulated_disk_with_the_next_write() throws IOException {
        Files.writeString(directory.resolve("old"), "o");

        assertThat(call(MessageKind.WRITE_FILE, 1, "old\0k")).isEqualTo(1);

        assertThat(disk.read("/data/old")).asString(UTF_8).isEqualTo("ok");
    }

    @Test
    void unreadable_file_cannot_be_opened() {
        disk.makeUnreadable("/data/old");

        assertThat(call(MessageKind.OPEN_FILE, 0, "old\0")).isEqualTo(-Errno.EIO.number());
    }

    @Test
    void files_outside_the_directory_are_never_deleted(@TempDir Path elsewhere) throws IOException {
        Path file = Files.createFile(elsewhere.resolve("kept"));

        assertThat(call(MessageKind.DELETE_FILE, 0, file + "\0")).isNegative();

        assertThat(file).exists();
    }

    private long call(MessageKind kind, long first, String payload) {
        var results = new ArrayList<Long>();
        mirror.call(new Message(kind, 0, first, 0, payload.getBytes(UTF_8)), results::add);
        simulation.runUntil(simulation.eventQueue().nanos() + Duration.ofSeconds(1).toNanos());
        return results.getFirst();
    }
}
