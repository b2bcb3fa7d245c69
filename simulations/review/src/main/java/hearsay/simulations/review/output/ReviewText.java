package hearsay.simulations.review.output;

import hearsay.simulations.console.Table;
import hearsay.simulations.launcher.deployment.IgnoredLine;
import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.review.verdict.Finding;
import hearsay.simulations.review.verdict.Review;
import hearsay.simulations.review.verdict.ReviewAnswer;
import hearsay.simulations.review.verdict.ReviewVerdict;
import hearsay.simulations.review.verdict.Survey;
import hearsay.simulations.review.verdict.SurveyAnswer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Renders a review for a terminal.
public final class ReviewText {

    private static final int MAX_IGNORED_LINES = 10;
    private static final int MAX_ROWS = 30;

    private ReviewText() {}

    /// @param withTable whether to list every kind of failure
    public static String of(Review review, boolean withTable) {
        var text = new StringBuilder();
        review.sentences().forEach(sentence -> text.append(sentence).append('\n'));
        if (!review.kubernetesOutcomes().isEmpty()) {
            var outcomes = new Table("Kubernetes", "answer");
            review.kubernetesOutcomes().forEach(outcomes::addRow);
            text.append('\n').append(outcomes);
        }
        if (withTable && review.verdict() != ReviewVerdict.CANNOT_TELL)
            for (ReviewAnswer answer : review.answers()) appendSurvey(answer.survey(), text);
        appendList("About the data", review.noticeTexts(Notice.Kind.DATA), text);
        appendList("Not modelled", review.unmodelled(), text);
        appendList("Not known", review.noticeTexts(Notice.Kind.ASSUMPTION), text);
        List<String> ignored =
                new ArrayList<>(
                        review.ignoredLines().stream()
                                .limit(MAX_IGNORED_LINES)
                                .map(IgnoredLine::toString)
                                .toList());
        int omittedCount = review.ignoredLines().size() - ignored.size();
        if (omittedCount > 0)
            ignored.add("and %s more, which --json lists".formatted(omittedCount));
        appendList("Ignored", ignored, text);
        text.append("\nVerdict: ").append(review.verdict().text()).append('\n');
        // Names come from the user's files, and must not send escape sequences to the terminal.
        return text.toString().replaceAll("[\\p{Cc}&&[^\\n]]", "?");
    }

    private static void appendSurvey(Survey survey, StringBuilder text) {
        if (survey.findings().isEmpty()) return;
        Map<String, List<Finding>> findingsByKind = new LinkedHashMap<>();
        for (Finding finding : survey.findings())
            findingsByKind
                    .computeIfAbsent(
                            finding.failure().equivalenceKey(survey.deployment()),
                            _ -> new ArrayList<>())
                    .add(finding);
        String heading =
                survey.deployment()
                        .monitor()
                        .map(monitor -> "failure in " + monitor.name())
                        .orElse("failure");
        var table = new Table(heading, "equivalent", "masters", "median outage", "worst");
        findingsByKind.values().stream()
                .limit(MAX_ROWS)
                .forEach(equivalent -> {
                    Finding finding = equivalent.getFirst();
                    table.addRow(
                            finding.failure().toString(),
                            Integer.toString(equivalent.size()),
                            Integer.toString(finding.impact().failedMasters().size()),
                            formatOutage(finding),
                            formatWorstOutage(finding));
                });
        text.append('\n').append(table);
        if (findingsByKind.size() > MAX_ROWS)
            text.append(
                    "and %s more kinds, which --json lists\n"
                            .formatted(findingsByKind.size() - MAX_ROWS));
        if (survey.trialCount() == 0) return;
        text.append('\n');
        SurveyAnswer.describeSideEffects(survey)
                .forEach(sentence -> text.append(sentence).append('\n'));
        String version =
                survey.deployment()
                        .version()
                        .map(reported -> " as " + reported.describe())
                        .orElse("");
        text.append(
                "%s trials ran on a copy%s. Your servers were not changed.\n"
                        .formatted(
                                survey.trialCount(),
                                survey.realServers()
                                        .map(" with the binary of "::concat)
                                        .orElse(version)));
    }

    /// A single trial has no spread, so its outage is not repeated as the worst case.
    private static String formatWorstOutage(Finding finding) {
        if (finding.outageMillis().orElse(0) == 0) return "";
        List<Long> outagesMillis = finding.trials().orElseThrow().outagesMillis();
        return outagesMillis.size() == 1
                ? "(one run)"
                : SurveyAnswer.formatSeconds(outagesMillis.getLast());
    }

    static String formatOutage(Finding finding) {
        if (finding.isFatal()) return "no recovery";
        if (finding.outageMillis().isEmpty()) return "not simulated";
        long millis = finding.outageMillis().getAsLong();
        return millis == 0 ? "none" : SurveyAnswer.formatSeconds(millis);
    }

    private static void appendList(String title, List<String> items, StringBuilder text) {
        if (items.isEmpty()) return;
        text.append('\n').append(title).append(":\n");
        items.forEach(item -> text.append("- ").append(item).append('\n'));
    }
}
