package hearsay.sentinel.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.node.config.CommandLine;
import hearsay.node.config.ConfigException;
import hearsay.node.config.ConfigFiles;
import hearsay.node.config.LoadedConfig;
import hearsay.node.config.RedisConf;
import hearsay.sentinel.command.SentinelCommands;
import hearsay.sentinel.member.MonitoredMasterSettings;
import hearsay.sentinel.member.MonitoredMasterSettings.KnownReplica;
import hearsay.sentinel.member.MonitoredMasterSettings.KnownSentinel;
import hearsay.sentinel.member.SentinelMachine;
import hearsay.sentinel.member.SentinelSettings;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// D7.79: tests parsing sentinel.conf, rejecting invalid lines, and rewriting the file.
@DisplayName("D7.79: reading and writing sentinel.conf")
final class SentinelConfTest {

    private static final String ID = "0123456789012345678901234567890123456789";
    private static final String OTHER_ID = "9876543210987654321098765432109876543210";
    private static final String MONITOR_LINE = "sentinel monitor m 127.0.0.1 6379 2\n";

    /// A file system with only sentinel.conf.
    private record SingleConfigFile(String text) implements ConfigFiles {
        @Override
        public String workingDirectory() {
            return "/";
        }

        @Override
        public String read(String path) {
            return text;
        }

        @Override
        public List<String> glob(String pattern) {
            return List.of();
        }

        @Override
        public String readStandardInput() {
            return "";
        }

        @Override
        public String resolveDirectory(String path) {
            return path;
        }
    }

    private static final SentinelMachine MACHINE =
            new SentinelMachine() {
                @Override
                public @Nullable String resolve(String hostname) {
                    return hostname.equals("known.example") ? "10.0.0.1" : null;
                }

                @Override
                public boolean isExecutable(String path) {
                    return path.equals("/bin/notify");
                }
            };

    private static LoadedConfig load(String text) {
        return RedisConf.readSentinel(
                new CommandLine(Optional.of("sentinel.conf"), false, ""),
                new SingleConfigFile(text),
                SentinelCommands::isCommand);
    }

    private static SentinelSettings read(String text) {
        return SentinelConf.read(load(text), MACHINE);
    }

    /// In ISO 8859-1, `ü` is the byte FC. Rewritten as UTF-8, it would be a different password.
    @Test
    void rejects_non_utf8_line_and_redacts_password() {
        assertThatThrownBy(() -> read(MONITOR_LINE + "sentinel auth-pass m gr\u00FCn\n"))
                .hasMessageContaining(">>> 'sentinel auth-pass (redacted)'")
                .hasMessageContaining("not valid UTF-8");
        assertThat(read(MONITOR_LINE + "sentinel auth-pass m gr\u00C3\u00BCn\n").monitored())
                .first()
                .returns("grün", MonitoredMasterSettings::authPass);
    }

