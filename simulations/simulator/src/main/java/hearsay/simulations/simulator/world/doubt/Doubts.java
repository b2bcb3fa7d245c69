package hearsay.simulations.simulator.world.doubt;

import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubt.Level;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Selects from lists of doubts, and merges those of several runs.
public final class Doubts {
    private static final int MAX_LABELS = 3;

    /// These kinds say that something was never used, which one run can refute.
    private static final Set<Kind> REFUTABLE = Set.of(Kind.UNTESTED_RULE, Kind.UNUSED_DURATION);

    private Doubts() {}

    public static List<Doubt> at(Level level, List<Doubt> doubts) {
        return doubts.stream().filter(doubt -> doubt.level() == level).toList();
    }

    /// Returns the doubts for which [Kind#isGap] is true.
    public static List<Doubt> gaps(List<Doubt> doubts) {
        return doubts.stream().filter(doubt -> doubt.kind().isGap()).toList();
    }

    public static List<String> texts(List<Doubt> doubts) {
        return doubts.stream().map(Doubt::text).toList();
    }

    /// Returns each doubt once, the most serious first.
    public static List<Doubt> ordered(List<Doubt> doubts) {
        return doubts.stream().distinct().sorted(Comparator.comparing(Doubt::kind)).toList();
    }

    /// Merges the doubts of one scenario's runs. The first run speaks for all that have a doubt of
    /// the same kind about the same subject.
    public static List<Doubt> ofSeeds(List<List<Doubt>> runs) {
        Map<List<?>, Doubt> merged = new LinkedHashMap<>();
        for (List<Doubt> run : runs)
            for (Doubt doubt : run)
                merged.putIfAbsent(
                        List.of(
                                doubt.kind(),
                                doubt.subject().isEmpty() ? doubt.text() : doubt.subject()),
                        doubt);
        return merged.values().stream().filter(doubt -> !isRefuted(doubt, runs)).toList();
    }

    /// Returns whether some run has used what a doubt calls unused.
    private static boolean isRefuted(Doubt doubt, List<List<Doubt>> runs) {
        return REFUTABLE.contains(doubt.kind())
                && !runs.stream().allMatch(run -> run.contains(doubt));
    }

    /// Adds the settings or tests that have a doubt to its text, unless all have it.
    public static Doubt attribute(Doubt doubt, Map<String, List<Doubt>> byLabel) {
        List<String> labels =
                byLabel.entrySet().stream()
                        .filter(entry -> entry.getValue().contains(doubt))
                        .map(Map.Entry::getKey)
                        .toList();
        if (labels.isEmpty() || labels.size() == byLabel.size()) return doubt;
        String scope =
                labels.size() <= MAX_LABELS
                        ? String.join(", ", labels)
                        : "%s and %s others".formatted(labels.getFirst(), labels.size() - 1);
        return doubt.kind()
                .about(doubt.subject(), "%s This applies to %s.".formatted(doubt.text(), scope));
    }
}
