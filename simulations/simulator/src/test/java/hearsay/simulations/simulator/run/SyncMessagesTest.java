package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.observer.protocol.Wiretap;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import io.netty.channel.Channel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SyncMessagesTest {

    private static final String FULLRESYNC = "+FULLRESYNC " + "a".repeat(40) + " 7\r\n";

    private final Wiretap wiretap = new Wiretap(this, () -> 0, (_, _) -> {});
    private final Wiretap.Channel channel = wiretap.new Channel(7000, 7001, false);

    @Test
    void dual_channel_sync_is_a_full_sync() {
        assertThat(exitCodeOfSync("yes", "{ wait = 1ms }", "{ never = fullresync, for = 2s }"))
                .isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"snapshot, 1", "snapshot-end, LOADING*"})
    void replica_receives_all_that_precedes_a_held_part(String type, String reply) {
        String checks =
                """
                { wait = 1s }
                { send = 7001, command = ROLE, reply = "* sync *" }
                { send = 7001, command = "GET old", reply = "%s" }
                """
                        .formatted(reply);

        assertThat(exitCodeOfSync("no", "{ hold = 7000, type = " + type + " }", checks)).isZero();
    }

    @Test
    void end_mark_may_span_writes() {
        String half = "b".repeat(20);

        assertThat(decode(FULLRESYNC, "$EOF:" + half + half + "\r\ndata", half))
                .containsExactly("fullresync", "snapshot");
        assertThat(decode(half)).containsExactly("snapshot-end");
    }

    @Test
    void length_begins_a_snapshot_only_after_fullresync() {
        assertThat(decode("$4\r\ndata\r\n")).isEmpty();
        assertThat(decode(FULLRESYNC, "\n", "$4\r\n", "dat"))
                .containsExactly("fullresync", "snapshot");
        assertThat(decode("a", "$4\r\ndata\r\n")).containsExactly("snapshot-end");
    }

    @Test
    void new_recording_forgets_a_sync_whose_bytes_it_has_missed() {
        assertThat(decode(FULLRESYNC, "$4\r\n")).hasSize(2);
        wiretap.subscribe(_ -> {}).run();

        assertThat(decode("*1\r\n$4\r\nPING\r\n")).isEmpty();
    }

    private List<String> decode(String... writes) {
        return Stream.of(writes)
                .flatMap(write ->
                        channel
                                .decode(write.getBytes(StandardCharsets.US_ASCII), write.length())
                                .stream())
                .flatMap(part -> part.messages().stream())
                .map(message -> message.type().keyword())
                .toList();
    }

    private static int exitCodeOfSync(String dualChannel, String before, String after) {
        String text =
                """
                include classpath("scenarios/protocol/standalone.conf")
                about = test
                world.version = valkey-9.1.0
                world.redis-conf { dual-channel-replication-enabled = %s, repl-diskless-load = swapdb }
                steps = [
                  { send = 7001, command = "REPLICAOF NO ONE" }
                  { send = 7001, command = "SET old 1" }
                  %s
                  { send = 7001, command = "REPLICAOF host-of:7000 7000" }
                  %s
                ]
                """
                        .formatted(dualChannel, before, after);
        return Verdict.of(SeedRuns.of(QuickScenario.read(text, "test.conf", new TreeMap<>()), 1))
                .exitCode();
    }
}
