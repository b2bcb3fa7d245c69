package hearsay.simulations.claims.claim;

import hearsay.simulations.claims.claim.metric.MetricCollector;
import hearsay.simulations.claims.claim.metric.MetricQuery;
import hearsay.simulations.claims.claim.metric.MetricResolver;
import hearsay.simulations.claims.claim.metric.RunMetrics;
import hearsay.simulations.console.CommandFailedException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A common claim about Redis and how to test it. Each is a file in the resource directory
/// `claims`.
///
/// @param id the claim ID, such as `R01`
/// @param question the question as a newcomer would ask it
/// @param statement the claim, as one sentence
/// @param verdict the expected verdict
/// @param condition the condition under which the claim holds, if any: `if a majority of the
///   masters is left`
/// @param trials the trials, at least one
/// @param seeds the number of scenario runs at full size
/// @param minSeedCount the minimum number of runs for a verdict that depends on randomness; usually
///   1
/// @param collectors the collectors of additional metrics
/// @param answer the answer to the question in three sentences, with metric placeholders in braces;
///   see [ClaimOutcome#substituteMetrics]
/// @param published results that others have published, for comparison
/// @param fault a suggested extra fault in the syntax of `./hearsay sim --fault`, or empty
/// @param file the name of the claim's file
/// @param sourceText the text of the claim's file
public record Claim(
        String id,
        String question,
        String statement,
        ClaimVerdict verdict,
        String condition,
        List<Trial> trials,
        int seeds,
        int minSeedCount,
        List<MetricCollector> collectors,
        String answer,
        List<PublishedResult> published,
        String fault,
        String file,
        String sourceText) {

    /// Matches `{failover}` and `{with WAIT: failover}`; the groups are the trial and the metric.
    static final Pattern PLACEHOLDER = Pattern.compile("\\{(?:([^}:]+): )?([^}]+)}");

    public Claim {
        trials = List.copyOf(trials);
        collectors = List.copyOf(collectors);
        published = List.copyOf(published);
        if (trials.isEmpty())
            throw new IllegalArgumentException("a claim needs at least one trial");
        if (condition.isEmpty() == (verdict == ClaimVerdict.HOLDS_ON_A_CONDITION))
            throw new IllegalArgumentException(
                    "the verdict 'holds on a condition' and a condition must be given together");
        if (minSeedCount < 1 || seeds < minSeedCount)
            throw new IllegalArgumentException(
                    "fewest must be from 1 to seeds (%s), but was %s"
                            .formatted(seeds, minSeedCount));
    }

    /// @param finding the published finding, as a sentence
    /// @param ourResult our corresponding result, with metric placeholders in braces
    /// @param explanation the reason the two agree or differ
    /// @param source the URL of the publication
    public record PublishedResult(
            String finding, String ourResult, String explanation, String source) {}

    /// Returns the placeholders in the answer and in the comparisons with published results.
    List<MatchResult> placeholders() {
        Stream<String> comparisons =
                published.stream().flatMap(item -> Stream.of(item.ourResult, item.explanation));
        return Stream.concat(Stream.of(answer), comparisons)
                .flatMap(text -> PLACEHOLDER.matcher(text).results())
                .toList();
    }

    /// Returns the trial to which a placeholder refers; the first, if it names none.
    ///
    /// @throws IllegalArgumentException if there is no such trial
    Trial trialOf(MatchResult placeholder) {
        String name = placeholder.group(1);
        for (Trial trial : trials) if (name == null || trial.name().equals(name)) return trial;
        throw new IllegalArgumentException(
                "%s: there is no trial '%s'".formatted(placeholder.group(), name));
    }

    /// Resolves every metric name that the claim uses.
    ///
    /// @param runs the runs of all trials so far
    /// @throws CommandFailedException if a name is unknown
    Map<String, MetricQuery> resolveMetrics(List<RunMetrics> runs) {
        List<String> usedNames = new ArrayList<>();
        trials.forEach(trial -> usedNames.add(trial.bound().metric()));
        placeholders().forEach(placeholder -> usedNames.add(placeholder.group(2)));
        var names = new MetricResolver(collectors, runs);
        Map<String, MetricQuery> queries = new HashMap<>();
        for (String name : usedNames)
            queries.put(name, names.resolve(name).orElseThrow(() -> unknownMetric(name, names)));
        try {
            for (Trial trial : trials)
                Objects.requireNonNull(queries.get(trial.bound().metric())).resolve(trial.bound());
        } catch (IllegalArgumentException e) {
            throw new CommandFailedException("%s: %s.".formatted(id, e.getMessage()));
        }
        return queries;
    }

    private CommandFailedException unknownMetric(String name, MetricResolver names) {
        List<String> validNames = new ArrayList<>(names.additionalNames());
        if (!isMeasured()) validNames.add("the metrics that sim --all lists");
        return new CommandFailedException(
                "%s uses '%s', but has no such metric. Use one of: %s."
                        .formatted(id, name, String.join("; ", validNames)));
    }

    public ClaimChapter chapter() {
        return ClaimChapter.of(id);
    }

    /// Returns whether the claim is measured on real processes.
    public boolean isMeasured() {
        return trials.stream().anyMatch(trial -> trial.subject() instanceof Trial.Measured);
    }

    /// Returns the verdict as text: `holds`, `holds if a majority of the masters is left` or
    /// `wrong`.
    public String verdictText() {
        return verdict == ClaimVerdict.HOLDS_ON_A_CONDITION
                ? "holds " + condition
                : verdict.toString();
    }
}
