package hearsay.simulations.simulator.world.disk;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import hearsay.node.disk.AtomicFile;
import hearsay.node.durable.ConfigWriter;
import hearsay.node.durable.ConfigWriter.Command;
import hearsay.node.durable.ConfigWriter.Response;
import hearsay.node.durable.ConfigWriter.Save;
import hearsay.node.durable.ConfigWriter.SaveFailed;
import hearsay.node.durable.ConfigWriter.Saved;
import hearsay.simulations.simulator.world.scheduler.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The nodes.conf writer in virtual time")
class SimulatedConfigWriterTest {

    private static final long MILLI = 1_000_000;

    private final List<Response> replies = new ArrayList<>();
    private final List<Long> replyTimes = new ArrayList<>();
    private int writerCount;
    private Simulation simulation;
    private SimulatedDisk disk;
    private ActorRef<Response> node;

    @BeforeEach
    void begin() {
        begin(1);
    }

    @AfterEach
    void tearDown() {
        simulation.close();
    }

    @Test
    void replies_saved_after_fsyncs_complete() throws IOException {
        disk.withSpeed(DiskSpeed.withExponentialTail(4 * MILLI, 0, 0));
        var writer = spawnWriter(disk.newProcess());
        writer.tell(saveCommand(1));
        simulation.runUntil(8 * MILLI - 1);
        assertThat(replies).isEmpty();
        simulation.runUntil(8 * MILLI);
        assertThat(replies).as("two syncs of 4 ms").containsExactly(new Saved());
        assertThat(readConf()).isEqualTo(confText(1));
    }

    @Test
    void unsynced_save_replies_immediately() throws IOException {
        disk.withSpeed(DiskSpeed.withExponentialTail(4 * MILLI, 0, 0));
        var writer = spawnWriter(disk.newProcess());
        writer.tell(new Save(confText(1), false, node));
        simulation.runUntil(1);
        assertThat(replies).containsExactly(new Saved());
        assertThat(readConf()).isEqualTo(confText(1));
    }

    @Test
    void power_cut_after_unsynced_save_leaves_old_or_new_file() throws IOException {
        var survivingEpochs = new TreeSet<Integer>();
        for (int seed = 0; seed < 50; seed++) {
            simulation.close();
            begin(seed);
            var writer = spawnWriter(disk.newProcess());
            writer.tell(saveCommand(1));
            simulation.runUntil(20 * MILLI);
            writer.tell(new Save(confText(2), false, node));
            simulation.runUntil(21 * MILLI);
            disk.powerCut();
            survivingEpochs.add(epochOnDisk());
        }
        assertThat(survivingEpochs).containsExactly(1, 2);
    }

    @Test
    void acknowledged_save_survives_power_cut() throws IOException {
        int interruptedCount = 0;
        var random = new SplittableRandom(7);
        for (int seed = 0; seed < 150; seed++) {
            simulation.close();
            begin(seed);
            if (seed % 2 == 1) disk.withFileSystem(FileSystemModel.WORST);
            int lastEpoch = 0;
            for (int incarnation = 0; incarnation < 4; incarnation++) {
                replies.clear();
                int epochBefore = lastEpoch;
                var writer = spawnWriter(disk.newProcess());
                int saveCount = random.nextInt(1, 10);
                long startNanos = simulation.eventQueue().nanos();
                for (int i = 0; i < saveCount; i++) {
                    int epoch = ++lastEpoch;
                    simulation.eventQueue().after(i * MILLI, () -> writer.tell(saveCommand(epoch)));
                }
                simulation.runUntil(startNanos + random.nextLong(12 * MILLI));
                disk.powerCut();
                if (replies.size() < saveCount) interruptedCount++;
                int acknowledged = replies.size();
                long persistedEpoch = epochOnDisk();
                if (acknowledged > 0)
                    assertThat(persistedEpoch).isGreaterThanOrEqualTo(epochBefore + acknowledged);
                assertThat(persistedEpoch).isLessThanOrEqualTo(lastEpoch);
                simulation.runUntil(startNanos + 40 * MILLI);
                assertThat(replies).as("no reply after the power cut").hasSize(acknowledged);
                assertThat(epochOnDisk())
                        .as("no write after the power cut")
                        .isEqualTo(persistedEpoch);
            }
        }
        assertThat(interruptedCount).isGreaterThan(100);
    }

