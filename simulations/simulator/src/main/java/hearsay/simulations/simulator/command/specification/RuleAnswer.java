package hearsay.simulations.simulator.command.specification;

import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.answer.Findings;
import hearsay.simulations.simulator.answer.Headline;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.answer.Tone;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.command.specification.RuleResult.Status;
import hearsay.simulations.simulator.output.report.AnswerText;
import hearsay.simulations.simulator.world.doubt.Doubt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The answer of `check protocol`.
///
/// @param showsAll true to list every test, however many there are
record RuleAnswer(RuleTable table, boolean showsAll) {

    /// In a longer table, the tests that pass or do not apply would bury the failures.
    private static final int MAX_SHORT_TABLE = 16;

    private static final int MAX_NAMED_TESTS = 3;

    Answer toAnswer() {
        List<Answer.Row> rows =
                new ArrayList<>(shownRows().stream().map(RuleAnswer::toRow).toList());
        if (!rows.isEmpty())
            rows.addFirst(
                    Answer.Row.plain(
                            Stream.concat(
                                            Stream.of(""),
                                            table.servers().stream().map(ServerColumn::label))
                                    .toList()));
        return new Answer(
                headline(),
                rows,
                new Findings(List.of(), List.of(), List.of(), List.of()),
                withoutExplainedGaps());
    }

    /// The reason why a test is undecided is shown with that test, and not again below all of them.
    private Verdict withoutExplainedGaps() {
        Verdict verdict = table.verdict();
        if (testsWith(RuleTable.Cell::needsEvidence).isEmpty()) return verdict;
        Doubt.Kind repeated =
                table.servers().getFirst().isBaseline()
                        ? Doubt.Kind.NO_RESULT
                        : Doubt.Kind.UNDECIDED_CHECK;
        return verdict.without(
                verdict.doubts().stream().filter(doubt -> doubt.kind() == repeated).toList());
    }

    AnswerText toText() {
        List<String> explanations = new ArrayList<>();
        for (RuleTable.Row row : shownRows())
            for (int server = 0; server < row.cells().size(); server++)
                explain(row, server).ifPresent(explanations::add);
        var text = new AnswerText(toAnswer(), showsAll).evidence(String.join("\n", explanations));
        if (!RuleTable.hasNoRun(table.rows()))
            text.footer(table.describeServers() + (listsEveryTest() ? "" : " Add --all for more."));
        return text.footer(table.summary());
    }

    private Headline headline() {
        Verdict verdict = table.verdict();
        boolean isComparison = table.servers().getFirst().isBaseline();
        List<String> known = testsWith(cell -> cell.result().status().isKnownFailure());
        if (verdict.outcome() == Outcome.PASSED && !isComparison && !known.isEmpty())
            return new Headline(
                    Tone.CAUTION,
                    "PASSED WITH KNOWN FAILURES",
                    describe(known, "showed a known bug or difference"));
        if (verdict.outcome() == Outcome.PASSED)
            return Headline.ofPass(
                    /* hasCriteria= */ true, List.of(), verdict, describePass(isComparison));
        Outcome outcome = verdict.outcome();
        List<String> tests = testsWith(cell -> cell.outcome() == outcome);
        if (outcome == Outcome.VIOLATED)
            return new Headline(
                    Tone.BAD,
                    isComparison ? "REGRESSION" : "FAILED",
                    describe(tests, isComparison ? "did worse than on the baseline" : "failed"));
        return new Headline(
                Tone.CAUTION,
                outcome.name(),
                tests.isEmpty()
                        ? Headline.explainFailure(verdict)
                        : describe(tests, tests.size() == 1 ? "is undecided" : "are undecided"));
    }

    private String describePass(boolean isComparison) {
        if (isComparison) return "No test does worse than on the baseline.";

        int passed = testsWith(cell -> cell.result().status() != Status.NOT_APPLICABLE).size();
        return "%s of %s tests passed%s."
                .formatted(
                        passed,
                        table.rows().size(),
                        passed < table.rows().size() ? ", and the others do not apply" : "");
    }

    private String describe(List<String> tests, String result) {
        String names = tests.stream().limit(MAX_NAMED_TESTS).collect(Collectors.joining(", "));
        return "%s of %s tests %s: %s%s."
                .formatted(
                        tests.size(),
                        table.rows().size(),
                        result,
                        names,
                        tests.size() > MAX_NAMED_TESTS ? " and others" : "");
    }

    private List<String> testsWith(Predicate<RuleTable.Cell> condition) {
        return table.rows().stream()
                .filter(row -> row.cells().stream().anyMatch(condition))
                .map(row -> row.test().name())
                .toList();
    }

    private boolean listsEveryTest() {
        return showsAll || table.rows().size() <= MAX_SHORT_TABLE;
    }

    private List<RuleTable.Row> shownRows() {
        return table.rows().stream()
                .filter(row ->
                        listsEveryTest() || row.cells().stream().anyMatch(RuleAnswer::isNotable))
                .toList();
    }

    private static boolean isNotable(RuleTable.Cell cell) {
        return cell.outcome() != Outcome.PASSED
                || (cell.result().status() != Status.NOT_APPLICABLE
                        && !cell.explanation().isEmpty());
    }

    private static Answer.Row toRow(RuleTable.Row row) {
        var results =
                row.cells().stream()
                        .map(cell -> new Answer.Cell(cell.label(), Tone.of(cell.outcome())));
        return new Answer.Row(
                Stream.concat(Stream.of(Answer.Cell.plain(row.test().name())), results).toList());
    }

    private Optional<String> explain(RuleTable.Row row, int column) {
        RuleTable.Cell cell = row.cells().get(column);
        ServerColumn server = table.servers().get(column);
        boolean isFailure = cell.result().status().compareTo(Status.UNDECIDED) >= 0;
        boolean isNews =
                isNotable(cell)
                        && !(cell.result().status().isKnownFailure()
                                && cell.outcome() == Outcome.PASSED);
        if (cell.explanation().isEmpty()
                || (server.isBaseline() && !isFailure)
                || !(listsEveryTest() || isNews)) return Optional.empty();
        String text = cell.explanation();
        if (cell.failure().isPresent())
            text =
                    String.join(
                            "\n",
                            "rule: " + row.test().scenario().description(),
                            text,
                            cell.failure().get().toText(),
                            "see it: " + cell.command());
        return Optional.of(
                "%s, %s: %s\n%s"
                        .formatted(row.test().name(), server.label(), cell.word(), text.indent(4)));
    }
}
