package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.AllCommands;
import hearsay.simulations.CliResult;
import hearsay.simulations.Launcher;
import hearsay.simulations.evidence.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@DisplayName("hearsay --help")
class HelpPageTest {

    private static final Pattern COMMAND =
            Pattern.compile("(?m)^(?:[A-Z][a-z]+ +| {10})([a-z]+) +[A-Z]");

    private static final Pattern EXAMPLE = Pattern.compile("hearsay ([^#\\n]+)");
    private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|\\S+");

    private final CommandLine parser = AllCommands.commandLine();
    private final String page = parser.getUsageMessage();

    @Test
    void fits_on_one_screen() {
        List<String> lines = page.lines().toList();
        assertThat(lines).hasSizeLessThanOrEqualTo(40);
        assertThat(lines).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
    }

    @Test
    void lists_at_most_22_commands_and_their_help_leads_to_the_others() {
        var commands =
                Launcher.commandLine().getSubcommands().entrySet().stream()
                        .filter(entry -> !entry.getValue().getCommandSpec().usageMessage().hidden())
                        .map(entry -> entry.getValue().getCommandName())
                        .distinct()
                        .toList();
        var listed = COMMAND.matcher(page).results().map(match -> match.group(1)).toList();
        assertThat(listed).hasSizeLessThanOrEqualTo(22).isSubsetOf(commands);
        var help = new StringBuilder(page);
        for (String name : List.of("fault", "host", "run"))
            help.append(CliResult.run(name, "--help").assertSuccess());
        for (String name : commands)
            if (!listed.contains(name)) assertThat(help).containsPattern("\\b" + name + "\\b");
    }

    /// Finds a subcommand without its group after the program's name, or after a placeholder for
    /// it.
    @Test
    void messages_name_a_subcommand_with_its_group() throws IOException {
        var ungrouped =
                Pattern.compile(
                        "(NAME\\s*\\+ \"|%(\\d\\$)?s|\\./hearsay|NAME}) (add|remove|reshard|rebalance|fix|claim)[ %\"`]");
        List<String> found = new ArrayList<>();
        for (Path sources : Checkout.sourceDirectories()) {
            if (!Files.isDirectory(sources.resolve("main"))) continue;
            try (var files = Files.walk(sources.resolve("main"))) {
                for (Path file :
                        files.filter(each -> each.toString().matches(".*[.](java|conf|js)"))
                                .toList())
                    ungrouped
                            .matcher(Files.readString(file).replaceAll("(?m)^\\s*//.*", ""))
                            .results()
                            .forEach(match -> found.add(file.getFileName() + ": " + match.group()));
            }
        }

        assertThat(found).isEmpty();
    }

    @Test
    void begins_with_an_example_of_each_use() {
        String beginning = String.join("\n", page.lines().limit(7).toList());

        assertThat(parseExamples(beginning.substring(beginning.indexOf("Launch"))))
                .containsExactly("up", "sim", "check", "protocol");
    }

    @Test
    void the_help_of_every_command_has_a_valid_example() {
        parser.getSubcommands().values().forEach(this::assertHasExample);
    }

    private void assertHasExample(CommandLine command) {
        var usage = command.getCommandSpec().usageMessage();
        String name = command.getCommandName();
        // A node and a Sentinel print their own help.
        if (usage.hidden() || name.equals("node") || name.equals("sentinel")) return;
        assertThat(parseExamples(String.join("\n", usage.footer())))
                .as("the examples of %s", name)
                .contains(name);
        command.getSubcommands().values().forEach(this::assertHasExample);
    }

    /// Parses the examples in a text, and returns the names of the commands that they call.
    private List<String> parseExamples(String text) {
        var names = new ArrayList<String>();
        for (MatchResult example : EXAMPLE.matcher(text).results().toList()) {
            String[] words =
                    WORD.matcher(example.group(1))
                            .results()
                            .map(word -> word.group().replace("\"", ""))
                            .toArray(String[]::new);
            parser.parseArgs(words).asCommandLineList().stream()
                    .skip(1)
                    .forEach(command -> names.add(command.getCommandName()));
        }
        return names;
    }

    @Test
    void the_help_of_fault_lists_the_faults() {
        assertThat(CliResult.run("fault", "--help").assertSuccess())
                .contains("Client faults:", "isolate, halves");
    }

    @Test
    void run_does_not_take_a_scenario_for_a_command() {
        assertThat(
                        Launcher.commandLine()
                                .parseArgs("run", "kill-master")
                                .subcommand()
                                .hasMatchedPositional(0))
                .isTrue();
    }

    @Test
    void experiment_help_has_one_line_per_subcommand() {
        var experiment = Objects.requireNonNull(parser.getSubcommands().get("dev"));
        var list =
                experiment
                        .getUsageMessage()
                        .lines()
                        .dropWhile(line -> !line.equals("Commands:"))
                        .skip(1)
                        .takeWhile(line -> !line.isEmpty());
        assertThat(list).hasSameSizeAs(experiment.getSubcommands().keySet());
    }

    @Test
    void every_experiment_has_help_option() {
        var experiment = Objects.requireNonNull(parser.getSubcommands().get("dev"));
        assertThat(experiment.getSubcommands().values())
                .isNotEmpty()
                .allSatisfy(entry -> assertThat(entry.getUsageMessage()).contains("--help"));
    }
}