    @Test
    void killed_process_stops_writing_and_successor_continues() throws IOException {
        var first = disk.newProcess();
        var writer = spawnWriter(first);
        writer.tell(saveCommand(1));
        simulation.runUntil(20 * MILLI);
        writer.tell(saveCommand(2));
        simulation.step();
        first.kill();
        var successor = disk.newProcess();
        assertThat(ConfigWriter.load(conf(successor))).isEqualTo(confText(1));
        spawnWriter(successor).tell(saveCommand(3));
        simulation.runUntil(40 * MILLI);
        writer.tell(saveCommand(4));
        simulation.runUntil(60 * MILLI);
        assertThat(replies).containsExactly(new Saved(), new Saved());
        assertThat(readConf()).isEqualTo(confText(3));
    }

    @Test
    void full_disk_reports_os_error_and_keeps_old_file() throws IOException {
        var writer = spawnWriter(disk.newProcess());
        writer.tell(saveCommand(1));
        simulation.runUntil(20 * MILLI);
        disk.setCapacity(disk.usedBytes() + 5);
        writer.tell(saveCommand(2));
        simulation.runUntil(40 * MILLI);
        assertThat(replies).containsExactly(new Saved(), new SaveFailed("No space left on device"));
        assertThat(readConf()).isEqualTo(confText(1));
    }

    @Test
    void reply_times_are_deterministic_per_seed() {
        var first = collectReplyTimes(5);
        assertThat(collectReplyTimes(5)).isEqualTo(first).hasSize(20);
        assertThat(collectReplyTimes(6)).isNotEqualTo(first);
    }

    private List<Long> collectReplyTimes(int seed) {
        simulation.close();
        begin(seed);
        replyTimes.clear();
        var writer = spawnWriter(disk.newProcess());
        for (int i = 1; i <= 20; i++) {
            writer.tell(saveCommand(i));
            simulation.runUntil(i * MILLI);
        }
        simulation.runUntil(100 * MILLI);
        return List.copyOf(replyTimes);
    }

    private void begin(int seed) {
        simulation = new Simulation(seed);
        disk = new SimulatedDisk(simulation.eventQueue(), simulation.nextRandom());
        node =
                simulation.spawn(
                        Behaviors.receiveMessage(reply -> {
                            replies.add(reply);
                            replyTimes.add(simulation.eventQueue().nanos());
                            return Behaviors.same();
                        }),
                        "node");
    }

    private ActorRef<Command> spawnWriter(ProcessDisk process) {
        return simulation.spawn(ConfigWriter.of(conf(process), process), "keeper-" + ++writerCount);
    }

    private static AtomicFile conf(ProcessDisk process) {
        return new AtomicFile(process, "nodes.conf");
    }

    private Save saveCommand(int epoch) {
        return new Save(confText(epoch), true, node);
    }

    private static String confText(int epoch) {
        return "vars currentEpoch " + epoch + " lastVoteEpoch 0\n";
    }

    private String readConf() throws IOException {
        return ConfigWriter.load(new AtomicFile(disk, "nodes.conf"));
    }

    /// Returns the epoch in nodes.conf, and fails if the file is incomplete.
    private int epochOnDisk() throws IOException {
        var text = readConf();
        if (text.isEmpty()) return 0;
        int epoch = Integer.parseInt(text.split(" ")[2]);
        assertThat(text).isEqualTo(confText(epoch));
        return epoch;
    }
}
