package hearsay.simulations.launcher.deployment.input;

import static hearsay.simulations.launcher.deployment.input.InputFixtures.NODES;
import static hearsay.simulations.launcher.deployment.input.InputFixtures.doubts;
import static hearsay.simulations.launcher.deployment.input.InputFixtures.id;
import static hearsay.simulations.launcher.deployment.input.InputFixtures.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.config.CommandLine;
import hearsay.node.config.DiskConfigFiles;
import hearsay.node.config.RedisConf;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.text.InputException;
import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.launcher.deployment.Setting;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Directives in pasted text. In the tables, `¶` stands for a line break.
class ConfigInputTest {

    private static final String GROUP =
            """
            sentinel monitor shop 10.0.0.1 6379 2
            sentinel announce-ip 10.0.0.1
            sentinel known-replica shop 10.0.0.2 6379
            sentinel known-sentinel shop 10.0.0.2 26379 %s
            sentinel known-sentinel shop 10.0.0.3 26379 %s
            """
                    .formatted(id('1'), id('2'));

    static List<ServerVersion> versions() {
        return ServerVersion.lines();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void defaults_of_each_version_are_understood_in_every_form(ServerVersion version) {
        Map<String, String> defaults =
                RedisConf.read(
                                CommandLine.parse(
                                        List.of(
                                                "--hearsay-version",
                                                version.id(),
                                                "--protected-mode",
                                                "no",
                                                "--bind",
                                                "0.0.0.0")),
                                new DiskConfigFiles(Path.of("/"), InputStream.nullInputStream()),
                                _ -> true)
                        .settings()
                        .get(List.of("*"));
        String start =
                "%s%s_version:%s\n10.0.0.1:6379> CONFIG GET *\n"
                        .formatted(NODES, version.serverName(), version.number());

        for (String form :
                List.of(
                        "%s\n%s",
                        "1) \"%s\"\n2) \"%s\"", "1# \"%s\" => \"%s\"", "\"%s\":\"%s\",")) {
            Inventory inventory =
                    read(
                            defaults.entrySet().stream()
                                    .map(pair -> form.formatted(pair.getKey(), pair.getValue()))
                                    .collect(Collectors.joining("\n", start, "\n")));

            assertThat(doubts(inventory)).as(form).isEmpty();
            assertThat(inventory.ignoredLines()).as(form).isEmpty();
            assertThat(inventory.deployments().getFirst().settings().isKnown(Setting.NODE_TIMEOUT))
                    .isTrue();
        }
    }

    @Test
    void escaped_line_break_in_a_comment_does_not_end_the_comment() {
        Inventory inventory =
                read(NODES + "# The format is\n# <key>\\n<field> in one string.\n#\nport 6379\n");

        assertThat(inventory.ignoredLines()).isEmpty();
    }

    @Test
    void file_with_escaped_line_breaks_is_read_although_it_starts_with_a_comment() {
        Inventory inventory =
                read(NODES + "#\n# redis.conf\\nport 6379\\ncluster-node-timeout 2000\n#\n");

        assertThat(inventory.deployments().getFirst().settings().isKnown(Setting.NODE_TIMEOUT))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '`',
            textBlock =
                    """
                    future-option yes ¦ the directive future-option (line 7)
                    appendonly yes¶future-mode fast and loose ¦ the directive future-mode (line 8)
                    > config get *¶future-option¶1¶maxmemory¶0 ¦ the directive future-option
                    1) "appendonly"¶2) "no"¶3) "future"¶4) "" ¦ the directive future
                    replica-ignore-maxmemory no ¦ replica-ignore-maxmemory no (line 7), which is not the default
                    hz 1 ¦ hz 1
                    loadmodule /opt/raft.so ¦ the module /opt/raft.so
                    include /etc/redis/more.conf ¦ the file that is included at line 7
                    10.0.0.1:6379> config get *¶(error) ERR unknown command 'config' ¦ CONFIG GET was refused for (10.0.0.1:6379)
                    $ redis-cli config get save¶NOPERM no permissions ¦ CONFIG GET was refused
                    10.0.0.1:6379> COMMAND INFO psync¶1) (nil) ¦ the command PSYNC
                    """)
    void what_is_not_understood_is_named(String lines, String phrase) {
        assertThat(texts(NODES, lines, Notice.Kind.UNKNOWN))
                .singleElement()
                .asString()
                .contains(phrase);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '`',
            textBlock =
                    """
                    appendfsync everysec # once a second ¦ refuses to start with appendfsync (line 7): wrong number of arguments
                    redis_version:7.2.11¶dual-channel-replication-enabled yes ¦ redis-7.2 refuses to start
                    requirepass "s3cret ¦ Unbalanced quotes
                    requirepass s3cret ¦ does not show that each server, as a replica, can log in
                    requirepass s3cret¶masterauth s3cret¶requirepass other ¦ different passwords for requirepass
                    repl-timeout 5 ¦ not above repl-ping-replica-period 10
                    maxclients 8 ¦ may have no connection left
                    rename-command CLUSTER s3cret ¦ removes CLUSTER
                    """)
    void doubtful_settings_prevent_safe_and_show_no_password(String lines, String sentence) {
        assertThat(texts(NODES, lines, Notice.Kind.DOUBT))
                .anyMatch(text -> text.contains(sentence))
                .noneMatch(text -> text.contains("s3cret"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '¦',
            quoteCharacter = '`',
            textBlock =
                    """
                    rename-command CONFIG "" ¦ removes CONFIG
                    rename-command slaveof follow ¦ removes SLAVEOF
                    rename-command REPLCONF "" ¦ removes REPLCONF
                    sentinel auth-pass shop a¶¶masterauth b¶requirepass a ¦ A replica cannot log in
                    sentinel auth-pass shop b¶¶masterauth a¶requirepass a ¦ The Sentinels cannot log in
                    sentinel auth-pass shop a¶¶masterauth a¶user default on >a ~* &* +@all -config ¦ may not promote
                    sentinel auth-pass shop a¶¶masterauth a¶user default on >a ~* +@all ¦ may not promote
                    """)
    void settings_that_defeat_a_failover_are_flaws(String lines, String sentence) {
        assertThat(texts(GROUP, lines, Notice.Kind.FLAW))
                .singleElement()
                .asString()
                .contains(sentence);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rename-command FLUSHALL \"\"¶hz 100¶loglevel debug¶replica-ignore-maxmemory yes",
                "sentinel rename-command shop CONFIG x¶rename-command CONFIG x",
                "requirepass own¶sentinel auth-pass shop a¶¶masterauth a¶requirepass a",
                "The redis-0 pod, from prod-cluster¶prod-cluster nodes"
            })
    void harmless_lines_leave_no_doubt(String lines) {
        assertThat(doubts(read(GROUP + lines.replace('¶', '\n')))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1:S 04 Mar 2026 10:15:02.300 * Connecting to MASTER 10.0.0.2:6379",
                "redis-0 | 7:X 04 Mar 2026 10:15:02.300 # +sdown master shop 10.0.0.2 6379",
                "pid=1 role=replica timestamp=\"04 Mar 2026 10:15:02.300\" level=notice"
            })
    void log_is_refused_as_a_log(String line) {
        assertThatThrownBy(() -> read(line))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("is a server's log");
        assertThat(doubts(read(NODES + line))).contains("has a server's log, from line 7");
    }

    private static List<String> texts(String members, String lines, Notice.Kind kind) {
        return read(members + lines.replace('¶', '\n')).notices().stream()
                .filter(notice -> notice.kind() == kind)
                .map(Notice::text)
                .toList();
    }

    @Test
    void a_compose_file_is_refused_as_one() {
        assertThatThrownBy(() -> read("services:\n  redis:\n    image: redis:7\n"))
                .hasMessageContaining("is a Compose file");
    }

    @Test
    void a_valid_slaveof_line_is_understood() {
        assertThat(doubts(read(GROUP + "slaveof 10.0.0.1 6379\n"))).isEmpty();
        assertThat(doubts(read(GROUP + "slaveof 10.0.0.9 6379\n")))
                .contains("a replica of 10.0.0.9:6379, which is not among the members");
    }
}
