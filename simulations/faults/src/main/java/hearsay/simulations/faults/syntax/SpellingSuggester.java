package hearsay.simulations.faults.syntax;

import java.util.Collection;
import java.util.Optional;

/// Suggests corrections for an unknown word.
public final class SpellingSuggester {

    private SpellingSuggester() {}

    /// Returns a known synonym, or else the known word with the smallest edit distance, unless the
    /// distance is too large. The limit is 1 for a two-letter word and 2 for `crahs`.
    public static Optional<String> to(String word, Collection<String> known) {
        Optional<String> synonym = KeywordSynonyms.lookup(word, known);
        if (synonym.isPresent()) return synonym;
        String nearest = "";
        int minDistance = (word.length() < 4 ? 1 : Math.max(2, word.length() / 3)) + 1;
        for (String candidate : known) {
            int distance = editDistance(word, candidate);
            if (distance >= minDistance) continue;
            minDistance = distance;
            nearest = candidate;
        }
        return nearest.isEmpty() ? Optional.empty() : Optional.of(nearest);
    }

    /// Formats the valid choices, preceded by the closest match if there is one.
    public static String formatChoices(String word, Collection<String> known) {
        String choices = "one of " + String.join(", ", known);
        return to(word, known).map(nearest -> "'" + nearest + "', or " + choices).orElse(choices);
    }

    /// Returns the Levenshtein distance: the number of insertions, deletions and substitutions.
    private static int editDistance(String from, String to) {
        int[] row = new int[to.length() + 1];
        for (int j = 0; j <= to.length(); j++) row[j] = j;
        for (int i = 1; i <= from.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int substitutionCost = diagonal + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(substitutionCost, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
