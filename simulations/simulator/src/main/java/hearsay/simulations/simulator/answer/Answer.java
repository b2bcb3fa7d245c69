package hearsay.simulations.simulator.answer;

import hearsay.simulations.faults.testbed.OwnDefaults;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.doubt.Doubt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The answer to a run, many seeds, a sweep or a protocol test. Every output shows its parts in
/// this order, and then the warnings of the verdict.
///
/// @param table a row for each limit, or else headings and a row for each setting or test
/// @param timelineHeading says which of many runs the timeline is from; otherwise ""
public record Answer(
        Headline headline,
        List<Row> table,
        Findings findings,
        Verdict verdict,
        String timelineHeading,
        TimelineText timeline) {

    public Answer(Headline headline, List<Row> table, Findings findings, Verdict verdict) {
        this(headline, table, findings, verdict, "", TimelineText.NONE);
    }

    public record Row(List<Cell> cells) {
        public static Row plain(List<String> texts) {
            return new Row(texts.stream().map(Cell::plain).toList());
        }
    }

    public record Cell(String text, Tone tone) {
        public static Cell plain(String text) {
            return new Cell(text, Tone.PLAIN);
        }
    }

    public static Answer of(RunResult result) {
        RunSummary run = RunSummary.of(result);
        Answer answer =
                of(
                        result.scenario(),
                        Verdict.of(result, run),
                        List.of(run),
                        List.of(run.toRow(result.metrics())));
        return new Answer(
                answer.headline,
                answer.table,
                answer.findings,
                answer.verdict,
                "",
                TimelineText.of(result));
    }

    /// Returns the answer to the runs of one scenario.
    ///
    /// @param runs those that reached their end
    /// @param rows all runs
    public static Answer of(
            Scenario scenario, Verdict verdict, List<RunSummary> runs, List<RunRow> rows) {
        Optional<LimitResult> deciding = Headline.decidingLimit(verdict);
        List<Row> limits =
                verdict.limits().stream()
                        .sorted(Comparator.comparing(LimitResult::outcome).reversed())
                        .map(limit -> rowOf(limit, deciding.equals(Optional.of(limit))))
                        .toList();
        List<Harm> missedGoals = MissedGoals.of(scenario, rows);
        List<String> conclusion =
                StudyConclusion.of(scenario, runs, rows)
                        .map(study ->
                                study.describe(
                                        "these settings",
                                        verdict.outcome(),
                                        !missedGoals.isEmpty()))
                        .orElse(List.of());
        TimelineText timeline =
                runs.isEmpty() ? TimelineText.NONE : Courses.worstOf(runs).course().timeline();
        String heading =
                runs.size() < 2 || timeline.isEmpty()
                        ? ""
                        : "%s The worst has seed %s:"
                                .formatted(
                                        Courses.describeKinds(runs), Courses.worstOf(runs).seed());
        Headline headline = Headline.of(scenario.world(), verdict, runs, rows, missedGoals);
        return new Answer(
                headline,
                limits,
                OutcomeReport.findings(scenario, runs, rows, headline.statesService())
                        .concludedBy(conclusion),
                verdict,
                heading,
                timeline);
    }

    /// @param isInHeadline whether the answer starts with this limit's reason
    private static Row rowOf(LimitResult limit, boolean isInHeadline) {
        String shown = isInHeadline && !limit.isExceededByValue() ? "" : limit.detail();
        return new Row(
                List.of(
                        Cell.plain(limit.limit()),
                        new Cell(limit.word(), Tone.of(limit.outcome())),
                        Cell.plain(shown)));
    }

    /// Adds what second runs have shown.
    public Answer withAdvice(List<String> advice, List<String> details) {
        var more =
                new Findings(
                        findings.happened(),
                        findings.clients(),
                        Stream.concat(advice.stream(), findings.advice().stream()).toList(),
                        Stream.concat(details.stream(), findings.details().stream()).toList());
        return new Answer(headline, table, more, verdict, timelineHeading, timeline);
    }

    public Answer withoutAdvice() {
        var fewer =
                new Findings(
                        findings.happened(), findings.clients(), List.of(), findings.details());
        return new Answer(headline, table, fewer, verdict, timelineHeading, timeline);
    }

    /// Returns the doubts that a reader must see, apart from those in the headline and the table.
    public List<String> warnings() {
        var doubts =
                verdict.doubts().stream()
                        .filter(doubt ->
                                doubt.level() != Doubt.Level.ASSUMPTION && !isShownAbove(doubt));
        return Stream.concat(doubts.map(Doubt::describe), verdict.acceptAdvice().stream()).toList();
    }

    /// Returns the lines that every answer has on its clients and servers.
    public List<String> premises() {
        List<String> libraries = subjectsOf(Doubt.Kind.CLIENT_LIBRARY);
        List<String> scales = subjectsOf(Doubt.Kind.SCALED_LOAD);
        List<String> lines = new ArrayList<>();
        if (!libraries.isEmpty())
            lines.add(
                    "The clients behave like %s (connection.library)."
                            .formatted(String.join(" and ", libraries)));
        // In a sweep, the first setting with which a library fares worse speaks for all.
        Stream.of(Doubt.Kind.WORSE_LIBRARY, Doubt.Kind.IDEAL_CLIENT)
                .flatMap(kind -> verdict.doubts().stream().filter(doubt -> doubt.kind() == kind))
                .findFirst()
                .ifPresent(doubt -> lines.add(doubt.text()));
        verdict.doubts().stream()
                .filter(doubt -> doubt.kind() == Doubt.Kind.ADDITION)
                .forEach(doubt -> lines.add(doubt.text()));
        if (!scales.isEmpty()) lines.add(RunDoubts.describeScale(String.join(" or ", scales)));
        OwnDefaults.describe(List.of(), subjectsOf(Doubt.Kind.UNLIKE_COPY)).ifPresent(lines::add);
        return lines;
    }

    private List<String> subjectsOf(Doubt.Kind kind) {
        return verdict.doubts().stream()
                .filter(doubt -> doubt.kind() == kind)
                .map(Doubt::subject)
                .distinct()
                .toList();
    }

    private boolean isShownAbove(Doubt doubt) {
        if (doubt.kind() == Doubt.Kind.UNDECIDED_LIMIT)
            return table.stream()
                    .anyMatch(row -> row.cells.getFirst().text.equals(doubt.subject()));
        return doubt.level() != Doubt.Level.WARNING && headline.reason().contains(doubt.text());
    }

    /// Returns the sentences that are shown only on request.
    public List<String> details() {
        return Stream.concat(
                        findings.details().stream(),
                        verdict.doubts(Doubt.Level.ASSUMPTION).stream().map(Doubt::text))
                .toList();
    }

    /// Returns the whole answer for an output that has no tables.
    public List<String> sentences() {
        List<String> limits = verdict.limits().stream().map(LimitResult::describe).toList();
        return Stream.of(List.of(headline.text()), limits, findings.main(), warnings(), details())
                .flatMap(List::stream)
                .distinct()
                .toList();
    }
}
