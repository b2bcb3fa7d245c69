package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.process.ProcessDirectory;
import hearsay.simulations.launcher.program.NodeKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpDirectivesTest {

    @Test
    void parses_directive_names_and_values() {
        assertThat(
                        parse(
                                List.of(
                                        "--cluster-node-timeout",
                                        "2000",
                                        "--save",
                                        "",
                                        "--client-output-buffer-limit",
                                        "normal",
                                        "0",
                                        "0",
                                        "0")))
                .containsExactly(
                        List.of("cluster-node-timeout", "2000"),
                        List.of("save", ""),
                        List.of("client-output-buffer-limit", "normal", "0", "0", "0"));
    }

    @Test
    void requirepass_adds_masterauth() {
        assertThat(parse(List.of("--requirepass", "secret")))
                .contains(List.of("masterauth", "secret"));
    }

    @Test
    void masterauth_uses_password_of_masteruser() {
        assertThat(
                        parse(
                                List.of(
                                        "--requirepass",
                                        "secret",
                                        "--user",
                                        "repl on >first >word +@all",
                                        "--masteruser",
                                        "repl")))
                .contains(List.of("masterauth", "word"))
                .doesNotContain(List.of("masterauth", "secret"));
        assertRejected("--masteruser repl needs --masterauth", "--masteruser", "repl");
    }

    @Test
    void splits_quoted_user_rules_and_adds_launcher_user() {
        var directives = parse(List.of("--user", "app on >secret +@all"));
        assertThat(directives).containsExactly(List.of("user", "app", "on", ">secret", "+@all"));
        var launcherAccess = LauncherUser.addTo(directives).orElseThrow();
        assertThat(directives)
                .contains(
                        List.of("masteruser", launcherAccess.user()),
                        List.of("masterauth", launcherAccess.password()));
    }

    @Test
    void redis_cli_command_uses_enabled_user() {
        assertThat(redisCliAuthOptions("--requirepass secret")).isEqualTo("--askpass");
        assertThat(redisCliAuthOptions("--requirepass secret", "--user", "app on >word +@all"))
                .isEqualTo("--askpass");
        assertThat(
                        redisCliAuthOptions(
                                "--requirepass secret",
                                "--user",
                                "default off",
                                "--user",
                                "app on >word +@all"))
                .isEqualTo("--user app --askpass");
        assertThat(redisCliAuthOptions("--user", "app on >word +@all")).isEmpty();
    }

    private static String redisCliAuthOptions(String first, String... extraArgs) {
        var args = new ArrayList<>(List.of(first.split(" ")));
        args.addAll(List.of(extraArgs));
        return new RedisCliCommand(new ClusterDirectoryOption(), _ -> "127.0.0.1")
                .forNodes(7000, false, parse(args))
                .substring("redis-cli -p 7000".length())
                .strip();
    }

    @Test
    void rejects_unknown_reserved_and_valueless_directives() {
        assertRejected("neither an option", "--master", "3");
        assertRejected("neither an option", "word");
        assertRejected("needs a value", "--cluster-node-timeout");
        assertRejected("up sets it for each node", "--cluster-enabled", "no");
    }

    @Test
    void quotes_values_with_spaces_in_redis_conf(@TempDir Path path) throws IOException {
        var nodeDirectory = new ProcessDirectory(path.resolve("7000"));
        nodeDirectory.create(
                List.of(
                        List.of("port", "7000"),
                        List.of("save", ""),
                        List.of("requirepass", "a \"b\\")));
        assertThat(Files.readAllLines(nodeDirectory.configFile()))
                .endsWith("port 7000", "save \"\"", "requirepass \"a \\\"b\\\\\"");
    }

    private static void assertRejected(String reason, String... args) {
        assertThatThrownBy(() -> parse(List.of(args)))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void a_real_server_may_get_a_directive_that_our_nodes_do_not_know() {
        assertThat(
                        UpDirectives.complete(
                                UpDirectives.parse(List.of("--newer", "1")), NodeKind.REDIS_SERVER))
                .containsExactly(List.of("newer", "1"));
    }

    private static List<List<String>> parse(List<String> args) {
        return UpDirectives.complete(UpDirectives.parse(args), NodeKind.HEARSAY);
    }
}
