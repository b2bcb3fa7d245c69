package hearsay.node.slotmigration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.InProcessNode;
import hearsay.node.RealRedis;
import hearsay.tiers.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The real `--cluster` tools of the versions that have atomic migration, against our nodes.
@DisplayName("redis-cli 8.8 and valkey-cli 9.1 manage our clusters")
@Timeout(300)
class ClusterToolsIT {

    private static final int KEYS = 300;

    @TempDir Path directory;

    @ParameterizedTest
    @CsvSource({"redis-8.4, redis-8.8", "valkey-9.1, valkey-9.1"})
    void create_reshard_rebalance_and_check(String version, String toolVersion) throws Exception {
        var cli = RealRedis.programFor(toolVersion).resolveSibling("redis-cli");
        try (var first = startNode("first", version);
                var second = startNode("second", version);
                var third = startNode("third", version)) {
            var nodes = List.of(first, second, third);
            run(cli, "create", address(first), address(second), address(third), "--cluster-yes");
            Eventually.holds(() ->
                    nodes.forEach(node ->
                            assertThat(node.call("CLUSTER", "INFO")).contains("cluster_state:ok")));
            for (int i = 0; i < KEYS; i++)
                for (var node : nodes) node.call("SET", "key" + i, "value");

            run(
                    cli,
                    "reshard",
                    address(first),
                    "--cluster-from",
                    id(first),
                    "--cluster-to",
                    id(second),
                    "--cluster-slots",
                    "200",
                    "--cluster-yes");
            awaitCheck(cli, first, "5261 slots");
            run(cli, "rebalance", address(first));
            awaitCheck(cli, first, "5462 slots");
        }
    }

    private void awaitCheck(Path cli, InProcessNode node, String slots) {
        Eventually.holds(() ->
                assertThat(run(cli, "check", address(node)))
                        .contains(
                                slots,
                                KEYS + " keys in 3",
                                "All nodes agree",
                                "All 16384 slots covered"));
    }

    private InProcessNode startNode(String name, String version) throws Exception {
        return new InProcessNode(
                Files.createDirectories(directory.resolve(name)),
                "--cluster-enabled",
                "yes",
                "--hearsay-version",
                version,
                "--save",
                "",
                "--loglevel",
                "warning");
    }

    private static String address(InProcessNode node) {
        return "127.0.0.1:" + node.port();
    }

    private static String id(InProcessNode node) {
        return String.valueOf(RealRedis.decode(node.call("CLUSTER", "MYID")));
    }

    private static String run(Path cli, String... args) {
        var command = new ArrayList<>(List.of(cli.toString(), "--cluster"));
        command.addAll(List.of(args));
        try {
            var process = new ProcessBuilder(command).redirectErrorStream(true).start();
            process.getOutputStream().close();
            var output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.onExit().join().exitValue()).as(output).isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
