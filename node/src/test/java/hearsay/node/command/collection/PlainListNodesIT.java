package hearsay.node.command.collection;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.DifferentialServers;
import hearsay.node.InProcessNode;
import hearsay.node.RealRedis;
import hearsay.tiers.ComputeOnly;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The cases of [PlainListNodesTest] that need a real server.
@Timeout(300)
@ComputeOnly
class PlainListNodesIT {

    private static final String[] DIRECTIVES = {
        "--enable-debug-command",
        "yes",
        "--list-max-listpack-size",
        "4",
        "--save",
        "",
        "--rdbcompression",
        "no"
    };

    @TempDir Path directory;

    /// After each command, the DUMP payloads must be identical.
    @Test
    void random_commands_produce_same_nodes_as_redis() throws Exception {
        try (var redis = RealRedis.startOrSkip(DIRECTIVES);
                var node = new InProcessNode(directory, DIRECTIVES)) {

            for (int seed = 1; seed <= 40; seed++) {
                var random = new SplittableRandom(seed);
                var history = new ArrayList<String>();
                for (int i = 0; i < 150; i++) {
                    var command = randomCommand(random, i);
                    history.add(String.join(" ", command));
                    assertThat(node.call(command))
                            .as("%s", history)
                            .isEqualTo(redis.callRaw(command));
                    var actual = node.call("DUMP", "list");
                    var expected = redis.callRaw("DUMP", "list");
                    assertThat(withoutFooter(actual))
                            .as("seed %d: %s", seed, history)
                            .isEqualTo(withoutFooter(expected));
                }
                node.call("DEL", "list");
                redis.callRaw("DEL", "list");
            }
        }
    }

    @Test
    void snapshots_load_in_both_directions_with_redis() throws Exception {
        String expected;
        try (var node = new InProcessNode(directory, DIRECTIVES)) {
            populateLists(node::call);
            expected = node.call("DEBUG", "DIGEST");
            assertThat(node.call("SAVE")).isEqualTo("+OK\r\n");
        }
        try (var redis = RealRedis.startOrSkip(directivesWithDir())) {
            assertThat(redis.callRaw("DEBUG", "DIGEST")).isEqualTo(expected);
            redis.callRaw("FLUSHALL");
            populateLists(redis::callRaw);
            expected = redis.callRaw("DEBUG", "DIGEST");
            assertThat(redis.callRaw("SAVE")).isEqualTo("+OK\r\n");
        }
        try (var node = new InProcessNode(directory, DIRECTIVES)) {
            // DBSIZE returns an error while the node is loading.
            DifferentialServers.awaitCondition(() -> node.call("DBSIZE").startsWith(":"));
            assertThat(node.call("DEBUG", "DIGEST")).isEqualTo(expected);
            assertThat(node.call("OBJECT", "ENCODING", "list:0")).contains("quicklist");
        }
    }

    private interface Server {
        String call(String... args);
    }

    private static void populateLists(Server server) {
        server.call("DEBUG", "QUICKLIST-PACKED-THRESHOLD", "50b");
        for (int i = 0; i < 50; i++) {
            for (int length : new int[] {1, 49, 50, 5_000, i}) {
                server.call("RPUSH", "list:" + i % 5, Integer.toString(i).repeat(length));
            }
        }
    }

    private String[] directivesWithDir() {
        var args = new ArrayList<>(List.of(DIRECTIVES));
        args.addAll(List.of("--dir", directory.toString()));
        return args.toArray(String[]::new);
    }

    private static String[] randomCommand(SplittableRandom random, int step) {
        if (step % 50 == 0) {
            var size = (random.nextInt(30) + 1) + "b";
            return new String[] {"DEBUG", "QUICKLIST-PACKED-THRESHOLD", size};
        }
        var element = randomElement(random);
        var index = Integer.toString(random.nextInt(-12, 12));
        return switch (random.nextInt(12)) {
            case 0, 1, 2 -> new String[] {"RPUSH", "list", element, randomElement(random)};
            case 3, 4 -> new String[] {"LPUSH", "list", element};
            case 5, 6 -> new String[] {"LSET", "list", index, element};
            case 7 -> new String[] {"LINSERT", "list", "BEFORE", randomElement(random), element};
            case 8 -> new String[] {"LINSERT", "list", "AFTER", randomElement(random), element};
            case 9 -> new String[] {"LREM", "list", "1", element};
            case 10 -> new String[] {"LPOP", "list"};
            default -> new String[] {"RPOP", "list"};
        };
    }

    private static String randomElement(SplittableRandom random) {
        return Integer.toString(random.nextInt(3)).repeat(random.nextInt(1, 8) * 4);
    }

    /// Strips the format version and the checksum.
    private static String withoutFooter(String payload) {
        return payload.length() < 12 ? payload : payload.substring(0, payload.length() - 12);
    }
}
