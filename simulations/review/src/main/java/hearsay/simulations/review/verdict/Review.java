package hearsay.simulations.review.verdict;

import hearsay.simulations.launcher.deployment.IgnoredLine;
import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.review.kubernetes.Findings;
import hearsay.simulations.review.kubernetes.KubernetesAnswer;
import hearsay.simulations.review.kubernetes.Outcome;
import hearsay.simulations.review.kubernetes.Topic;
import hearsay.simulations.review.trial.TrialScenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of a review. Text, JSON and the page all render it, so they cannot disagree.
///
/// @param answers one for the cluster, or one for each monitored master that the question concerns
/// @param kubernetes present if manifests were reviewed
public record Review(
        ReviewVerdict verdict,
        List<ReviewAnswer> answers,
        List<Notice> notices,
        List<IgnoredLine> ignoredLines,
        Optional<KubernetesAnswer> kubernetes) {

    private static final int MAX_NAMED = 20;

    /// Adds the answer about manifests, which can only make the verdict worse.
    public Review with(KubernetesAnswer answer) {
        List<Notice> all =
                Stream.concat(answer.notices().stream(), notices.stream()).distinct().toList();
        boolean isSafe = answer.isSafe() && answers.stream().allMatch(ReviewAnswer::isSafe);
        return new Review(
                ReviewVerdict.of(isSafe, all), answers, all, ignoredLines, Optional.of(answer));
    }

    /// Returns the answer for each topic, or nothing without manifests. Any doubt turns "ok" into
    /// "cannot tell".
    public Map<String, String> kubernetesOutcomes() {
        Map<String, String> outcomes = new LinkedHashMap<>();
        if (kubernetes.isEmpty()) return outcomes;
        Findings findings = kubernetes.get().findings();
        boolean hasGeneralDoubt =
                !findings.sentences(outcome -> outcome == Outcome.UNKNOWN).containsAll(doubts());
        for (Topic topic : Topic.values()) {
            Outcome outcome = findings.outcomeOf(topic);
            boolean isDoubted = outcome == Outcome.OK && hasGeneralDoubt;
            outcomes.put(topic.label(), (isDoubted ? Outcome.UNKNOWN : outcome).text());
        }
        return outcomes;
    }

    public List<String> unmodelled() {
        return kubernetes.map(KubernetesAnswer::unmodelled).orElse(List.of());
    }

    public List<String> noticeTexts(Notice.Kind... kinds) {
        return Stream.of(kinds)
                .flatMap(kind -> notices.stream().filter(notice -> notice.kind() == kind))
                .map(Notice::text)
                .toList();
    }

    /// Returns the reasons why the input does not allow the verdict "safe".
    public List<String> doubts() {
        List<String> doubts =
                new ArrayList<>(noticeTexts(Notice.Kind.INCOMPLETE, Notice.Kind.OPAQUE));
        List<String> unknown = unknown();
        if (!unknown.isEmpty())
            doubts.add(
                    "The effect of this is unknown: %s%s. To review the rest, leave it out of a copy of the input (--save writes the replies of running servers)."
                            .formatted(
                                    String.join(
                                            "; ",
                                            unknown.subList(
                                                    0, Math.min(unknown.size(), MAX_NAMED))),
                                    unknown.size() > MAX_NAMED
                                            ? "; and %s more, which --json lists"
                                                    .formatted(unknown.size() - MAX_NAMED)
                                            : ""));
        doubts.addAll(noticeTexts(Notice.Kind.DOUBT));
        return doubts;
    }

    /// Returns a phrase for each directive, field or object whose effect is not known.
    public List<String> unknown() {
        return noticeTexts(Notice.Kind.UNKNOWN);
    }

    /// Returns the answer, with the most severe findings first.
    public List<String> sentences() {
        List<String> sentences = new ArrayList<>();
        List<String> doubts = doubts();
        if (verdict == ReviewVerdict.CANNOT_TELL)
            doubts.forEach(doubt -> sentences.add("Cannot tell: " + doubt));
        List<String> problems = new ArrayList<>(noticeTexts(Notice.Kind.OUTAGE, Notice.Kind.FLAW));
        kubernetes.ifPresent(answer -> problems.addAll(answer.problems()));
        for (ReviewAnswer answer : answers)
            if (!answer.isSafe()) problems.addAll(answer.headline());
        if (verdict != ReviewVerdict.CANNOT_TELL) sentences.addAll(problems);
        // With missing members, "down" or "no replica" would only repeat that they are missing.
        else if (noticeTexts(Notice.Kind.INCOMPLETE).isEmpty())
            problems.forEach(problem -> sentences.add("As far as the input shows: " + problem));
        // The headlines of safe answers are printed only if the overall verdict is safe.
        if (verdict == ReviewVerdict.SAFE && kubernetes.isPresent())
            sentences.add("Neither a rolling update nor a drain loses data or availability.");
        if (verdict == ReviewVerdict.SAFE)
            answers.forEach(answer -> sentences.addAll(answer.headline()));
        if (verdict == ReviewVerdict.SAFE && answers.isEmpty())
            sentences.add("Yes: no member runs there.");
        if (verdict == ReviewVerdict.UNSAFE)
            doubts.forEach(doubt -> sentences.add("Also unclear: " + doubt));
        noticeTexts(Notice.Kind.WARNING).forEach(warning -> sentences.add("Warning: " + warning));
        kubernetes.ifPresent(answer -> sentences.addAll(answer.details()));
        if (verdict != ReviewVerdict.CANNOT_TELL)
            answers.forEach(answer -> sentences.addAll(answer.details()));
        return sentences;
    }

    public List<TrialScenario> scenarios() {
        List<TrialScenario> scenarios = new ArrayList<>();
        kubernetes.ifPresent(answer -> scenarios.addAll(answer.scenarios()));
        for (ReviewAnswer answer : answers) {
            scenarios.addAll(answer.scenarios());
            scenarios.addAll(answer.survey().scenarios());
        }
        return scenarios;
    }
}
