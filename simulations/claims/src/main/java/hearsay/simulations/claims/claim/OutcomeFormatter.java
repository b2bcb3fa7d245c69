package hearsay.simulations.claims.claim;

import hearsay.simulations.console.ProgramName;
import hearsay.simulations.console.ShellQuoting;
import hearsay.simulations.console.Table;
import hearsay.simulations.simulator.answer.Outcome;
import hearsay.simulations.simulator.load.pattern.SessionLine;

/// Formats the output of `hearsay check claim`: the claim, the result, and the command that
/// reproduces it.
final class OutcomeFormatter {

    private OutcomeFormatter() {}

    static String of(ClaimOutcome outcome) {
        Claim claim = outcome.claim();
        var text = new StringBuilder();
        text.append(claim.id()).append("  ").append(claim.question()).append("\n\n");
        text.append(outcome.answer()).append("\n\n");
        for (SessionLine line : outcome.transcript()) {
            text.append(line.input()).append('\n');
            text.append(line.reply().indent(4));
        }
        if (!outcome.transcript().isEmpty()) text.append('\n');
        text.append("Claim: ").append(claim.statement()).append('\n');
        text.append(verdictSentence(outcome)).append("\n\n");
        text.append(table(outcome)).append('\n');
        for (Claim.PublishedResult published : claim.published())
            text.append(published.finding())
                    .append(" (")
                    .append(published.source())
                    .append(")\n")
                    .append(outcome.substituteMetrics(published.ourResult()))
                    .append(' ')
                    .append(outcome.substituteMetrics(published.explanation()))
                    .append("\n\n");
        text.append("reproduce: ").append(reproduceCommand(outcome)).append('\n');
        if (!claim.fault().isEmpty())
            text.append("what if:   ").append(faultCommand(claim)).append('\n');
        return text.toString();
    }

    /// Returns the verdict as a sentence, such as `That holds.`
    static String verdictSentence(ClaimOutcome outcome) {
        if (!outcome.gaps().isEmpty())
            return (outcome.verdictOfRuns().outcome() == Outcome.VIOLATED
                            ? "Failed: "
                            : "Undecided: ")
                    + String.join(" ", outcome.gaps());
        if (!outcome.isDecided()) return "Undecided: no run of a trial measured its metric.";
        if (outcome.isAsExpected())
            return outcome.verdict() == ClaimVerdict.WRONG
                    ? "That is wrong."
                    : "That " + outcome.claim().verdictText() + ".";
        return "Unexpected verdict \"%s\"; the claim's file expects \"%s\"."
                .formatted(outcome.verdict(), outcome.claim().verdictText());
    }

    private static Table table(ClaimOutcome outcome) {
        var table = new Table(ClaimOutcome.HEADINGS.toArray(String[]::new));
        for (Trial trial : outcome.claim().trials())
            table.addRow(outcome.tableRow(trial).toArray(String[]::new));
        return table;
    }

    /// Returns the command line that tests the claim with an additional fault.
    static String faultCommand(Claim claim) {
        return "%s check claim %s --fault %s"
                .formatted(ProgramName.NAME, claim.id(), ShellQuoting.quote(claim.fault()));
    }

    /// Returns the command line that reproduces the outcome.
    static String reproduceCommand(ClaimOutcome outcome) {
        String id = ProgramName.NAME + " check claim " + outcome.claim().id();
        return outcome.claim().isMeasured() ? id : id + " --seed " + outcome.firstSeed();
    }
}
