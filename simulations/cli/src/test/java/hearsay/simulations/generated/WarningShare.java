package hearsay.simulations.generated;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Counts the answers that are undecided or have a warning, among the scenarios whose faults all
/// took effect.
final class WarningShare {
    private final Map<String, Set<Long>> seedsByKind = new TreeMap<>();
    private int scenarioCount;
    private int warnedCount;

    /// Leaves out the limits of the ladder, of which some are always undecided.
    void addWithoutLimits(long seed, Answer answer) {
        add(
                seed,
                answer,
                doubtsOf(answer).stream().filter(kind -> !kind.equals("undecided-limit")).toList());
    }

    void add(long seed, Answer answer) {
        add(seed, answer, doubtsOf(answer));
    }

    private void add(long seed, Answer answer, List<String> kinds) {
        if (!answer.haveAllFaultsHit()) return;
        scenarioCount++;
        if (!kinds.isEmpty()) warnedCount++;
        for (String kind : kinds) seedsByKind.computeIfAbsent(kind, _ -> new TreeSet<>()).add(seed);
    }

    double percent() {
        return 100.0 * warnedCount / Math.max(1, scenarioCount);
    }

    private static List<String> doubtsOf(Answer answer) {
        return Answer.objects(answer.result(), "doubts").stream()
                .filter(doubt -> !doubt.getString("level").equals("assumption"))
                .map(doubt -> doubt.getString("kind"))
                .toList();
    }

    @Override
    public String toString() {
        var text =
                new StringBuilder(
                        String.format(
                                Locale.ROOT,
                                "%d of %d scenarios whose faults took effect (%.1f %%) are undecided or have a warning.",
                                warnedCount,
                                scenarioCount,
                                percent()));
        seedsByKind.forEach((kind, seeds) -> text.append("\n    %s: %s".formatted(kind, seeds)));
        return text.toString();
    }
}
