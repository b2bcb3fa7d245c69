package hearsay.simulations.search;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/// The trials that were the first to reach a feature. Those whose features stay rare are varied
/// most, as in AFLFast.
final class Corpus {

    /// @param features those that no earlier trial had
    private record Entry(Trial trial, List<Integer> features) {}

    private static final int TOURNAMENT_SIZE = 4;

    private final List<Entry> entries = new ArrayList<>();
    private final Map<Integer, Integer> runCounts = new HashMap<>(); // never iterated

    /// Counts the features of a run, and returns those that are new. Keeps the trial if there are
    /// any.
    List<Integer> offer(Trial trial, Iterable<Integer> features) {
        var unseen = new ArrayList<Integer>();
        for (int feature : features)
            if (runCounts.merge(feature, 1, Integer::sum) == 1) unseen.add(feature);
        if (!unseen.isEmpty()) entries.add(new Entry(trial, List.copyOf(unseen)));
        return unseen;
    }

    int size() {
        return entries.size();
    }

    int featureCount() {
        return runCounts.size();
    }

    /// Returns the rarest of a few random entries. There must be one.
    Trial pick(RandomGenerator random) {
        Entry best = entries.get(random.nextInt(entries.size()));
        for (int i = 1; i < TOURNAMENT_SIZE; i++) {
            Entry rival = entries.get(random.nextInt(entries.size()));
            if (rarestCount(rival) < rarestCount(best)) best = rival;
        }
        return best.trial();
    }

    private int rarestCount(Entry entry) {
        return entry.features().stream()
                .mapToInt(feature -> runCounts.getOrDefault(feature, 0))
                .min()
                .orElseThrow();
    }
}
