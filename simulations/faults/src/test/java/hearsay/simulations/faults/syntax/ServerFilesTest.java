package hearsay.simulations.faults.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.faults.fault.Topology;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServerFilesTest {

    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1252"})
    void encoding_line_ends_case_and_includes_do_not_matter(String encoding) throws IOException {
        Charset charset = Charset.forName(encoding);
        Files.createDirectory(directory.resolve("conf.d"));
        Files.writeString(directory.resolve("conf.d/a.conf"), "Include ../last.conf\r\n", charset);
        Files.writeString(
                directory.resolve("last.conf"), "RequirePass \"gr\u00fcn #1\"\r\n", charset);
        Path file =
                Files.writeString(
                        directory.resolve("redis.conf"),
                        "  CLUSTER-ENABLED\tYES\r\nINCLUDE conf.d/*.conf\r\nBind 0.0.0.0\r\n",
                        charset);

        var files = new ServerFiles(List.of(file));

        assertThat(files.kind()).isEqualTo(Topology.Kind.CLUSTER);
        assertThat(files.ofServers(List.of()))
                .extracting(FileLine::words)
                .containsExactly(List.of("requirepass", "gr\u00fcn #1"));
        assertThat(files.describeChanges(List.of())).contains("Left out of your files: bind.");
    }

    @Test
    void a_whole_file_has_the_stock_values_and_an_excerpt_does_not() throws IOException {
        assertThat(linesOf("port 6379\nhz 5"))
                .contains("hz 5", "save 3600 1 300 100 60 10000", "repl-diskless-sync-delay 5");
        assertThat(linesOf("hz 5")).containsExactly("hz 5");
    }

    @Test
    void a_sentinels_login_becomes_that_of_the_servers() throws IOException {
        assertThat(
                        linesOf(
                                "sentinel monitor a db 1 2\nsentinel auth-user a ops\nsentinel auth-pass a s3"))
                .containsExactly("user ops on >s3 ~* &* +@all");
    }

    @Test
    void a_newer_directive_chooses_a_version_that_has_it() throws IOException {
        assertThat(
                        read("dual-channel-replication-enabled no")
                                .requireVersion(Optional.empty())
                                .isValkey())
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hz 5;maxmemroy 1gb | 2 | refuses maxmemroy",
                "include missing.conf | 1 | missing.conf does not exist",
                "include redis.conf | 1 | includes itself",
                "hz 5;requirepass \"secret | 2 | balanced quotes",
                "sentinel monitor a db 6379 $QUORUM | 1 | positive number",
                "sentinel monitor a db 6379 2;sentinel down-after a 5 | 2 | not a directive of a Sentinel"
            })
    void a_wrong_line_is_refused_with_its_number(String lines, int number, String reason) {
        assertThatThrownBy(() -> read(lines.replace(';', '\n')).requireVersion(Optional.empty()))
                .hasMessageContaining(reason)
                .hasMessageNotContaining("secret")
                .hasFieldOrPropertyWithValue("line", number);
    }

    private List<String> linesOf(String text) throws IOException {
        return read(text).ofServers(List.of()).stream().map(FileLine::text).toList();
    }

    private ServerFiles read(String text) throws IOException {
        return new ServerFiles(List.of(Files.writeString(directory.resolve("redis.conf"), text)));
    }
}
