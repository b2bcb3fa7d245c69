package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.console.ProgramName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UsageErrorsTest {

    @TempDir private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "up --port -1",
                "up --yaml",
                "wait ready",
                "up --managed --sentinels 3",
                "up --old-connections silent",
                "fault drop-replies",
                "fault delay-reply",
                "fault silence --command INCRR",
                "log start --capacity 0",
                "up --cluster maybe",
                "up --sentinels 3 --jvms 1",
                "cluster reshard --port 70000 --to 1 --slots 1",
                "review --port 1 --cacert x"
            })
    void usage_error_exits_with_2(String command) {
        var arguments =
                Stream.concat(Stream.of(command.split(" ", -1)), Stream.of("--dir=" + directory));

        var result = CliResult.run(arguments.toArray(String[]::new));

        assertThat(result.exitCode()).as(result.output()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "start, up",
        "Start --port 7000, up",
        "migrate, cluster reshard",
        "cluster migrate, cluster reshard",
        "reshrad, cluster reshard",
        "protocol, check protocol",
        "check protocl, check protocol",
        "statsu, status",
        "calibrate, check calibrate",
        "add, cluster add",
        "remove 7000, cluster remove",
        "reshard --to 7001 --slots 1, cluster reshard",
        "rebalance, cluster rebalance",
        "fix, cluster fix",
        "clients jedis, check clients",
        "claims, check claims",
        "claim R01, check claim",
        "commands start, log",
        "hosts --drain b, host list",
        "experiment kill-master, run",
        "simulate kill-master, sim"
    })
    void unknown_command_suggests_the_listed_one_that_it_means(String typed, String meant) {
        var result = CliResult.run(typed.split(" ", -1));

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.output())
                .contains("Did you mean: " + ProgramName.NAME + " " + meant + "\n");
    }

    @ParameterizedTest
    @CsvSource({
        "sim calm --threads 3 --all, --parallel",
        "sim --law sums-stay=off calm, --invariant",
        "run --at-once=3 calm, --parallel",
        "cluster fix --key node.key --tls, --cert-key",
        "replay 1 calm --from 5s, --since",
        "fault silence --user app, --client-user",
        "log list --user app, --client-user",
        "check clients --watch 12s ioredis, --recovery-timeout",
        "host list --drain b, hearsay host drain",
        "host list --remove=b, hearsay host remove"
    })
    void unknown_option_suggests_the_one_that_it_means(String typed, String meant) {
        var result = CliResult.run(typed.split(" ", -1));

        assertThat(result.exitCode()).isIn(2, 64);
        assertThat(result.output()).contains("Did you mean: " + meant + "\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--real 7001", "--real=7001"})
    void unknown_directive_of_up_suggests_the_option_that_it_means(String option) {
        var arguments =
                Stream.concat(
                        Stream.of("up", "--dir=" + directory), Stream.of(option.split(" ", -1)));

        var result = CliResult.run(arguments.toArray(String[]::new));

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.output()).contains("Did you mean: --real-ports");
    }

    @Test
    void an_option_that_the_command_lacks_is_not_suggested() {
        assertThat(CliResult.run("status", "--threads", "2").output())
                .startsWith("Unknown options")
                .doesNotContain("--parallel");
    }

    @Test
    void unknown_command_without_a_meaning_gets_no_guess() {
        assertThat(CliResult.run("xylophone").output())
                .startsWith("There is no command 'xylophone'.")
                .doesNotContain("Did you mean");
    }

    @Test
    void port_of_serve_out_of_range_is_a_usage_error() {
        var result = CliResult.run("serve", "--port", "99999");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.output()).contains("--port", "99999");
    }

    @ParameterizedTest
    @CsvSource({
        "no-such-client, is not a known client",
        "jedis@../1, expected a version",
        "jedis jedis, two clients have the name",
        "--package none=1, no selected client has the package",
        "--driver missing.conf, there is no such file",
        "--situation none-*, matches no situation",
        "--settings best, --settings must be",
        "--recovery-timeout 5, --recovery-timeout: '5' is not a duration",
        "--recovery-timeout 1s, --recovery-timeout must be a time",
        "--parallel 0, --parallel must be",
        "--compare missing.json, expected the results.json",
        "--server /no/such/server, There is no program",
        "--app ring, --app must be one of",
        "--app managed --situation cluster-*, None of these situations",
        "--port 7000, --port needs --app"
    })
    void bad_arguments_of_clients_are_usage_errors(String arguments, String message) {
        var result = CliResult.run(("check clients " + arguments).split(" ", -1));

        assertThat(result.exitCode())
                .as(result.output())
                .isEqualTo(arguments.contains("missing.") ? 64 : 2);
        assertThat(result.output()).contains(message);
    }

    @Test
    void an_output_directory_is_checked_before_any_seed_runs() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));

        var result =
                CliResult.run(
                        "sim",
                        "kill-master",
                        "--seeds",
                        "3",
                        "--out",
                        file.resolve("plots").toString());

        assertThat(result.output()).startsWith("--out: " + file + " is not a directory");
    }

    @Test
    void printed_commands_quote_the_directory() {
        assertThat(CliResult.run("status", "--dir", "no cluster's").output())
                .contains("--dir 'no cluster'\\''s'");
    }

    @Test
    void testkit_has_a_help_text() {
        assertThat(CliResult.run("testkit", "--help").assertSuccess()).contains("Maven repository");
    }
}
