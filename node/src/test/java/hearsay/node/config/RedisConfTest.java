package hearsay.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import hearsay.node.config.LoadedConfig.Rename;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class RedisConfTest {

    @Test
    void parses_config_file() {
        LoadedConfig loaded =
                load(
                        """
                        # A comment
                        PORT 7000
                          bind 127.0.0.1 ::1

                        requirepass "two words\\x21"
                        slave-read-only no
                        client-output-buffer-limit pubsub 1mb 2kb 3
                        client-output-buffer-limit normal 4 5 6
                        rename-command FLUSHALL ""
                        rename-command config "b840fc"
                        """);
        Settings settings = loaded.settings();

        assertThat(settings.network().port()).isEqualTo(7000);
        assertThat(settings.network().bind()).containsExactly("127.0.0.1", "::1");
        assertThat(settings.network().requirepass()).isEqualTo("two words!");
        assertThat(settings.replication().readOnly()).isFalse();
        assertThat(settings.network().outputLimits().pubsub())
                .isEqualTo(new OutputLimit(1 << 20, 2048, 3));
        assertThat(settings.network().outputLimits().normal()).isEqualTo(new OutputLimit(4, 5, 6));
        assertThat(loaded.renames())
                .containsExactly(new Rename("flushall", ""), new Rename("config", "b840fc"));
        assertThat(loaded.warnings()).isEmpty();
        assertThat(loaded.file()).contains("/etc/redis.conf");
    }

    @Test
    void command_line_overrides_stdin_which_overrides_file() {
        InMemoryConfigFiles files =
                new InMemoryConfigFiles(
                        Map.of("/etc/redis.conf", "port 1\ntimeout 1\nhz 1\n"),
                        "timeout 2\nhz 2\n");
        LoadedConfig loaded = read(files, "/etc/redis.conf", "--hz", "3", "-");

        assertThat(loaded.settings().get(List.of("port", "timeout", "hz")).values())
                .containsExactly("1", "2", "3");
    }

    @Test
    void save_lines_accumulate_and_empty_value_resets() {
        assertThat(loadSavePoints("save 60 1\nsave 10 5 1 100\n")).isEqualTo("60 1 10 5 1 100");
        assertThat(loadSavePoints("save \"60 1 10 5\"\n")).isEqualTo("60 1 10 5");
        assertThat(loadSavePoints("save 60 1\nsave \"\"\nsave 7 7\n")).isEqualTo("7 7");
        assertThat(loadSavePoints("")).isEqualTo("3600 1 300 100 60 10000");
    }

    @Test
    void include_is_expanded_in_place() {
        InMemoryConfigFiles files =
                InMemoryConfigFiles.of(
                                "/etc/redis.conf",
                                "hz 1\ninclude /etc/more.conf\ndir /srv\ninclude here.conf\n")
                        .addFile("/etc/more.conf", "hz 2\ntimeout 2\ninclude parts/*.conf\n")
                        .addFile("/home/redis/parts/a.conf", "tcp-keepalive 4\n")
                        .addFile("/home/redis/parts/b.conf", "maxclients 5\n")
                        .addFile("/srv/here.conf", "timeout 3");
        Settings settings = read(files, "/etc/redis.conf").settings();

        assertThat(settings.get(List.of("hz", "timeout", "tcp-keepalive", "maxclients")).values())
                .containsExactly("2", "3", "4", "5");
    }

    @Test
    void missing_include_is_fatal_but_empty_glob_is_not() {
        assertThatThrownBy(() -> load("include /etc/nosuch.conf"))
                .hasMessage(
                        "Fatal error, can't open config file '/etc/nosuch.conf': No such file or directory");
        assertThat(load("include /etc/conf.d/*.conf").warnings()).isEmpty();
        assertThatThrownBy(() -> read(InMemoryConfigFiles.empty(), "nosuch.conf"))
                .hasMessage(
                        "Fatal error, can't open config file '/home/redis/nosuch.conf': No such file or directory");
        assertThatThrownBy(() -> load("include /etc/redis.conf"))
                .hasMessageContaining("Too many nested includes");
    }

    @Test
    void error_quotes_line_and_location() {
        assertThatThrownBy(() -> load("port 7000\n\n  maxclients many  \n"))
                .hasMessage(
                        """

                        *** FATAL CONFIG FILE ERROR (Redis 7.2.11) ***
                        Reading the configuration file, at line 3
                        >>> 'maxclients many'
                        argument couldn't be parsed into an integer
                        (line 3 of /etc/redis.conf)
                        """);
    }

    @Test
    void error_names_source_for_options_includes_and_stdin() {
        assertThatThrownBy(() ->
                        read(
                                InMemoryConfigFiles.of("/etc/redis.conf", "port 1\nhz 2\n"),
                                "/etc/redis.conf",
                                "--nosuch",
                                "1"))
                .hasMessageContainingAll(
                        "at line 4\n>>> 'nosuch \"1\"'\n", "(line 1 of the command-line options)");
        InMemoryConfigFiles included =
                InMemoryConfigFiles.of("/etc/redis.conf", "hz 1\ninclude /etc/more.conf\n")
                        .addFile("/etc/more.conf", "timeout 1\nnosuch 2\n");
        assertThatThrownBy(() -> read(included, "/etc/redis.conf"))
                .hasMessageContainingAll("at line 2\n>>> 'nosuch 2'", "(line 2 of /etc/more.conf)");
        assertThatThrownBy(() -> read(new InMemoryConfigFiles(Map.of(), "hz 1\nport x"), "-"))
                .hasMessageContainingAll("at line 2\n", "(line 2 of standard input)");
    }

    static Stream<Arguments> malformedLines() {
        return Stream.of(
                arguments("nosuch 1", "Bad directive or wrong number of arguments"),
                arguments("nosuch", "Bad directive or wrong number of arguments"),
                arguments("port", "wrong number of arguments"),
                arguments("port 1 2", "wrong number of arguments"),
                arguments("port 65536", "argument must be between 0 and 65535 inclusive"),
                arguments("port 7000x", "argument couldn't be parsed into an integer"),
                arguments("logfile \"open", "Unbalanced quotes in configuration line"),
                arguments("logfile 'a'b", "Unbalanced quotes in configuration line"),
                arguments("daemonize perhaps", "argument must be 'yes' or 'no'"),
                arguments("maxmemory lots", "argument must be a memory value"),
                arguments("maxmemory-clients x", "argument must be a memory or percent value"),
                arguments("unixsocketperm 9", "argument couldn't be parsed as an octal number"),
                arguments("unixsocketperm 1000", "argument must be between 0 and 777 inclusive"),
                arguments(
                        "appendfsync never",
                        "argument(s) must be one of the following: everysec, always, no"),
                arguments("save 60", "Invalid save parameters"),
                arguments("save 0 1", "Invalid save parameters"),
                arguments("replicaof localhost", "wrong number of arguments"),
                arguments("replicaof localhost 65536", "Invalid master port"),
                arguments("dir /nowhere", "No such file or directory"),
                arguments("dbfilename a/b", "dbfilename can't be a path, just a filename"),
                arguments("appendfilename \"\"", "appendfilename can't be empty"),
                arguments("appenddirname a/b", "appenddirname can't be a path, just a dirname"),
                arguments(
                        "client-output-buffer-limit normal 1 2",
                        "Wrong number of arguments in buffer limit configuration."),
                arguments(
                        "client-output-buffer-limit x 1 2 3",
                        "Invalid client class specified in buffer limit configuration."),
                arguments(
                        "oom-score-adj-values 1 2 x",
                        "Invalid oom-score-adj-values, elements must be between -2000 and 2000."),
                arguments(
                        "notify-keyspace-events q",
                        "Invalid event class character. Use 'Ag$lshzxeKEtmdn'."),
                arguments(
                        "bind 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17",
                        "Too many bind addresses specified."),
                arguments(
                        "shutdown-on-sigterm save nosave",
                        "shutdown options SAVE and NOSAVE can't be used simultaneously"),
                arguments(
                        "latency-tracking-info-percentiles 101",
                        "latency-tracking-info-percentiles parameters should sit between [0.0,100.0]"),
                arguments("rename-command nosuch x", "No such command in rename-command"),
                arguments("rename-command get", "Bad directive or wrong number of arguments"),
                arguments("rename-command get SET", "Target command name already exists"),
                arguments("include", "Bad directive or wrong number of arguments"),
                arguments("user", "Bad directive or wrong number of arguments"),
                arguments("loadmodule", "Bad directive or wrong number of arguments"),
                arguments("module.value", "Module config specified without value"),
                arguments(
                        "sentinel monitor a 127.0.0.1 1 1",
                        "sentinel directive while not in sentinel mode"),
                arguments(
                        "list-max-ziplist-value 1 2", "Bad directive or wrong number of arguments"),
                arguments(
                        "hearsay-seed-nodes 127.0.0.1",
                        "'127.0.0.1' is invalid: expected host:port"));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("malformedLines")
    void rejects_malformed_line_with_redis_message(String line, String reason) {
        assertThatThrownBy(() -> load("hz 20\n" + line + "\n"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(
                        "at line 2\n>>> '"
                                + line
                                + "'\n"
                                + reason
                                + "\n(line 2 of /etc/redis.conf)\n");
    }

    @Test
    void rename_command_frees_original_name() {
        assertThat(load("rename-command get \"\"\nrename-command set get\n").renames()).hasSize(2);
        assertThatThrownBy(() -> load("rename-command get \"\"\nrename-command get x\n"))
                .hasMessageContaining("No such command in rename-command");
    }

    @Test
    void warns_that_hz_has_no_effect() {
        assertThat(load("hz 100\n").warnings())
                .containsExactly(
                        "WARNING: 'hz' is accepted without effect: background tasks always run ten times a second.");
        assertThat(load("hz 10\n").warnings()).isEmpty();
    }

    @Test
    void warns_once_per_unimplemented_directive() {
        assertThat(
                        load("""
                        appendonly yes
                        save 60 1
                        save 10 100
                        daemonize no
                        loadmodule /lib/x.so 1 2
                        x.size 5
                        rdbcompression yes
                        syslog-enabled yes
                        """)
                                .warnings())
                .containsExactly(
                        "WARNING: 'loadmodule' is accepted without effect: modules are not supported.",
                        "WARNING: module directives are accepted without effect: modules are not supported.",
                        "WARNING: 'syslog-enabled' is accepted without effect: nothing is sent to syslog; the log goes to logfile or standard output.");
    }

    @Test
    void redacts_passwords_in_user_line_errors() {
        assertThatThrownBy(() -> load("port 7000\nuser app on >secret perhaps\n"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("at line 2\n>>> 'user app (redacted)'\n")
                .hasMessageContaining("Error in user declaration '(redacted)': Syntax error")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> load("user app <secret\n"))
                .hasMessageContaining("Error in user declaration '<(redacted)': The password")
                .hasMessageNotContaining("secret");
        assertThatThrownBy(() -> load("user app on\nuser app off\n"))
                .hasMessageContaining(
                        "Error in user declaration 'app': Duplicate user found. A user can only be defined once in config files");
    }

    /// Most of these lines lack a closing quote.
    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            value = {
                "requirepass \"se cret,              requirepass (redacted)",
                "RequirePass se cret,                RequirePass (redacted)",
                "'requirepass' 'se cret,             'requirepass (redacted)",
                "require-pass secret,                require-pass (redacted)",
                "masterauth \"secret,                masterauth (redacted)",
                "tls-key-file-pass \"secret,         tls-key-file-pass (redacted)",
                "user app on \">secret,              user app (redacted)",
                "sentinel auth-pass main \"secret,   sentinel auth-pass (redacted)"
            })
    void redacts_password_in_malformed_line_error(String line, String redacted) {
        assertThatThrownBy(() -> load("port 7000\n" + line + "\n"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("at line 2\n>>> '" + redacted + "'\n")
                .hasMessageContaining("(line 2 of /etc/redis.conf)")
                .hasMessageNotContaining("cret");
    }

    /// Command names in `user` lines are checked by the node, not by the parser.
    @Test
    void passes_user_lines_to_node_unvalidated() {
        assertThat(load("port 7000\nuser app on +nosuch (~a +get)\n").settings().userLines())
                .containsExactly(
                        new UserLine(
                                "app",
                                List.of("on", "+nosuch", "(~a", "+get)"),
                                "line 2 of /etc/redis.conf"));
    }

    @Test
    void cluster_mode_restricts_databases_replicaof_and_port() {
        LoadedConfig loaded = load("cluster-enabled yes\ndatabases 8\n");
        assertThat(loaded.settings().server().databases()).isEqualTo(1);
        assertThat(loaded.warnings())
                .containsExactly(
                        "WARNING: Changing databases number from 8 to 1 since we are in cluster mode");
        assertThat(load("cluster-enabled yes\n").warnings()).isEmpty();

        assertThatThrownBy(() -> load("cluster-enabled yes\nreplicaof localhost 1\n"))
                .hasMessage(
                        "\n*** FATAL CONFIG FILE ERROR (Redis 7.2.11) ***\nreplicaof directive not allowed in cluster mode\n");
        assertThatThrownBy(() -> load("cluster-enabled yes\nport 55536\n"))
                .hasMessageEndingWith("Your Redis port number must be 55535 or less.");
        assertThat(
                        load("cluster-enabled yes\nport 55536\ncluster-port 1\n")
                                .settings()
                                .cluster()
                                .busPort())
                .isEqualTo(1);
    }

    @Test
    void module_directive_requires_loadmodule() {
        assertThatThrownBy(() -> load("cluster.enabled yes\n"))
                .hasMessageStartingWith(
                        "Module Configuration detected without loadmodule directive");
    }

    @Test
    void collects_sentinel_lines_separately() {
        InMemoryConfigFiles files =
                InMemoryConfigFiles.of(
                        "/etc/sentinel.conf", "port 26379\nsentinel monitor mine 127.0.0.1 1 2\n");
        LoadedConfig loaded =
                RedisConf.readSentinel(
                        CommandLine.parse(List.of("/etc/sentinel.conf")), files, _ -> false);

        assertThat(loaded.sentinel())
                .containsExactly(
                        new DirectiveLine(
                                List.of("sentinel", "monitor", "mine", "127.0.0.1", "1", "2"),
                                "sentinel monitor mine 127.0.0.1 1 2",
                                2,
                                "/etc/sentinel.conf",
                                2));
    }

    @Test
    void parses_seed_nodes_as_host_and_port() {
        assertThat(
                        load("hearsay-seed-nodes 127.0.0.1:27000 [::1]:27001\n")
                                .settings()
                                .cluster()
                                .seedNodes())
                .containsExactly(new HostPort("127.0.0.1", 27000), new HostPort("[::1]", 27001));
    }

    private static String loadSavePoints(String text) {
        return load(text).settings().get(List.of("save")).getOrDefault("save", "?");
    }

    private static LoadedConfig load(String text) {
        return read(InMemoryConfigFiles.of("/etc/redis.conf", text), "/etc/redis.conf");
    }

    private static LoadedConfig read(InMemoryConfigFiles files, String... arguments) {
        List<String> commands = List.of("get", "set", "flushall", "config");
        return RedisConf.read(CommandLine.parse(List.of(arguments)), files, commands::contains);
    }
}
