package hearsay.simulations.review.kubernetes;

import hearsay.simulations.review.manifest.Repetitions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Collects the results of the checks. A cause that affects several topics becomes one sentence.
public final class Findings {

    private record Cause(Outcome outcome, String text) {}

    private final Map<Cause, Set<Topic>> topicsByCause = new LinkedHashMap<>();

    private final Repetitions repetitions;

    Findings(Repetitions repetitions) {
        this.repetitions = repetitions;
    }

    /// @param text whole sentences, of which the first starts in lower case
    void add(Topic topic, Outcome outcome, String text) {
        topicsByCause.computeIfAbsent(new Cause(outcome, text), _ -> new TreeSet<>()).add(topic);
    }

    public Outcome outcomeOf(Topic topic) {
        return topicsByCause.entrySet().stream()
                .filter(entry -> entry.getValue().contains(topic))
                .map(entry -> entry.getKey().outcome())
                .max(Comparator.naturalOrder())
                .orElse(Outcome.OK);
    }

    /// Returns the sentences for these outcomes, the worst first.
    public List<String> sentences(Predicate<Outcome> filter) {
        List<Cause> causes = new ArrayList<>(topicsByCause.keySet());
        causes.sort(Comparator.comparing(Cause::outcome).reversed());
        return repetitions.merge(
                causes.stream()
                        .filter(cause -> filter.test(cause.outcome()))
                        .map(cause -> sentence(cause, topicsByCause.getOrDefault(cause, Set.of())))
                        .toList());
    }

    private static String sentence(Cause cause, Set<Topic> topics) {
        if (cause.outcome().compareTo(Outcome.LOSES_AVAILABILITY) < 0)
            return cause.text().substring(0, 1).toUpperCase(Locale.ROOT)
                    + cause.text().substring(1);
        return "A %s %s: %s"
                .formatted(
                        topics.stream().map(Topic::label).collect(Collectors.joining(" or a ")),
                        cause.outcome().text(),
                        cause.text());
    }
}
