package hearsay.simulations;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class JsonOutputTest {

    /// Commands that have no result to report. `serve` always prints JSON.
    private static final Set<String> WITHOUT_RESULT =
            Set.of(
                    "node",
                    "sentinel",
                    "testkit",
                    "completion",
                    "host",
                    "serve",
                    "cluster",
                    "check",
                    "dev",
                    "dev compare");

    @TempDir private Path directory = Path.of("");

    @Test
    void every_command_with_a_result_has_the_option() {
        assertThat(commandsWithoutOption(AllCommands.commandLine().getCommandSpec(), ""))
                .isSubsetOf(WITHOUT_RESULT);
    }

    private static List<String> commandsWithoutOption(CommandSpec parent, String prefix) {
        List<String> names = new ArrayList<>();
        for (CommandLine subcommand : parent.subcommands().values()) {
            CommandSpec command = subcommand.getCommandSpec();
            if (command.usageMessage().hidden()) continue;
            if (command.findOption("--json") == null) names.add(prefix + command.name());
            names.addAll(commandsWithoutOption(command, prefix + command.name() + " "));
        }
        return names;
    }

    @Test
    void a_failure_is_an_error_object_with_the_exit_code() {
        var result = JsonResult.run("status", "--dir", directory.toString());

        assertThat(result.exitCode()).isEqualTo(3);
        assertThat(result.json().query("/error/exitCode")).isEqualTo(3);
        assertThat(result.json().query("/error/message")).asString().startsWith("No cluster in");
        assertThat(result.errors()).startsWith("No cluster in");
    }

    @Test
    void a_command_line_that_cannot_be_parsed_is_an_error_object() {
        var result = JsonResult.run("kill", "--no-such-option", "7000");

        assertThat(result.json().query("/error/exitCode")).isEqualTo(2);
    }

    @Test
    void text_goes_to_standard_error() {
        var result = JsonResult.run("check", "claims");

        assertThat(result.json().query("/claims/0/id")).isNotNull();
        assertThat(result.errors()).contains("Test one:");
    }

    @Test
    void only_the_named_command_is_inspected_at_startup() {
        assertThat(Launcher.commandLineFor("crash", "7000").getSubcommands())
                .containsOnlyKeys("kill", "crash");
        assertThat(Launcher.commandLineFor("completion", "bash").getSubcommands())
                .containsKeys("up", "sim");
    }
}
