package hearsay.simulations.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.Launcher;
import hearsay.simulations.answer.Outcome;
import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.doubt.Doubt.Level;
import hearsay.simulations.doubt.StrictLevel;
import hearsay.simulations.review.verdict.ReviewVerdict;
import hearsay.simulations.specification.ProtocolCommand;
import hearsay.simulations.syntax.InvalidScenarioException;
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

/// Generates the manual's lists of verdicts, doubts, strict levels and exit codes. Names, levels
/// and codes come from the code, and the meanings of doubts from the resource `doubts.txt`.
class AnswerReferenceTest {
    @Test
    void the_list_of_doubts_is_current() throws IOException {
        Map<String, String> meanings =
                Files.readAllLines(Path.of("src/test/resources/doubts.txt")).stream()
                        .map(line -> line.split(": ", 2))
                        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        assertThat(meanings).containsOnlyKeys(Stream.of(Kind.values()).map(Kind::keyword).toList());

        String tables =
                Stream.of(Level.values())
                        .map(level -> tableOf(level, meanings))
                        .collect(Collectors.joining("\n\n"));
        assertCurrent("Doubts", tables);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sim", "replay", "run", "check protocol", "review", "search"})
    void an_internal_error_does_not_exit_like_a_violation(String name) {
        CommandLine command = Launcher.commandLine();
        for (String word : name.split(" ", -1)) command = command.getSubcommands().get(word);

        assertThat(command.getCommandSpec().exitCodeOnExecutionException())
                .isEqualTo(CommandFailedException.INTERNAL_ERROR);
    }

    @Test
    void the_list_of_verdicts_is_current() throws IOException {
        var table = new StringBuilder("| verdict | meaning |\n|---|---|");
        for (Outcome outcome : List.of(Outcome.values()).reversed())
            table.append(row(outcome.label(), meaningOf(outcome)));
        assertCurrent("Verdicts", table.toString());
    }

    @Test
    void the_list_of_strict_levels_is_current() throws IOException {
        List<String> keywords = List.of("false", "true", "all");
        assertThat(keywords.stream().map(StrictLevel::parse)).containsExactly(StrictLevel.values());

        var table = new StringBuilder("| level | makes a scenario undecided for |\n|---|---|");
        for (String keyword : keywords)
            table.append(row("`" + keyword + "`", warningsRejectedBy(StrictLevel.parse(keyword))));
        assertCurrent("Strict levels", table.toString());
    }

    @Test
    void the_list_of_exit_codes_is_current() throws IOException {
        var table =
                new StringBuilder(
                        "| verdict | `sim`, `replay`, `run` | `check protocol` |\n|---|---|---|");
        for (Outcome outcome : Outcome.values())
            table.append(
                    row(outcome.label(), outcome.exitCode(), ProtocolCommand.exitCodeOf(outcome)));

        table.append(
                "\n\n| verdict of [`review`](../guides/review.md#verdicts) | code |\n|---|---|");
        for (ReviewVerdict verdict : ReviewVerdict.values())
            table.append(row(verdict.text(), verdict.exitCode()));

        assertCurrent("Exit codes", table + "\n\n" + tableOfErrors());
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
            case INCONCLUSIVE ->
                    "What the scenario set out to try did not happen. Correct the scenario.";
            case UNDECIDED ->
                    "A limit, step or invariant lacks its evidence, or a [strict level](#strict-levels) rejects a warning. The reason may ask for more seeds or a longer run.";
            case PASSED -> "None of these happened.";
        };
    }

    private static String warningsRejectedBy(StrictLevel level) {
        List<Kind> warnings =
                Stream.of(Kind.values()).filter(kind -> kind.level() == Level.WARNING).toList();
        if (warnings.stream().noneMatch(level::rejects)) return "no warning";
        if (warnings.stream().allMatch(level::rejects)) return "every warning";
        return warnings.stream()
                .filter(level::rejects)
                .map(kind -> "`" + kind.keyword() + "`")
                .collect(Collectors.joining(", "));
    }

    private static String tableOfErrors() {
        String exceptions =
                Launcher.commandLine().getSubcommands().values().stream()
                        .map(CommandLine::getCommandSpec)
                        .filter(command -> !command.usageMessage().hidden())
                        .filter(command ->
                                command.exitCodeOnInvalidInput()
                                        == InvalidScenarioException.EXIT_CODE)
                        .map(command -> "`" + command.name() + "`")
                        .distinct()
                        .collect(Collectors.joining(", "));
        return "| error | code |\n|---|---|"
                + row(
                        "The command line is invalid.",
                        "%s, but %s for %s"
                                .formatted(
                                        CommandFailedException.USAGE,
                                        InvalidScenarioException.EXIT_CODE,
                                        exceptions))
                + row("This directory has no cluster.", CommandFailedException.NO_CLUSTER)
                + row(
                        "A scenario or a protocol test is invalid, or its run does not fit in the heap.",
                        InvalidScenarioException.EXIT_CODE)
                + row(
                        "Output cannot be written, memory has run out elsewhere, or Java cannot start for a command that gives a verdict.",
                        CommandFailedException.INTERNAL_ERROR);
    }

    private static String row(Object... cells) {
        return Stream.of(cells)
                .map(String::valueOf)
                .collect(Collectors.joining(" | ", "\n| ", " |"));
    }

    private static String tableOf(Level level, Map<String, String> meanings) {
        var table =
                new StringBuilder("### " + headingOf(level) + "\n\n| name | meaning |\n|---|---|");
        for (Kind kind : Kind.values()) {
            if (kind.level() != level) continue;
            table.append(row("`" + kind.keyword() + "`", meanings.get(kind.keyword())));
        }
        return table.toString();
    }

    private static String headingOf(Level level) {
        return switch (level) {
            case INCONCLUSIVE -> "Reasons for an inconclusive verdict";
            case UNDECIDED -> "Reasons for an undecided verdict";
            case WARNING -> "Warnings";
            case ASSUMPTION -> "Assumptions";
        };
    }
}
