package hearsay.simulations.simulator.output.report;

import hearsay.simulations.observer.eventlog.EventLogFormatter;
import hearsay.simulations.observer.eventlog.Excerpt;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.run.RunResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Formats an invariant violation: the invariant, the seed, the surrounding events and the replay
/// command.
public final class ViolationFormatter {

    private static final int INDENT = 8;
    private static final int LINES_BEFORE = 16;
    private static final int LINES_AFTER = 4;

    /// Limits of [#formatBriefly], which leave room for the rest of the output on one screen.
    private static final int BRIEF_DETAIL_LINES = 4;

    private static final int BRIEF_OTHER_VERDICTS = 3;

    private ViolationFormatter() {}

    /// Formats the first violated invariant of a run without its rule and the event log, and only
    /// the headings of further ones.
    public static String formatBriefly(RunResult result) {
        List<String> reports = new ArrayList<>();
        for (InvariantResult verdict : result.verdicts())
            if (verdict instanceof InvariantResult.Violated violated)
                reports.add(heading(result, violated) + finding(result, violated));

        if (reports.isEmpty()) return "";
        List<String> lines =
                new ArrayList<>(
                        reports.getFirst()
                                .lines()
                                .limit(
                                        result.steps().failure().isPresent()
                                                ? Integer.MAX_VALUE
                                                : 1 + BRIEF_DETAIL_LINES)
                                .toList());
        reports.stream()
                .skip(1)
                .limit(BRIEF_OTHER_VERDICTS)
                .forEach(report -> lines.add(report.substring(0, report.indexOf('\n'))));
        return String.join("\n", lines) + "\n";
    }

    /// Formats each violated or undecided invariant of a run, after an empty line.
    public static String formatAll(RunResult result, String replayCommand) {
        var text = new StringBuilder();
        for (InvariantResult verdict : result.verdicts()) {
            if (verdict instanceof InvariantResult.Violated violated)
                text.append('\n').append(format(result, violated, replayCommand));
            if (verdict instanceof InvariantResult.Unknown unknown)
                text.append('\n').append(format(unknown, result.seed()));
        }
        return text.toString();
    }

    public static String format(
            RunResult result, InvariantResult.Violated violated, String replayCommand) {
        var transcript = new EventLogFormatter(result.eventLog());
        var excerpt =
                Excerpt.around(
                        result.eventLog().entries(),
                        result.clock().toTimer(violated.nanos()),
                        LINES_BEFORE,
                        LINES_AFTER);
        return heading(result, violated)
                + violated.invariant().description().indent(INDENT)
                + finding(result, violated)
                + transcript.of(excerpt)
                + "\nreplay: "
                + replayCommand
                + "\n";
    }

    private static String heading(RunResult result, InvariantResult.Violated violated) {
        return String.format(
                Locale.ROOT,
                "VIOLATED %s, seed %s, at %s s, %s\n",
                violated.invariant().name(),
                result.seed(),
                ScenarioClock.ZERO.format(violated.nanos()),
                violated.subject());
    }

    private static String finding(RunResult result, InvariantResult.Violated violated) {
        return indent(result.eventLog().names().replaceIds(violated.text())) + "\n";
    }

    public static String format(InvariantResult.Unknown unknown, long seed) {
        return "UNKNOWN %s, seed %s\n%s\n"
                .formatted(unknown.invariant().name(), seed, indent(unknown.reason()));
    }

    private static String indent(String text) {
        return text.indent(INDENT).stripTrailing();
    }
}
