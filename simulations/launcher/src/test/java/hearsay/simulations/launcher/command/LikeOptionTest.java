package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.topology.ClusterPlan;
import hearsay.gossip.topology.ClusterPlan.PlannedNode;
import hearsay.simulations.console.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

class LikeOptionTest {

    @Command
    private static final class StubUpCommand {
        @Mixin private LikeOption like = new LikeOption();
    }

    @TempDir private Path directory = Path.of("");

    @Test
    void plans_masters_first_and_lists_kill_command_per_machine() throws IOException {
        LikeOption like =
                parseLikeOption(
                        """
                        bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb 10.0.0.2:7000@17000 slave aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa 0 0 1 connected
                        aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa 10.0.0.1:7000@17000 master - 0 0 1 connected 0-99 200-16383
                        cccccccccccccccccccccccccccccccccccccccc 10.0.0.1:7001@17001 master - 0 0 2 connected 100-199
                        """);

        ClusterPlan plan = like.readPlan(7000);

        assertThat(plan.nodes()).extracting(PlannedNode::port).containsExactly(7000, 7001, 7002);
        assertThat(plan.nodes())
                .extracting(node -> node.slots().size())
                .containsExactly(16284, 100, 0);
        assertThat(plan.nodes().getLast().masterPort()).isEqualTo(Optional.of(7000));
        assertThat(like.describeKillCommands(" --dir x"))
                .contains("machine 10.0.0.2", "kill --dir x 7002")
                .contains("machine 10.0.0.1", "kill --dir x 7000 7001");
    }

    @Test
    void reads_version_from_info_in_file() throws IOException {
        String master = "a".repeat(40) + " 10.0.0.1:7000@17000 master - 0 0 1 connected 0-16383\n";
        LikeOption withoutInfo = parseLikeOption(master);
        withoutInfo.readPlan(7000);
        LikeOption withInfo =
                parseLikeOption(master + "# Server\nredis_version:7.2.4\nvalkey_version:9.0.3\n");
        withInfo.readPlan(7000);

        assertThat(withoutInfo.version()).isEmpty();
        assertThat(withInfo.version())
                .hasValueSatisfying(
                        version -> assertThat(version.describe()).isEqualTo("valkey-9.0.3"));
    }

    @Test
    void rejects_replica_of_replica() throws IOException {
        LikeOption like =
                parseLikeOption(
                        """
                        aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa 10.0.0.1:7000@17000 master - 0 0 1 connected 0-16383
                        bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb 10.0.0.2:7000@17000 slave aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa 0 0 1 connected
                        cccccccccccccccccccccccccccccccccccccccc 10.0.0.3:7000@17000 slave bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb 0 0 1 connected
                        """);

        assertThatThrownBy(() -> like.readPlan(7000))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageStartingWith(
                        "10.0.0.3:7000 replicates 10.0.0.2:7000, which is a replica");
    }

    private LikeOption parseLikeOption(String nodes) throws IOException {
        Path file = Files.writeString(directory.resolve("nodes.txt"), nodes);
        var up = new StubUpCommand();
        new CommandLine(up).parseArgs("--like", file.toString());
        return up.like;
    }
}
