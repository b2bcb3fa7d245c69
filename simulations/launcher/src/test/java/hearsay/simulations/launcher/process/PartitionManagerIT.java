package hearsay.simulations.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The [PartitionManagerTest] case that modifies a cluster's files.
class PartitionManagerIT {

    @TempDir private Path directory = Path.of("");

    private StateFile createCluster() throws IOException {
        List<LaunchedMember> members =
                List.of(7000, 7001, 7002).stream()
                        .map(port -> new LaunchedMember("127.0.0.1", port, NodeKind.HEARSAY, 0, 0))
                        .toList();
        for (LaunchedMember member : members) {
            Files.createDirectories(member.directory(directory));
            Files.writeString(
                    redisConf(member.port()), "port " + member.port() + "\nmaxmemory 1mb\n");
        }
        return new StateFile(true, List.of(), members);
    }

    private Path redisConf(int port) {
        return directory.resolve(Integer.toString(port)).resolve("redis.conf");
    }

    /// The rule is stored in the file so that it survives a restart.
    @Test
    void writes_cut_off_directive_to_each_redis_conf() throws IOException {
        var partitions = new PartitionManager(directory, createCluster());
        var cuts = DirectedLink.between(List.of(7000), List.of(7001, 7002), false);
        cuts.addAll(DirectedLink.between(List.of(7001), List.of(7002), true));

        assertThat(partitions.set(cuts)).isEmpty();

        assertThat(redisConf(7000))
                .hasContent("port 7000\nmaxmemory 1mb\nhearsay-cut-off 7001 7002");
        assertThat(redisConf(7001))
                .hasContent("port 7001\nmaxmemory 1mb\nhearsay-cut-off 7000 to:7002");
        assertThat(redisConf(7002))
                .hasContent("port 7002\nmaxmemory 1mb\nhearsay-cut-off 7000 from:7001");
        assertThat(partitions.activeCuts()).isEqualTo(cuts);

        partitions.set(new TreeSet<>());

        assertThat(redisConf(7001)).hasContent("port 7001\nmaxmemory 1mb");
        assertThat(partitions.activeCuts()).isEmpty();
    }
}
