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
    @ValueSource(strings = {"UTF-8", "windows-1252"})
    void bytes_are_kept_and_line_ends_case_and_includes_do_not_matter(String encoding)
            throws IOException {
        Charset charset = Charset.forName(encoding);
        Files.createDirectory(directory.resolve("conf.d"));
        Files.writeString(directory.resolve("conf.d/a.conf"), "Include last.conf\r\n", charset);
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
                .extracting(FileLine::text)
                .containsExactly(
                        encoding.equals("UTF-8")
                                ? "requirepass \"gr\\xc3\\xbcn #1\""
                                : "requirepass \"gr\\xfcn #1\"");
        assertThat(files.describeChanges(List.of())).contains("Left out of your files: bind.");
    }

    @Test
    void a_pattern_of_another_machine_is_found_beside_the_file() throws IOException {
        Files.createDirectory(directory.resolve("conf.d"));
        Files.writeString(directory.resolve("conf.d/site.conf"), "hz 7\n");

        assertThat(linesOf("hz 5\ninclude /absent/conf.d/*.conf")).containsExactly("hz 5", "hz 7");
        assertThat(read("hz 5\ninclude /absent/conf.d/*.inc").describeChanges(List.of()))
                .contains(
                        "Left out of your files: include /absent/conf.d/*.inc (it matches no file).");
    }

    @Test
    void save_after_an_include_replaces_the_save_points() throws IOException {
        Files.writeString(directory.resolve("site.conf"), "save 300 10\n");

        assertThat(linesOf("save 900 1\ninclude site.conf\nsave 60 5"))
                .containsExactly("save 900 1", "save 300 10", "save \"\"", "save 60 5");
    }

    @Test
    void an_acl_file_has_no_quotes_and_replaces_requirepass() throws IOException {
        Files.writeString(directory.resolve("users.acl"), "user a on >\"it's\r\n");

        assertThat(read("requirepass x\naclfile /absent/users.acl").ofServers(List.of()))
                .extracting(FileLine::words)
                .containsExactly(List.of("user", "a", "on", ">\"it's"));
    }

    @Test
    void a_hostname_that_is_left_out_is_no_longer_preferred() throws IOException {
        assertThat(linesOf("cluster-announce-hostname a\ncluster-preferred-endpoint-type hostname"))
                .isEmpty();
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
                "hz 5;requirepass \"secret | 2 | Unbalanced quotes",
                "hz 5;include /absent/conf.d/*.conf | 2 | the directory of /absent/conf.d/*.conf does not exist",
                "hz 5;aclfile absent.acl | 2 | absent.acl does not exist",
                "user a on;user b on secret | 2 | Syntax error",
                "user a on;user a off | 2 | Duplicate user",
                "hz 5;port many | 2 | refuses port",
                "requirepass\u00a0secret | 1 | U+00A0",
                "sentinel monitor a db 1 2;sentinel down-after-milliseconds a 9 # was 2 | 2 | A comment needs a line of its own",
                "sentinel monitor a db 6379 $QUORUM | 1 | Quorum must be 1 or greater",
                "sentinel monitor a db 6379 2;sentinel down-after a 5 | 2 | Unrecognized sentinel"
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
