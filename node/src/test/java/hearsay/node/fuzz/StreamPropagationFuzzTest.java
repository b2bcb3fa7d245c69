package hearsay.node.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.TestNode;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.api.Test;

/// Checks that a replica that applies a node's propagated stream commands ends with the same
/// streams, even though its stream node boundaries differ.
///
/// As in Redis, the following are not propagated: delivery counts incremented by reading pending
/// entries, consumers that received nothing, consumers' seen times, and a group's entries-read
/// after a read without NOACK.
class StreamPropagationFuzzTest {

    private static final int COMMAND_COUNT = 5_000;

    private final TestNode node =
            new TestNode("--stream-node-max-entries", "5", "--stream-node-max-bytes", "300");
    private final TestNode replica =
            new TestNode("--stream-node-max-entries", "7", "--stream-node-max-bytes", "0");
    private final TestNode.Client client = node.connect();
    private final TestNode.Client masterLink = replica.connect();
    private final TestNode.Client replicaClient = replica.connect();
    private final ArrayDeque<String> history = new ArrayDeque<>();

    StreamPropagationFuzzTest() {
        masterLink.session().kind(Session.Kind.MASTER);
        node.server().propagation().add((_, args) -> applyToReplica(args));
    }

    @Test
    void replica_has_same_entries_and_pending_lists() {
        var random = RandomGeneratorFactory.of("L64X128MixRandom").create(11);
        var vocabulary = new Vocabulary(random);
        var generator = new StreamsGenerator();
        for (int i = 0; i < COMMAND_COUNT; i++) {
            var args =
                    vocabulary.oneIn(60) ? new String[] {"DEL", "a"} : generator.next(vocabulary);
            // Skip blocking commands, and counters that could exceed 63 bits, which Redis
            // mishandles too.
            if (!generator.canMutate(args) || mayOverflowCounter(args)) continue;
            addToHistory(String.join(" ", args));
            call(client, args);
            if (i % 10 == 0) assertStreamsMatch();
            if (i % 100 == 0) advanceClocks();
        }
        // The only expected log lines are hints about keywords of other versions.
        assertThat(node.log()).allMatch(line -> line.contains(" needs hearsay-version "));
        assertThat(replica.log()).isEmpty();
    }

    private static boolean mayOverflowCounter(String[] args) {
        return List.of(args).contains("9223372036854775807")
                && args[0].matches("(?i)XGROUP|XSETID");
    }

    private void advanceClocks() {
        node.advance(1000);
        replica.advance(1000);
    }

    private void applyToReplica(Arguments args) {
        var copy = new byte[args.count()][];
        var argTexts = new ArrayList<String>();
        for (int i = 0; i < copy.length; i++) {
            copy[i] = args.bytes(i);
            argTexts.add(new String(copy[i], ISO_8859_1));
        }
        addToHistory("    " + String.join(" ", argTexts));
        masterLink.request(copy);
    }

    private void assertStreamsMatch() {
        for (var key : List.of("a", "b", "c", "")) {
            var args = new String[] {"XINFO", "STREAM", key, "FULL", "COUNT", "0"};
            assertThat(stripUnreplicatedFields(call(replicaClient, args)))
                    .as(String.join("\n", history))
                    .isEqualTo(stripUnreplicatedFields(call(client, args)));
        }
    }

    private static String stripUnreplicatedFields(String info) {
        return info.replaceAll("(radix-tree-\\w+\r\n):\\d+", "$1")
                .replaceAll("(entries-read|lag)\r\n(:-?\\d+|\\$-1)", "$1")
                .replaceAll("(seen|active)-time\r\n:-?\\d+", "$1")
                .replaceAll("(consumers\r\n)\\*\\d+", "$1")
                .replaceAll(IDLE_CONSUMER, "")
                .replaceAll(":\\d+\r\n:\\d+\r\n", ":delivered\r\n");
    }

    /// Matches a consumer without pending entries in XINFO, after its times have been stripped.
    private static final String IDLE_CONSUMER =
            String.join(
                    "\r\n",
                    "\\*10",
                    "\\$4",
                    "name",
                    "\\$\\d+",
                    "[^\r]*",
                    "\\$9",
                    "seen",
                    "\\$11",
                    "active",
                    "\\$9",
                    "pel-count",
                    ":0",
                    "\\$7",
                    "pending",
                    "\\*0",
                    "");

    private void addToHistory(String line) {
        history.add(line);
        if (history.size() > 60) history.removeFirst();
    }

    private static String call(TestNode.Client client, String... args) {
        var request = new byte[args.length][];
        for (int i = 0; i < args.length; i++) request[i] = args[i].getBytes(ISO_8859_1);
        client.request(request);
        return new String(client.take(), ISO_8859_1);
    }
}
