package hearsay.simulations.simulator.output.report;

import hearsay.simulations.console.Table;
import hearsay.simulations.console.Terminal;
import hearsay.simulations.console.TerminalWriter;
import hearsay.simulations.faults.text.ControlCharacters;
import hearsay.simulations.simulator.answer.Answer;
import hearsay.simulations.simulator.answer.Course;
import hearsay.simulations.simulator.answer.Headline;
import hearsay.simulations.simulator.answer.TimelineText;
import hearsay.simulations.simulator.experiment.rerun.SecondRuns;
import hearsay.simulations.simulator.experiment.runner.VariantResults;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Lays out an [Answer] for a terminal. Unless it shows all, it should fit in 24 lines of 100
/// columns.
public final class AnswerText {

    private static final int SCREEN_LINES = 24;
    private static final int USUAL_TIMELINE_ROWS = 7;
    private static final Terminal SCREEN = new Terminal(100, false);

    private Answer answer;
    private final boolean showsAll;
    private final List<Table> tables = new ArrayList<>();
    private final List<String> footer = new ArrayList<>();
    private Optional<String> origin = Optional.empty();
    private int screenLines = SCREEN_LINES;
    private boolean countsInvariants;
    private String evidence = "";

    public AnswerText(Answer answer, boolean showsAll) {
        this.answer = answer;
        this.showsAll = showsAll;
    }

    public static AnswerText of(RunResult result, boolean showsAll) {
        var text = new AnswerText(Answer.of(result), showsAll);
        if (showsAll) text.table(RunMetricTable.of(result));
        return text.invariantsOf(result.scenario());
    }

    public static AnswerText of(VariantResults results, boolean showsAll) {
        var text = new AnswerText(results.answer(), showsAll);
        var violations = new ViolationTable(results.runs());
        if (!violations.isEmpty()) text.evidence(violations.toString());
        if (showsAll) text.table(new MetricTable(results.runs()).toTable());
        return text.invariantsOf(results.scenario());
    }

    private AnswerText invariantsOf(Scenario scenario) {
        if (showsAll) tables.addAll(answer.verdict().details());
        countsInvariants = true;
        List<String> unchecked = scenario.uncheckedInvariants();
        return unchecked.isEmpty() || showsAll
                ? this
                : footer("Not checked: " + String.join(", ", unchecked));
    }

    /// Adds the report of a failed step or a violated invariant, which follows the limits.
    public AnswerText evidence(String lines) {
        evidence += lines;
        return this;
    }

    public AnswerText secondRuns(SecondRuns runs) {
        answer = runs.addTo(answer);
        return this;
    }

    /// Adds a table, which follows the warnings.
    public AnswerText table(Table table) {
        tables.add(table);
        return this;
    }

    /// Adds a closing line about what was run, or how to repeat it.
    public AnswerText footer(String line) {
        footer.add(line);
        return this;
    }

    /// Adds the closing line of a command that has `--all`.
    public AnswerText origin(String whatRan) {
        origin = Optional.of(whatRan);
        return this;
    }

    /// Leaves room on the screen for lines that the caller prints afterwards.
    public AnswerText followedBy(int lineCount) {
        screenLines -= lineCount;
        return this;
    }

    public void print(PrintWriter out) {
        TerminalWriter.printControl(out, format(Terminal.of(out)));
        out.flush();
    }

    /// Returns the text, whose only control sequences are the colours of its label.
    public String format(Terminal terminal) {
        if (showsAll) return join(blocks(terminal, answer.timeline()), "\n");
        // The timeline gets the rows that the rest leaves on a screen of the usual width. If those
        // are few, the empty lines go. An answer that is too long anyway gives it all that it may
        // have.
        List<String> rest = blocks(SCREEN, TimelineText.NONE);
        int headingRows = rowsOf(SCREEN.wrap(answer.timelineHeading()));
        int spacedRoom = screenLines - rowsOf(join(rest, "\n")) - headingRows - 1;
        int denseRoom = screenLines - rowsOf(join(rest, "")) - headingRows;
        int wanted =
                Math.min(
                        USUAL_TIMELINE_ROWS,
                        rowsOf(wrap(shorten(Course.MAX_ROWS).format(), SCREEN)));
        if (spacedRoom >= (wanted == 0 ? -1 : wanted))
            return join(blocks(terminal, shorten(spacedRoom)), "\n");
        if (denseRoom >= Math.min(1, wanted)) return join(blocks(terminal, shorten(denseRoom)), "");
        return join(blocks(terminal, shorten(Course.MAX_ROWS)), "\n");
    }

    private TimelineText shorten(int rows) {
        return answer.timeline()
                .shortened(Math.min(rows, Course.MAX_ROWS), line -> rowsOf(SCREEN.wrap(line)));
    }

    private static String join(List<String> blocks, String separator) {
        return String.join(separator, blocks);
    }

    private static int rowsOf(String text) {
        return (int) text.lines().count();
    }

    private List<String> blocks(Terminal terminal, TimelineText timeline) {

        List<String> blocks = new ArrayList<>();

        blocks.add(formatTable(terminal));
        blocks.add(terminal.wrap(evidence));
        if (!timeline.isEmpty())
            blocks.add(terminal.wrap(answer.timelineHeading()) + wrap(timeline.format(), terminal));
        blocks.add(wrap(answer.findings().main(), terminal));
        blocks.add(wrap(answer.warnings(), terminal));
        if (showsAll) blocks.add(wrap(answer.details(), terminal));
        tables.forEach(table -> blocks.add(table.format(terminal.columns())));
        blocks.add(
                wrap(
                        Stream.concat(answer.premises().stream(), closingLines().stream()).toList(),
                        terminal));
        blocks.removeIf(String::isEmpty);
        blocks.replaceAll(ControlCharacters::escape);
        blocks.addFirst(formatHeadline(terminal));
        return blocks;
    }

    @Override
    public String toString() {
        return format(Terminal.NONE);
    }

    private List<String> closingLines() {
        List<String> sentences = new ArrayList<>();
        boolean isBrief = origin.isPresent() && !showsAll;
        origin.ifPresent(whatRan -> sentences.add(whatRan + "."));
        if (countsInvariants)
            sentences.add(
                    (isBrief ? answer.verdict().countHeld() : answer.verdict().counts()) + ".");
        if (isBrief) sentences.add("Add --all for more.");
        return Stream.concat(Stream.of(String.join(" ", sentences)), footer.stream())
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private String formatHeadline(Terminal terminal) {
        Headline headline = answer.headline();
        String style =
                switch (headline.tone()) {
                    case PLAIN -> "1";
                    case GOOD -> "1;32";
                    case CAUTION -> "1;33";
                    case BAD -> "1;31";
                };
        return terminal.paint(ControlCharacters.escape(headline.label()), style)
                + ControlCharacters.escape(
                        terminal.wrap(headline.text()).substring(headline.label().length()));
    }

    private String formatTable(Terminal terminal) {
        if (answer.table().isEmpty()) return "";
        var table = new Table(textsOf(answer.table().getFirst()));
        answer.table().stream().skip(1).forEach(row -> table.addRow(textsOf(row)));
        return table.format(terminal.columns());
    }

    private static String[] textsOf(Answer.Row row) {
        return row.cells().stream().map(Answer.Cell::text).toArray(String[]::new);
    }

    private static String wrap(List<String> sentences, Terminal terminal) {
        return terminal.wrap(String.join("\n", sentences));
    }
}
