package hearsay.simulations.launcher.deployment.places;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Finds place names that are probably one name, spelled in two ways. A typo would otherwise turn
/// one failure domain into two.
final class TypoDetector {

    private static final int MIN_WORD_LENGTH = 4;

    private TypoDetector() {}

    /// Returns the first pair of names that look like the same one.
    static Optional<List<String>> find(List<String> names) {
        List<String> lowerCase = names.stream().map(name -> name.toLowerCase(Locale.ROOT)).toList();
        List<String> normalized = lowerCase.stream().map(TypoDetector::withoutPunctuation).toList();
        for (int i = 0; i < names.size(); i++)
            for (int k = i + 1; k < names.size(); k++)
                if (normalized.get(i).equals(normalized.get(k))
                        || isTypo(lowerCase.get(i), lowerCase.get(k)))
                    return Optional.of(List.of(names.get(i), names.get(k)));
        return Optional.empty();
    }

    /// Keeps a separator between digits, so that 10.0.1.11 and 10.0.11.1 stay different.
    private static String withoutPunctuation(String name) {
        return name.replaceAll("(?<=\\d)[-_. ](?=\\d)", "/")
                .replaceAll("[-_. ]", "")
                .replaceAll("(?<!\\d)0+(?=\\d)", "");
    }

    /// Returns true if the names differ by one edit inside a longer word, as `eu-west-1a` and
    /// `eu-wset-1a` do. A different digit or last letter does not count, because it usually numbers
    /// the places.
    private static boolean isTypo(String a, String b) {
        if (Math.abs(a.length() - b.length()) > 1) return false;
        int shorter = Math.min(a.length(), b.length());
        int start = 0;
        while (start < shorter && a.charAt(start) == b.charAt(start)) start++;
        int suffixLength = 0;
        while (suffixLength < shorter - start
                && a.charAt(a.length() - 1 - suffixLength)
                        == b.charAt(b.length() - 1 - suffixLength)) suffixLength++;
        String left = a.substring(start, a.length() - suffixLength);
        String right = b.substring(start, b.length() - suffixLength);
        if (left.length() > 2 || !(left + right).chars().allMatch(Character::isLetter))
            return false;
        boolean isSwap =
                left.length() == 2 && new StringBuilder(left).reverse().toString().equals(right);
        boolean isInsertion = left.length() + right.length() == 1;
        boolean isSubstitution = left.length() == 1 && right.length() == 1;
        String longer = a.length() >= b.length() ? a : b;
        int wordStart = start;
        while (wordStart > 0 && Character.isLetter(longer.charAt(wordStart - 1))) wordStart--;
        int wordEnd = start;
        while (wordEnd < longer.length() && Character.isLetter(longer.charAt(wordEnd))) wordEnd++;
        boolean isLastLetter = start == wordEnd - 1;
        return wordEnd - wordStart >= MIN_WORD_LENGTH
                && (isSwap || isInsertion || (isSubstitution && !isLastLetter));
    }
}