    @Test
    void parses_all_directives_in_any_order() {
        var settings =
                read(
                        """
                        port 5000
                        requirepass hidden
                        loglevel verbose
                        sentinel known-replica m 127.0.0.1 6380
                        sentinel known-slave m 127.0.0.1 6381
                        sentinel known-sentinel m 127.0.0.1 5001 %s
                        sentinel known-sentinel m 127.0.0.1 5002
                        sentinel down-after-milliseconds m 2000
                        sentinel failover-timeout m 20000
                        sentinel parallel-syncs m 5
                        sentinel notification-script m /bin/notify
                        sentinel client-reconfig-script m /bin/notify
                        sentinel auth-user m me
                        sentinel auth-pass m "se cret"
                        sentinel rename-command m CONFIG guessme
                        sentinel master-reboot-down-after-period m 7000
                        sentinel config-epoch m 4
                        sentinel leader-epoch m 5
                        sentinel monitor m 127.0.0.1 6379 2
                        sentinel myid %s
                        sentinel current-epoch 3
                        sentinel announce-ip 10.0.0.9
                        sentinel announce-port 7000
                        sentinel deny-scripts-reconfig no
                        sentinel sentinel-user s
                        sentinel sentinel-pass t
                        sentinel resolve-hostnames yes
                        sentinel announce-hostnames yes
                        """
                                .formatted(OTHER_ID, ID));
        assertThat(settings.port()).isEqualTo(5000);
        assertThat(settings.requirePass()).isEqualTo("hidden");
        assertThat(settings.logLevel()).isEqualTo("verbose");
        assertThat(settings.myId()).isEqualTo(ID);
        assertThat(settings.currentEpoch()).as("at least the highest config epoch").isEqualTo(4);
        assertThat(settings.announceIp()).isEqualTo("10.0.0.9");
        assertThat(settings.announcePort()).isEqualTo(7000);
        assertThat(settings.denyScriptsReconfig()).isFalse();
        assertThat(settings.sentinelUser()).isEqualTo("s");
        assertThat(settings.sentinelPass()).isEqualTo("t");
        assertThat(settings.resolveHostnames()).isTrue();
        assertThat(settings.announceHostnames()).isTrue();
        var master = settings.monitored().getFirst();
        assertThat(master.name()).isEqualTo("m");
        assertThat(master.host()).isEqualTo("127.0.0.1");
        assertThat(master.port()).isEqualTo(6379);
        assertThat(master.quorum()).isEqualTo(2);
        assertThat(master.downAfterMillis()).isEqualTo(2000);
        assertThat(master.failoverTimeoutMillis()).isEqualTo(20_000);
        assertThat(master.parallelSyncs()).isEqualTo(5);
        assertThat(master.notificationScript()).isEqualTo("/bin/notify");
        assertThat(master.clientReconfigScript()).isEqualTo("/bin/notify");
        assertThat(master.authUser()).isEqualTo("me");
        assertThat(master.authPass()).isEqualTo("se cret");
        assertThat(master.renamedCommands()).containsEntry("CONFIG", "guessme");
        assertThat(master.masterRebootDownAfterMillis()).isEqualTo(7000);
        assertThat(master.configEpoch()).isEqualTo(4);
        assertThat(master.leaderEpoch()).isEqualTo(5);
        assertThat(master.knownReplicas())
                .containsExactly(
                        new KnownReplica("127.0.0.1", 6380), new KnownReplica("127.0.0.1", 6381));
        assertThat(master.knownSentinels())
                .containsExactly(new KnownSentinel("127.0.0.1", 5001, OTHER_ID));
    }

