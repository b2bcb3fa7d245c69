package hearsay.simulations.generated;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Counts the answers with a warning, among the scenarios whose faults all took effect.
final class WarningShare {
    private final Map<String, Set<Long>> seedsByKind = new TreeMap<>();
    private int scenarioCount;
    private int warnedCount;

    /// Asks again without the ladder, because a warning may be about one of its limits. Second runs
    /// may refute a warning, or add one about a restart.
    void add(Run run, Cli cli) {
        if (!run.answer().haveAllFaultsHit()) return;
        List<String> kinds = warningsOf(run.answer());
        if (!kinds.isEmpty() || run.hasExits())
            kinds = warningsOf(cli.ask(run.draft(), List.of(), Cli.SECOND_RUNS, "3"));
        scenarioCount++;
        if (!kinds.isEmpty()) warnedCount++;
        for (String kind : kinds)
            seedsByKind.computeIfAbsent(kind, _ -> new TreeSet<>()).add(run.draft().seed());
    }

    double percent() {
        return 100.0 * warnedCount / Math.max(1, scenarioCount);
    }

    private static List<String> warningsOf(Answer answer) {
        return Answer.objects(answer.result(), "doubts").stream()
                .filter(doubt -> doubt.getString("level").equals("warning"))
                .map(doubt -> doubt.getString("kind"))
                .toList();
    }

    @Override
    public String toString() {
        var text =
                new StringBuilder(
                        String.format(
                                Locale.ROOT,
                                "%d of %d scenarios whose faults took effect (%.1f %%) have a warning.",
                                warnedCount,
                                scenarioCount,
                                percent()));
        seedsByKind.forEach((kind, seeds) -> text.append("\n    %s: %s".formatted(kind, seeds)));
        return text.toString();
    }
}
