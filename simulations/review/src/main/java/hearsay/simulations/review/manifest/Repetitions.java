package hearsay.simulations.review.manifest;

import hearsay.simulations.launcher.deployment.Member;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Merges the texts that differ only in the StatefulSet they are about. Operators create one for
/// each shard or node, and all have the same problems.
///
/// @param setNames the names of the StatefulSets
public record Repetitions(Set<String> setNames) {

    /// A name, with the suffix that its ConfigMap or its pod may have.
    private static final Pattern WORD = Pattern.compile("[a-z0-9]++(?:[-.][a-z0-9]++)*+");

    private static final Pattern LOCATION = Pattern.compile("\\([^()]*, line \\d+\\)");

    public List<String> merge(List<String> texts) {
        Map<String, Set<String>> groups = new LinkedHashMap<>();
        for (String text : texts)
            groups.computeIfAbsent(
                            setNames.size() > 1 ? pattern(text) : text, _ -> new LinkedHashSet<>())
                    .add(text);
        return groups.values().stream().map(group -> describe(List.copyOf(group))).toList();
    }

    private String pattern(String text) {
        return WORD.matcher(LOCATION.matcher(text).replaceAll(""))
                .replaceAll(word ->
                        Matcher.quoteReplacement(
                                word.group().substring(nameIn(word.group()).length())));
    }

    /// Returns the longest name of a StatefulSet with which the word starts, or an empty string.
    private String nameIn(String word) {
        for (int end = Math.min(word.length(), 63); end > 0; end = word.lastIndexOf('-', end - 1))
            if (setNames.contains(word.substring(0, end))) return word.substring(0, end);
        return "";
    }

    private String describe(List<String> group) {
        String first = group.getFirst();
        if (group.size() == 1) return first;
        Set<String> others = new LinkedHashSet<>();
        group.forEach(text -> others.addAll(namesIn(text)));
        others.removeAll(namesIn(first));
        String rest =
                others.isEmpty()
                        ? (group.size() - 1) + " more of this kind"
                        : Member.abbreviate(new ArrayList<>(others));
        return first.endsWith(".")
                ? "%s The same holds for %s.".formatted(first, rest)
                : "%s; the same holds for %s".formatted(first, rest);
    }

    private List<String> namesIn(String text) {
        return WORD.matcher(LOCATION.matcher(text).replaceAll(""))
                .results()
                .map(word -> nameIn(word.group()))
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
