package hearsay.node.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskConfigFilesTest {

    @TempDir Path directory;

    private DiskConfigFiles files() {
        return new DiskConfigFiles(
                directory, new ByteArrayInputStream("hz 9\n".getBytes(ISO_8859_1)));
    }

    @BeforeEach
    void createFiles() throws IOException {
        Files.createDirectories(directory.resolve("conf.d"));
        Files.write(
                directory.resolve("redis.conf"),
                "include conf.d/*.conf\nrequirepass é\n".getBytes(ISO_8859_1));
        Files.writeString(directory.resolve("conf.d/b.conf"), "timeout 2\n");
        Files.writeString(directory.resolve("conf.d/a.conf"), "timeout 1\nhz 20\n");
        Files.writeString(directory.resolve("conf.d/.hidden.conf"), "nosuch 1\n");
        Files.writeString(directory.resolve("conf.d/c.txt"), "nosuch 1\n");
    }

    @Test
    void reads_included_files_and_standard_input() {
        Settings settings =
                RedisConf.read(CommandLine.parse(List.of("redis.conf", "-")), files(), _ -> false)
                        .settings();

        assertThat(settings.get(List.of("timeout", "hz", "requirepass")).values())
                .containsExactly("2", "9", "é");
        assertThat(settings.server().dir()).isEqualTo(directory.toString());
    }

    @Test
    void glob_matches_across_directories() {
        assertThat(files().glob(directory + "/c*/[ab].conf"))
                .containsExactly(directory + "/conf.d/a.conf", directory + "/conf.d/b.conf");
        assertThat(files().glob("conf.d/?.txt")).containsExactly("conf.d/c.txt");
        assertThat(files().glob("nosuch/*")).isEmpty();
    }

    @Test
    void io_errors_use_strerror_messages() throws IOException {
        assertThatThrownBy(() -> files().read("nosuch")).hasMessage("No such file or directory");
        assertThatThrownBy(() -> files().read("conf.d")).hasMessage("Is a directory");
        assertThatThrownBy(() -> files().resolveDirectory("nosuch"))
                .hasMessage("No such file or directory");
        assertThatThrownBy(() -> files().resolveDirectory("redis.conf"))
                .hasMessage("Not a directory");
        assertThat(files().resolveDirectory("conf.d/.."))
                .isEqualTo(directory.toRealPath().toString());
    }
}
