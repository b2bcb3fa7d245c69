package hearsay.simulations.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.Launcher;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubt.Level;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// Generates the manual's lists of verdicts, doubts and exit codes. Names, levels and codes come
/// from the code, and the meanings of doubts from the resource `doubts.txt`.
class AnswerReferenceTest {
    @Test
    void the_list_of_doubts_is_current() throws IOException {
        Map<String, String> meanings =
                Files.readAllLines(Path.of("src/test/resources/doubts.txt")).stream()
                        .map(line -> line.split(": ", 2))
                        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        assertThat(meanings)
                .containsOnlyKeys(
                        Stream.of(Kind.values())
                                .filter(kind -> kind.level() != Level.ASSUMPTION)
                                .map(Kind::keyword)
                                .toList());

        assertCurrent("Undecided", tableOf(Level.UNDECIDED, meanings));
        assertCurrent("Warnings", tableOf(Level.WARNING, meanings));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sim",
                "replay",
                "run",
                "check protocol",
                "review",
                "search",
                "up",
                "check clients"
            })
    void errors_have_the_same_exit_codes_in_every_command(String name) {
        CommandLine command = Launcher.commandLine();
        for (String word : name.split(" ", -1)) command = command.getSubcommands().get(word);

        assertThat(command.getCommandSpec().exitCodeOnExecutionException())
                .isEqualTo(CommandFailedException.INTERNAL_ERROR);
        assertThat(command.getCommandSpec().exitCodeOnInvalidInput())
                .isEqualTo(CommandFailedException.USAGE);
    }

    @Test
    void the_list_of_verdicts_is_current() throws IOException {
        var table = new StringBuilder("| verdict | exit code | meaning |\n|---|---|---|");
        for (Outcome outcome : List.of(Outcome.values()).reversed())
            table.append(row(outcome.label(), outcome.exitCode(), meaningOf(outcome)));
        assertCurrent("Verdicts", table.toString());
    }

    private static void assertCurrent(String heading, String content) throws IOException {
        var section = GeneratedSection.of("docs/reference/answers.md").under(heading);
        section.rewriteIfRequested(content);

        assertThat(section.read())
                .as("regenerate it with the command in CONTRIBUTING.md, under Documentation")
                .isEqualTo(content);
    }

    private static String meaningOf(Outcome outcome) {
        return switch (outcome) {
            case VIOLATED ->
                    "An [invariant](invariants.md) was violated, a [step](steps.md) failed, or a [limit](limits.md) was exceeded.";
            case UNDECIDED ->
                    "The runs did not do what was asked, or their evidence does not decide.";
            case PASSED -> "All that was asked for was tried, and held in every run.";
        };
    }

    private static String row(Object... cells) {
        return Stream.of(cells)
                .map(String::valueOf)
                .collect(Collectors.joining(" | ", "\n| ", " |"));
    }

    private static String tableOf(Level level, Map<String, String> meanings) {
        var table = new StringBuilder("| name | meaning |\n|---|---|");
        for (Kind kind : Kind.values()) {
            if (kind.level() != level) continue;
            table.append(row("`" + kind.keyword() + "`", meanings.get(kind.keyword())));
        }
        return table.toString();
    }
}
