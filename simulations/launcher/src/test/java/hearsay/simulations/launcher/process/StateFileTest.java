package hearsay.simulations.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.NodeKind;
import hearsay.simulations.launcher.program.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class StateFileTest {

    private static final StateFile CLUSTER =
            new StateFile(
                    true,
                    List.of("-Xmx256m"),
                    List.of(
                            new LaunchedMember(
                                    "127.0.0.1", 7000, NodeKind.HEARSAY, 4711, 1732096000123L),
                            new LaunchedMember("127.0.0.1", 7001, NodeKind.REDIS_SERVER, 4712, 5)));

    @TempDir private Path directory = Path.of("");

    @Test
    void round_trips_through_file() {
        assertThat(StateFile.read(directory)).isEmpty();
        CLUSTER.write(directory);
        assertThat(StateFile.read(directory)).contains(CLUSTER);
        assertThat(CLUSTER.lines())
                .containsExactly(
                        "hearsay 1",
                        "cluster yes",
                        "option -Xmx256m",
                        "node 127.0.0.1 7000 hearsay 4711 1732096000123",
                        "node 127.0.0.1 7001 redis-server 4712 5");
    }

    @Test
    void restarted_node_replaces_its_entry() {
        var restarted = new LaunchedMember("127.0.0.1", 7001, NodeKind.REDIS_SERVER, 4800, 9);
        assertThat(CLUSTER.withRestarted(restarted).members())
                .containsExactly(CLUSTER.members().getFirst(), restarted);
    }

    @Test
    void rejects_malformed_file() throws IOException {
        for (String text :
                List.of("", "hearsay 2\n", "hearsay 1\nnode 7000\n", "hearsay 1\nnonsense\n")) {
            Files.writeString(directory.resolve("hearsay.state"), text);
            assertThatThrownBy(() -> StateFile.read(directory))
                    .isInstanceOf(CommandFailedException.class)
                    .hasMessageContaining("hearsay.state");
        }
    }

    @Test
    void does_not_match_reused_pid() {
        ProcessHandle self = ProcessHandle.current();
        LaunchedMember member = LaunchedMember.of("127.0.0.1", 7000, NodeKind.HEARSAY, self);
        assertThat(member.process()).contains(self);
        var reusedPid =
                new LaunchedMember(
                        "127.0.0.1",
                        7000,
                        NodeKind.HEARSAY,
                        self.pid(),
                        member.startedMillis() - 60_000);
        assertThat(reusedPid.process()).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void process_is_recognized_after_a_clock_step_but_not_after_a_reboot() {
        var self = ProcessIdentity.of(ProcessHandle.current());
        String start = self.bootAndTicks();

        assertThat(findAfterSaving(self.startedMillis() - 60_000, start))
                .contains(ProcessHandle.current());
        assertThat(findAfterSaving(self.startedMillis(), "other-" + start)).isEmpty();
        assertThat(findAfterSaving(self.startedMillis(), start + "1")).isEmpty();
    }

    @Test
    void process_saved_by_an_earlier_release_is_recognized_by_its_start_time() {
        long startedMillis = ProcessIdentity.of(ProcessHandle.current()).startedMillis();

        assertThat(findAfterSaving(startedMillis, "")).contains(ProcessHandle.current());
    }

    private static Optional<ProcessHandle> findAfterSaving(
            long startedMillis, String bootAndTicks) {
        var identity =
                new ProcessIdentity(ProcessHandle.current().pid(), startedMillis, bootAndTicks);
        var member = new LaunchedMember("", "127.0.0.1", 7000, NodeKind.HEARSAY, identity);
        var saved = new StateFile(true, List.of(), List.of(member));
        return StateFile.parse(saved.lines()).members().getFirst().process();
    }
}
