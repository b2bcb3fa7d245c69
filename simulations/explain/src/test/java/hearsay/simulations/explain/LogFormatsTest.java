package hearsay.simulations.explain;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.explain.read.LogCollector;
import hearsay.simulations.explain.read.Logs;
import hearsay.simulations.explain.read.NodeLog;
import hearsay.simulations.explain.read.Signal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogFormatsTest {

    private static final long NOON = 1_795_176_000_123L;
    private static final String LOST =
            "7:S 20 Nov 2026 12:00:00.123 # Connection with master lost.";

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            quoteCharacter = '`',
            textBlock =
                    """
                    7:S 20 Nov 2026 12:00:00.123 * Connection with primary lost.                        => a
                    7:S 2026-11-20T13:00:00.123+01:00 * Connection with primary lost.                   => a
                    7:S 1795176000123 * Connection with primary lost.                                   => a
                    [7] 20 Nov 2026 12:00:00.123 # Connection with master lost.                         => a
                    > 7:S 20 Nov 2026 12:00:00.123 \\* Connection with master lost.                     => a
                    pid=7 role=replica timestamp="20 Nov 2026 12:00:00.123" level=notice message="Connection with primary lost." => a
                    {"pid":7,"role":"replica","timestamp":"1795176000123","level":"notice","message":"Connection with primary lost."} => a
                    {"log":"LOST\\n","stream":"stdout","time":"2026-11-20T12:00:00.2Z"}                  => a
                    2026-11-20T12:00:00.200000000Z stdout F LOST                                        => a
                    redis-1  | LOST                                                                     => redis-1
                    redis-1\u001b[36m  |\u001b[0m 2026-11-20T12:00:00.2Z LOST                           => redis-1
                    [pod/cache-0/redis] LOST                                                            => cache-0
                    Nov 20 12:00:00 db1 redis-server[7]: LOST                                           => db1 redis-server
                    2026-11-20T12:00:00.123 db1 redis[7]: Connection with master lost.                  => db1 redis
                    b.log:12:LOST                                                                       => b
                    """)
    void a_line_is_read_in_every_format(String line, String name) {
        Logs logs = Explanations.read(Map.of("a.log", List.of(line.replace("LOST", LOST))));

        NodeLog log = logs.nodes().getFirst();
        assertThat(log.name()).isEqualTo(name);
        assertThat(log.events())
                .singleElement()
                .matches(event -> event.is(Signal.MASTER_LOST) && event.millis() == NOON);
    }

    @Test
    void encodings_line_ends_and_gzip_give_the_same_events() throws IOException {
        String text = LOST + "\r\n\r" + LogDamage.shift(LOST, 1) + "\n";
        for (byte[] bytes :
                List.of(
                        text.getBytes(UTF_16),
                        ("\uFEFF" + text).getBytes(UTF_8),
                        gzip(text),
                        ("\0".repeat(9000) + text).getBytes(UTF_8)))
            assertThat(read(bytes).nodes().getFirst().events())
                    .map(event -> event.line().number())
                    .containsExactly(1L, 3L);
    }

    @Test
    void truncated_gzip_file_is_read_as_far_as_it_goes_and_reported() throws IOException {
        byte[] whole = gzip((LOST + "\n").repeat(20_000));

        Logs logs = read(Arrays.copyOf(whole, whole.length / 2));

        assertThat(logs.nodes()).hasSize(1);
        assertThat(logs.remarks()).singleElement().asString().contains("damaged gzip");
    }

    @Test
    void rotated_files_are_one_log_in_the_order_of_time() {
        Logs logs =
                Explanations.read(
                        Map.of(
                                "redis.log",
                                List.of(LOST),
                                "redis.log.1.gz",
                                List.of(LOST.replace("20 Nov", "19 Nov"))));

        assertThat(logs.nodes()).hasSize(1);
        assertThat(logs.nodes().getFirst().events())
                .map(event -> event.line().file())
                .containsExactly("redis.log.1.gz", "redis.log");
    }

    @Test
    void pasted_excerpts_of_containers_are_split_at_their_titles() {
        String pasted =
                """
                Our failover took long. We use `sentinel down-after-milliseconds mymaster 5000`

                Replica log:
                ```
                1:S 20 Nov 2026 12:00:00.123 # Connection with master lost.
                ...
                1:S 20 Nov 2026 12:00:09.000 * Connecting to MASTER 10.0.0.1:6379
                ```
                $ kubectl logs redis-2
                1:S 20 Nov 2026 12:00:10.000 * Connecting to MASTER 10.0.0.1:6379
                1:X 20 Nov 2026 12:00:11.000 # +sdown master mymaster 10.0.0.1 6379
                """;

        Logs logs = Explanations.read(Map.of("issue.md", pasted.lines().toList()));

        assertThat(logs.nodes())
                .map(NodeLog::name)
                .containsExactly("Replica log", "redis-2", "issue.md");
        assertThat(logs.timeouts().downAfterMillis()).hasValue(5000);
    }

    @Test
    void routine_and_repeated_lines_add_no_events() {
        String cycle =
                """
                7:S 20 Nov 2026 12:00:00.000 * Connecting to MASTER 10.0.0.1:6379
                7:S 20 Nov 2026 12:00:00.000 * MASTER <-> REPLICA sync started
                7:S 20 Nov 2026 12:00:00.001 # Error condition on socket for SYNC: Connection refused
                7:S 20 Nov 2026 12:00:00.500 * Background saving started by pid 9
                9:C 20 Nov 2026 12:00:00.600 * DB saved on disk
                """;
        List<String> lines =
                IntStream.range(0, 2000)
                        .boxed()
                        .flatMap(second ->
                                cycle.lines().map(line -> LogDamage.shift(line, 1000L * second)))
                        .toList();

        NodeLog log = Explanations.read(Map.of("a.log", lines)).nodes().getFirst();

        assertThat(log.lineCount()).isEqualTo(10_000);
        assertThat(log.events()).hasSize(3);
        assertThat(log.events().get(1).count()).isEqualTo(2000);
    }

    private static Logs read(byte[] bytes) {
        var collector = new LogCollector(List.of("a.log"), _ -> true, _ -> {});
        collector.read("a.log", new ByteArrayInputStream(bytes));
        return collector.finish();
    }

    private static byte[] gzip(String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(UTF_8));
        }
        return bytes.toByteArray();
    }
}