    @Test
    void defaults_to_port_26379_without_protected_mode() {
        var config = load("");
        assertThat(config.settings().network().port()).isEqualTo(26_379);
        assertThat(config.settings().network().protectedMode()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "monitor m 127.0.0.1 6379 1           | Duplicate master name.",
                "monitor n 127.0.0.1 6379 0           | Quorum must be 1 or greater.",
                "monitor n no.such.example 6379 1     | Can't resolve instance hostname.",
                "monitor n 127.0.0.1 65536 1          | Invalid port number.",
                "monitor n 127.0.0.1 6379             | Unrecognized sentinel configuration statement.",
                "no-such-directive 1                  | Unrecognized sentinel configuration statement.",
                "down-after-milliseconds other 5      | No such master with specified name.",
                "down-after-milliseconds m 0          | negative or zero time parameter.",
                "failover-timeout m -5                | negative or zero time parameter.",
                "master-reboot-down-after-period m -1 | negative time parameter.",
                "notification-script m /no/such       | Notification script seems non existing or non executable.",
                "client-reconfig-script m /no/such    | Client reconfiguration script seems non existing or non executable.",
                "myid short                           | Malformed Sentinel id in myid option.",
                "deny-scripts-reconfig maybe          | Please specify yes or no for the deny-scripts-reconfig options.",
                "resolve-hostnames maybe              | Please specify yes or no for the resolve-hostnames option.",
                "known-replica other 127.0.0.1 1      | No such master with specified name.",
            })
    void invalid_line_error_reports_file_line_number_and_reason(String line, String reason) {
        assertThatThrownBy(() -> read("port 5000\n" + MONITOR_LINE + "sentinel " + line + "\n"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("*** FATAL CONFIG FILE ERROR (Redis 7.2.11) ***")
                .hasMessageContaining("Reading the configuration file, at line 3")
                .hasMessageContaining(">>> 'sentinel " + line + "'")
                .hasMessageContaining("line 3 of /sentinel.conf")
                .hasMessageContaining(reason);
    }

    @Test
    void port_that_overflows_a_long_is_invalid() {
        assertThatThrownBy(() -> read("sentinel monitor m 127.0.0.1 99999999999999999999 1\n"))
                .hasMessageContaining("Invalid port number.");
    }

    @Test
    void rejects_unknown_server_directive() {
        assertThatThrownBy(() -> load("no-such-thing 5\n"))
                .hasMessageContaining("Bad directive or wrong number of arguments");
    }

    @Test
    void accepts_unresolvable_hostname_with_resolve_hostnames() {
        var settings =
                read("sentinel resolve-hostnames yes\nsentinel monitor m no.such.example 6379 1\n");
        assertThat(settings.monitored().getFirst().host()).isEqualTo("no.such.example");
    }

    @Test
    void rewrite_preserves_comments_and_order_and_round_trips() {
        var original =
                """
                # My own words
                port 5000
                sentinel monitor m 127.0.0.1 6379 2

                # Quick
                sentinel down-after-milliseconds m 2000
                sentinel known-slave m 127.0.0.1 6400
                sentinel auth-pass m old
                """;
        var config = load(original);
        var settings = SentinelConf.read(config, MACHINE).withMyId(ID).withCurrentEpoch(9);
        var master =
                settings.monitored()
                        .getFirst()
                        .withEpochs(7, 8)
                        .withAuth(null, null)
                        .withKnownInstances(
                                List.of(
                                        new KnownReplica("127.0.0.1", 6380),
                                        new KnownReplica("127.0.0.1", 6381)),
                                List.of(new KnownSentinel("127.0.0.1", 5001, OTHER_ID)));
        var updated = settings.withMonitored(List.of(master));

        var text = SentinelConfRewriter.of(original, config.settings(), updated);

        assertThat(text)
                .startsWith(
                        """
                        # My own words
                        port 5000
                        sentinel monitor m 127.0.0.1 6379 2

                        # Quick
                        sentinel down-after-milliseconds m 2000
                        sentinel known-replica m 127.0.0.1 6380

                        # Generated by CONFIG REWRITE
                        """)
                .contains("\nsentinel myid " + ID + "\n")
                .contains("\nsentinel config-epoch m 7\n")
                .contains("\nsentinel leader-epoch m 8\n")
                .contains("\nsentinel current-epoch 9\n")
                .contains("\nsentinel known-replica m 127.0.0.1 6381\n")
                .contains("\nsentinel known-sentinel m 127.0.0.1 5001 " + OTHER_ID + "\n")
                .doesNotContain("auth-pass", "deny-scripts", "known-slave", "save");
        assertThat(read(text)).isEqualTo(updated);
        var rewrittenTwice = SentinelConfRewriter.of(text, config.settings(), updated);
        assertThat(rewrittenTwice.strip()).isEqualTo(text.strip());
        assertThat(SentinelConfRewriter.of(rewrittenTwice, config.settings(), updated))
                .isEqualTo(rewrittenTwice);
    }

    @Test
    void rewrite_round_trips_quoted_and_non_ascii_values() {
        var config = load(MONITOR_LINE);
        var settings = SentinelConf.read(config, MACHINE);
        var master = settings.monitored().getFirst().withAuth("zoë", "two words \"quoted\"");
        var updated =
                settings.withMyId(ID)
                        .withMonitored(List.of(master))
                        .withSentinelAuth("the others", "an open \" quote");

        var text = SentinelConfRewriter.of(MONITOR_LINE, config.settings(), updated);

        assertThat(read(text)).isEqualTo(updated);
    }
}
