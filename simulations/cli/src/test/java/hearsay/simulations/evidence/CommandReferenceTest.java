package hearsay.simulations.evidence;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.Launcher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// Generates the synopsis in the command-line reference from the picocli model, and checks that the
/// page is current.
class CommandReferenceTest {

    private static final int LINE_WIDTH = 110;

    /// Options that many commands share, and that the synopsis lists once under a name.
    private record OptionGroup(String name, List<String> options) {}

    private static final List<OptionGroup> GROUPS =
            List.of(
                    new OptionGroup(
                            "CLUSTER",
                            List.of(
                                    "[--askpass]",
                                    "[--dir=DIR]",
                                    "[--on=hosts]",
                                    "[--password=WORD]",
                                    "[--user=NAME]")),
                    new OptionGroup(
                            "SERVER",
                            List.of(
                                    "[--cacert=FILE]",
                                    "[--cert=FILE]",
                                    "[--host=HOST]",
                                    "[--insecure]",
                                    "[--cert-key=FILE]",
                                    "[--port=PORT]",
                                    "[--tls]")));

    @Test
    void the_synopsis_is_current() throws IOException {
        var commands = formatSubcommands(Launcher.commandLine().getCommandSpec(), "");
        var groups =
                GROUPS.stream()
                        .map(group -> wrap(group.name() + ":", group.options()))
                        .collect(joining());
        var synopsis = "```\n" + commands + "\n" + groups + "```";
        var section = GeneratedSection.of("docs/reference/command-line.md");
        section.rewriteIfRequested(synopsis);

        assertThat(section.read())
                .as("regenerate it with the command in CONTRIBUTING.md, under Documentation")
                .isEqualTo(synopsis);
    }

    private static String formatSubcommands(CommandSpec parent, String prefix) {
        return parent.subcommands().values().stream()
                .distinct() // A command is listed once for each of its aliases.
                .map(CommandLine::getCommandSpec)
                .filter(command -> !command.usageMessage().hidden())
                .map(command -> {
                    var name = prefix + command.name();
                    return wrap(name, argumentTokens(command))
                            + formatSubcommands(command, name + " ");
                })
                .collect(joining());
    }

    private static List<String> argumentTokens(CommandSpec command) {
        var tokens = new ArrayList<String>();
        for (var parameter : command.positionalParameters()) {
            if (parameter.hidden()) continue;
            var label = parameter.paramLabel() + (parameter.isMultiValue() ? "..." : "");
            tokens.add(parameter.arity().min() == 0 ? "[" + label + "]" : label);
        }
        // Sorted, because reflection does not guarantee the order in which options are declared.
        command.options().stream()
                .filter(option -> !option.hidden() && !option.usageHelp() && !option.versionHelp())
                .filter(option -> !option.longestName().equals("--json"))
                .map(CommandReferenceTest::format)
                .sorted()
                .forEach(tokens::add);
        for (var group : GROUPS) {
            if (!tokens.containsAll(group.options())) continue;
            tokens.removeAll(group.options());
            tokens.add("[" + group.name() + "]");
        }
        return tokens;
    }

    private static String format(OptionSpec option) {
        var text = option.longestName();
        if (option.arity().max() > 0)
            text += (option.arity().min() == 0 ? "[=%s]" : "=%s").formatted(option.paramLabel());
        return option.required() ? text : "[" + text + "]";
    }

    private static String wrap(String name, List<String> tokens) {
        var text = new StringBuilder(name);
        int lineStart = 0;
        for (var token : tokens) {
            if (text.length() - lineStart + token.length() >= LINE_WIDTH) {
                lineStart = text.length() + 1;
                text.append("\n   ");
            }
            text.append(' ').append(token);
        }
        return text.append('\n').toString();
    }
}
