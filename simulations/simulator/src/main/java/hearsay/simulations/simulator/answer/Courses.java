package hearsay.simulations.simulator.answer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Compares the courses of events of many runs.
final class Courses {
    private static final int MAX_KINDS = 3;

    private Courses() {}

    /// Returns the run that went worst: by its verdict, its losses, and then its outage.
    static RunSummary worstOf(List<RunSummary> runs) {
        return Collections.max(
                runs,
                Comparator.comparing((RunSummary run) -> run.verdict().outcome())
                        .thenComparingDouble(run -> run.lost().orElse(0))
                        .thenComparingLong(run ->
                                run.outages().isEmpty() ? 0 : run.outages().getFirst().nanos())
                        .thenComparingDouble(run -> run.failoverMillis().orElse(0))
                        .thenComparingLong(run -> -run.seed()));
    }

    /// Counts the runs of each kind, as in `9 runs had 1 promotion; 1 had no promotion (seed 4).`
    static String describeKinds(List<RunSummary> runs) {
        Map<Course.Counts, List<Long>> seeds = new LinkedHashMap<>();
        for (RunSummary run : runs)
            seeds.computeIfAbsent(run.course().counts(), _ -> new ArrayList<>()).add(run.seed());
        if (seeds.size() == 1)
            return "Each run had " + runs.getFirst().course().counts().describe() + ".";
        var kinds =
                seeds.entrySet().stream()
                        .sorted(Comparator.comparingInt(kind -> -kind.getValue().size()))
                        .toList();
        List<String> parts = new ArrayList<>();
        for (var kind : kinds.subList(0, Math.min(MAX_KINDS, kinds.size())))
            parts.add(
                    parts.isEmpty()
                            ? "%s had %s"
                                    .formatted(
                                            Words.counted(kind.getValue().size(), "run"),
                                            kind.getKey().describe())
                            : "%s had %s (seed %s)"
                                    .formatted(
                                            kind.getValue().size(),
                                            kind.getKey().describe(),
                                            Collections.min(kind.getValue())));
        int others = kinds.stream().skip(MAX_KINDS).mapToInt(kind -> kind.getValue().size()).sum();
        if (others > 0) parts.add(others + " went otherwise");
        return String.join("; ", parts) + ".";
    }
}
