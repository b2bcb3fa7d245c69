package hearsay.node.log;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.RedisConf;
import hearsay.node.config.Settings;
import hearsay.node.port.Log;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/// Each of several nodes in one JVM has its own log.
class NodeLogTest {

    @TempDir private Path directory = Path.of("");

    @Test
    void each_node_has_own_file_and_level() throws IOException {
        try (var logA = openLog("one.log", "notice");
                var logB = openLog("two.log", "warning")) {
            logA.setRole('M');
            logA.notice("from the first");
            logA.verbose("too much");
            logB.notice("too much");
            logB.warning("from the second");
        }
        assertThat(Files.readString(directory.resolve("one.log")))
                .matches("\\d+:M \\d\\d [A-Z][a-z]{2} \\d{4} [0-9:.]{12} \\* from the first\n");
        assertThat(Files.readString(directory.resolve("two.log")))
                .matches("\\d+:C \\d\\d [A-Z][a-z]{2} \\d{4} [0-9:.]{12} # from the second\n");
    }

    @Test
    void reopened_log_appends_to_same_file() throws IOException {
        try (var log = openLog("node.log", "notice")) {
            log.warning("why it failed");
        }
        try (var log = openLog("node.log", "notice")) {
            log.warning("and again");
        }
        assertThat(Files.readString(directory.resolve("node.log")))
                .containsSubsequence("why it failed", "and again");
    }

    @Test
    void rotated_file_is_replaced_with_the_next_line() throws IOException {
        try (var log = openLog("node.log", "notice")) {
            log.notice("before");
            Files.move(directory.resolve("node.log"), directory.resolve("node.log.1"));
            log.notice("after");
        }
        assertThat(directory.resolve("node.log.1")).content().endsWith("before\n");
        assertThat(directory.resolve("node.log")).content().hasLineCount(1).endsWith("after\n");
    }

    @ParameterizedTest
    @CsvSource({"redis-7.2, C", "valkey-8.0, C", "valkey-8.1, M", "valkey-9.1, M"})
    void role_before_startup_depends_on_version(String version, String role) throws IOException {
        try (var log = NodeLog.of(settings("node.log", "notice", "--hearsay-version", version))) {
            log.notice("starting");
        }
        assertThat(directory.resolve("node.log")).content().matches("\\d+:" + role + " .*\n");
    }

    @Test
    void always_show_logo_logs_pid_before_initialization() throws IOException {
        var settings = settings("node.log", "notice", "--always-show-logo", "yes");
        try (var log = NodeLog.of(settings)) {
            log.logRunningMode("cluster", settings);
            log.notice("Server initialized");
        }
        long pid = ProcessHandle.current().pid();
        assertThat(Files.readString(directory.resolve("node.log")))
                .containsSubsequence(
                        "Running in cluster mode", "Port: 6379", " PID: " + pid, "initialized");
    }

    @ParameterizedTest
    @CsvSource({"debug, .-*#", "verbose, -*#", "notice, *#", "warning, #", "nothing, ''"})
    void loglevel_selects_the_levels_that_are_written(String loglevel, String levelMarkers)
            throws IOException {
        try (var log = openLog("node.log", loglevel)) {
            log.markStarted();
            for (var level : Log.Level.values()) log.log(level, "text");
        }
        var lines = Files.readString(directory.resolve("node.log"));
        assertThat(lines.replaceAll(".* (.) text\n", "$1")).isEqualTo(levelMarkers);
    }

    @Test
    void writes_message_verbatim_in_utf_8() throws IOException {
        try (var log = openLog("node.log", "notice")) {
            log.notice("grün {} %s \\{}\n\"€\"");
        }
        assertThat(Files.readString(directory.resolve("node.log")))
                .endsWith(" * grün {} %s \\{}\n\"€\"\n");
    }

    @Test
    void config_set_changes_format_and_lines_show_role() throws IOException {
        var settings = settings("node.log", "verbose", "--replicaof", "127.0.0.1", "7000");
        try (var log = NodeLog.of(settings)) {
            set(settings, "hearsay-log-timestamp-format", "milliseconds");
            set(settings, "hearsay-log-format", "logfmt");
            log.verbose("starting");
            set(settings, "hearsay-log-format", "json");
            log.setRole('X');
            log.notice("watching");
        }
        assertThat(Files.readString(directory.resolve("node.log")).replaceAll("\\d+", "0"))
                .isEqualTo(
                        """
                        pid=0 role=replica timestamp="0" level=info message="starting"
                        {"pid":0,"role":"sentinel","timestamp":"0","level":"notice","message":"watching"}
                        """);
    }

    private static void set(Settings settings, String name, String value) {
        var _ = settings.set(List.of(name, value), new Settings.SetContext(true, false));
    }

    /// Applications that use Hearsay as a library configure logging with their own `logback.xml`.
    @Test
    void ships_no_logback_configuration() {
        assertThat(Path.of("src/main/resources")).isDirectoryNotContaining("glob:**logback*");
        assertThat(LoggerFactory.getLogger("some.library").isWarnEnabled()).isTrue();
        assertThat(LoggerFactory.getLogger("some.library").isInfoEnabled()).isFalse();
    }

    private NodeLog openLog(String file, String level) {
        return NodeLog.of(settings(file, level));
    }

    private Settings settings(String file, String level, String... extraArgs) {
        var args = new ArrayList<>(List.of("--dir", directory.toString(), "--logfile", file));
        args.addAll(List.of("--loglevel", level));
        args.addAll(List.of(extraArgs));
        var files = new DiskConfigFiles(directory, InputStream.nullInputStream());
        return RedisConf.read(CommandLine.parse(args), files, _ -> false).settings();
    }
}
