package hearsay.simulations.explain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.explain.cause.Statement;
import hearsay.simulations.explain.read.LogCollector;
import hearsay.simulations.explain.read.Logs;
import hearsay.simulations.explain.read.Timeouts;
import hearsay.simulations.explain.report.Explanation;
import hearsay.simulations.explain.report.ExplanationText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Logs as log services export them give the answer of the plain logs, or are refused with the
/// cause.
class ExportsTest {
    private record Row(String pod, String line) {}

    private static final List<Row> ROWS =
            """
            kv-0 1:M 20 Nov 2026 11:50:00.000 * DB saved on disk
            kv-1 1:S 20 Nov 2026 11:55:00.000 * DB saved on disk
            kv-0 1:M 20 Nov 2026 12:00:00.000 # Redis is now ready to exit, bye bye...
            kv-1 1:S 20 Nov 2026 12:00:00.001 * Connection with master lost.
            kv-1 1:S 20 Nov 2026 12:00:00.002 * Reconnecting to MASTER kv-0:6379
            kv-1 1:S 20 Nov 2026 12:00:00.003 # Error condition on socket for SYNC: Connection refused
            kv-1 1:M 20 Nov 2026 12:00:05.400 * MASTER MODE enabled (user request from 'id=5')
            """
                    .lines()
                    .map(line -> new Row(line.substring(0, 4), line.substring(5)))
                    .toList();

    private static final String PLAIN = format(ROWS, "%s | %s", "\n");

    private static String format(List<Row> rows, String template, String separator) {
        return rows.stream()
                .map(row -> template.formatted(row.pod, row.line))
                .collect(Collectors.joining(separator));
    }

    private static List<String> statements(Logs logs) {
        return Explanation.of(logs, Timeouts.UNKNOWN).incidents().stream()
                .flatMap(incident -> incident.statements().stream())
                .map(Statement::text)
                .toList();
    }

    private static List<String> statements(String text) {
        return statements(Explanations.read(Map.of("export", List.of(text))));
    }

    private static String answer(String text) {
        return ExplanationText.of(
                Explanations.of(Map.of("a", List.of(text)), Timeouts.UNKNOWN), false);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            textBlock =
                    """
                    Date,Host,Content    | 2026-11-20,%s,"%s"                                       | `` | ``
                    message;pod_name     | %2$s;%1$s                                                | `` | ``
                    ``                   | 2026-11-20T12:00:00Z,info,%s,%s                          | `` | ``
                    ``                   | {"__CURSOR":"i=1","_HOSTNAME":"%s","MESSAGE":"%s"}       | `` | ``
                    [                    | {"fields":{"pod":"%s"},"line":"%s"}                      | ,  | ]
                    {"result":[          | {"stream":{"pod":"%s"},"values":[["1","%s"]]}            | ,  | ]}
                    {"events":[          | {"logStreamName":"%s","message":"%s"}                    | ,  | ]}
                    {"hits":{"hits":[    | {"_source":{"kubernetes":{"pod_name":"%s"},"log":"%s"}}  | ,  | ]}}
                    """)
    void export_in_either_order_gives_the_plain_answer(
            String start, String row, String separator, String end) {
        for (List<Row> rows : List.of(ROWS, ROWS.reversed()))
            assertThat(statements(start + "\n" + format(rows, row, separator + "\n") + end))
                    .contains("kv-1 took over at 12:00:05.400.")
                    .isEqualTo(statements(PLAIN));
    }

    @Test
    void message_without_a_header_has_the_time_of_its_record() {
        assertThat(
                        answer(
                                "Date,Host,Content\n2026-11-20T12:00:01.5Z,db,Cluster state changed: fail"))
                .contains("db refused clients because the cluster was down, from 12:00:01.500");
    }

    @Test
    void archive_with_a_second_download_counts_each_line_once() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var archive = new ZipOutputStream(bytes)) {
            for (String name : List.of("all.log", "all (1).log")) {
                archive.putNextEntry(new ZipEntry(name));
                archive.write(PLAIN.getBytes(StandardCharsets.UTF_8));
            }
        }
        var collector = new LogCollector(List.of("logs.zip"), _ -> true, _ -> {});
        collector.read("logs.zip", new ByteArrayInputStream(bytes.toByteArray()));

        assertThat(statements(collector.finish())).isEqualTo(statements(PLAIN));
    }

    @Test
    void ambiguous_input_is_refused_with_the_cause() {
        assertThatThrownBy(() -> answer("[{\"line\":\"1:M 20")).hasMessageContaining("damaged");
        assertThatThrownBy(() -> answer("BZh9")).hasMessageContaining("bzip2");
        assertThatThrownBy(() ->
                        answer(
                                "1:S 25 Oct 2026 02:59:58.000 * Connection with master lost.\n1:M 25 Oct 2026 02:00:03.000 * MASTER MODE enabled"))
                .hasMessageContaining("summer time");
        assertThatThrownBy(() ->
                        answer(
                                IntStream.range(0, 5)
                                        .mapToObj(i ->
                                                "1:%s 20 Nov 2026 12:00:0%s.000 * Cluster state changed: ok"
                                                        .formatted("MS".charAt(i % 2), i))
                                        .collect(Collectors.joining("\n"))))
                .hasMessageContaining("several nodes");
    }

    @Test
    void warning_near_an_incident_is_listed_without_its_password() {
        assertThat(
                        answer(
                                PLAIN
                                        + "\nkv-1 | 1:M 20 Nov 2026 12:00:06.000 # Background saving error\nkv-1 | 1:M 20 Nov 2026 12:00:07.000 # Failed to set masterauth hunter2"))
                .contains("Background saving error", "masterauth (redacted)")
                .doesNotContain("hunter2");
    }

    @Test
    void first_line_says_that_much_was_not_understood() {
        assertThat(
                        answer(
                                PLAIN
                                        + "\nkv-1 | 1:M 20 Nov 2026 12:00:06.000 * Something new"
                                                .repeat(5)))
                .startsWith("Much of these logs was not understood");
    }
}
