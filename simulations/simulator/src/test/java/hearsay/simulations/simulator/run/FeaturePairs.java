package hearsay.simulations.simulator.run;

import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/// Generates combinations until every pair of features is in an accepted scenario or is refused.
///
/// Only an accepted scenario covers pairs. A pair counts as refused if no plain scenario that
/// contains it is accepted, so a refusal never hides the other pairs of its scenario.
final class FeaturePairs {

    /// Two features of different dimensions, the lower dimension first.
    record Pair(int firstDimension, String first, int secondDimension, String second) {}

    private final Random random;
    private final Set<Pair> uncovered = new LinkedHashSet<>();
    private final Map<Pair, String> refusals = new LinkedHashMap<>();
    private final int pairCount;

    FeaturePairs(long seed) {
        random = new Random(seed);
        List<Pair> pairs = new ArrayList<>();
        for (int a = 0; a < Combination.DIMENSIONS.size(); a++)
            for (int b = a + 1; b < Combination.DIMENSIONS.size(); b++)
                for (String first : Combination.DIMENSIONS.get(a))
                    for (String second : Combination.DIMENSIONS.get(b))
                        pairs.add(new Pair(a, first, b, second));
        Collections.shuffle(pairs, random);
        uncovered.addAll(pairs);
        pairCount = pairs.size();
    }

    int pairCount() {
        return pairCount;
    }

    /// Returns the pairs that were refused so far, each with the reason.
    Map<Pair, String> refusals() {
        return refusals;
    }

    /// Returns further accepted combinations; fewer than `limit` only if no pair is left.
    List<Combination> next(int limit) {
        List<Combination> combinations = new ArrayList<>();
        while (combinations.size() < limit && !uncovered.isEmpty()) {
            Pair pair = uncovered.iterator().next();
            Optional<Combination> plain = findPlain(pair);
            if (plain.isEmpty()) {
                uncovered.remove(pair);
                continue;
            }
            Combination combination = plain.get();
            for (int dimension = Combination.DIMENSIONS.size() - 1; dimension >= 0; dimension--)
                if (dimension != pair.firstDimension() && dimension != pair.secondDimension())
                    combination = improve(combination, dimension);
            for (Pair covered : pairsOf(combination)) {
                uncovered.remove(covered);
                refusals.remove(covered);
            }
            combinations.add(combination);
        }
        return combinations;
    }

    /// Returns an accepted plain combination with the pair, or records why there is none.
    private Optional<Combination> findPlain(Pair pair) {
        List<Combination> candidates =
                Combination.plain().stream()
                        .map(plain -> plain.with(pair.firstDimension(), pair.first()))
                        .map(plain -> plain.with(pair.secondDimension(), pair.second()))
                        .distinct()
                        .toList();
        Optional<Combination> accepted =
                candidates.stream().filter(candidate -> refusal(candidate).isEmpty()).findFirst();
        if (accepted.isEmpty()) refusals.put(pair, refusal(candidates.getFirst()).orElseThrow());
        return accepted;
    }

    /// Replaces one feature by the accepted one that covers the most new pairs.
    private Combination improve(Combination combination, int dimension) {
        List<Combination> candidates = new ArrayList<>();
        for (String feature : Combination.DIMENSIONS.get(dimension))
            candidates.add(combination.with(dimension, feature));
        Collections.shuffle(candidates, random);
        candidates.sort(Comparator.comparingLong(this::newPairCount).reversed());
        return candidates.stream()
                .filter(candidate -> refusal(candidate).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private long newPairCount(Combination combination) {
        int count = 0;
        for (Pair pair : pairsOf(combination)) if (uncovered.contains(pair)) count++;
        return count;
    }

    private static List<Pair> pairsOf(Combination combination) {
        List<String> features = combination.features();
        List<Pair> pairs = new ArrayList<>();
        for (int a = 0; a < features.size(); a++)
            for (int b = a + 1; b < features.size(); b++)
                pairs.add(new Pair(a, features.get(a), b, features.get(b)));
        return pairs;
    }

    private static Optional<String> refusal(Combination combination) {
        try {
            ScenarioFixture.parse(combination.text());
            return Optional.empty();
        } catch (InvalidScenarioException refused) {
            return Optional.of(refused.text());
        } catch (RuntimeException crash) {
            throw new AssertionError("The parser crashed on\n" + combination.text(), crash);
        }
    }
}
