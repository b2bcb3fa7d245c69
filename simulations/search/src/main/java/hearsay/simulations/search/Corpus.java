package hearsay.simulations.search;

import hearsay.simulations.campaign.Feature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/// The shortest known way to each feature, in each topology. The rarer a feature is, the more often
/// a search returns to it and continues from there.
///
/// Source: A. Ecoffet and others, "Go-Explore: a New Approach for Hard-Exploration Problems", 2019.
final class Corpus {

    private static final double RARITY_EXPONENT = 0.75;

    /// @param prefix a trial that has the feature, without the steps after it
    record Entry(Trial prefix, Feature feature) {}

    private record Topology(int masters, boolean hasPods) {
        static Topology of(Setting setting) {
            return new Topology(setting.masters(), setting.hasPods());
        }
    }

    private final Map<Topology, Map<Integer, Entry>> byTopology = new HashMap<>(); // never iterated
    private final Map<Integer, Integer> runCounts = new HashMap<>(); // never iterated

    /// Makes the features of a run less rare.
    void count(List<Feature> features) {
        for (Feature feature : features) runCounts.merge(feature.id(), 1, Integer::sum);
    }

    /// Keeps a trial for each feature that no other reaches in fewer steps, and returns those that
    /// had no trial.
    List<Feature> offer(Trial trial, List<Feature> features) {
        Map<Integer, Entry> entries = entriesLike(trial.setting());
        var unseen = new ArrayList<Feature>();
        for (Feature feature : features) {
            if (feature.millis() > TrialGenerator.LAST_MILLIS) continue;
            Trial prefix = trial.until(feature.millis());
            Entry old = entries.get(feature.id());
            if (old == null) unseen.add(feature);
            if (old == null || prefix.steps().size() <= old.prefix().steps().size())
                entries.put(feature.id(), new Entry(prefix, feature));
        }
        return unseen;
    }

    int featureCount() {
        return runCounts.size();
    }

    private Map<Integer, Entry> entriesLike(Setting setting) {
        return byTopology.computeIfAbsent(Topology.of(setting), topology -> new LinkedHashMap<>());
    }

    /// Returns a random entry with the topology of a setting. Without that restriction, the
    /// topology with the rarest features would take most of the time.
    Optional<Entry> pick(Setting setting, RandomGenerator random) {
        List<Entry> all = List.copyOf(entriesLike(setting).values());
        if (all.isEmpty()) return Optional.empty();
        double rest = random.nextDouble(all.stream().mapToDouble(this::weightOf).sum());
        for (Entry entry : all) {
            rest -= weightOf(entry);
            if (rest < 0) return Optional.of(entry);
        }
        return Optional.of(all.getLast());
    }

    /// A long prefix mostly contains a step after which fewer invariants are checked.
    private double weightOf(Entry entry) {
        int runCount = runCounts.getOrDefault(entry.feature().id(), 1);
        int length = 1 + entry.prefix().steps().size();
        return 1 / (StrictMath.pow(runCount, RARITY_EXPONENT) * length * length);
    }
}
