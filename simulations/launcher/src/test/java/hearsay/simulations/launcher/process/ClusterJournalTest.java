package hearsay.simulations.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.model.SlotSet;
import hearsay.simulations.simulator.judge.belief.ProcessCondition;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterJournalTest {
    @Test
    void damaged_lines_are_skipped(@TempDir Path directory) throws Exception {
        Files.writeString(
                directory.resolve("hearsay.journal"),
                "1 role 7000 master 0 1 0-5 9\r\n\n2 role 7001\n2 role 7001 master 0 1 99999\n3 cuts 7000>\nx process 7000 DOWN\n4 process 7000 DOWN\n5 process 7000 PAU");
        assertThat(new ClusterJournal(directory).read())
                .containsExactly(
                        new ClusterJournal.Role(
                                1, 7000, true, 0, 1, SlotSet.of(0, 1, 2, 3, 4, 5, 9)),
                        new ClusterJournal.ProcessChange(4, 7000, ProcessCondition.DOWN));
    }
}
