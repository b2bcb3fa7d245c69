package hearsay.simulations.claims.claim;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.claims.claim.metric.MetricQuery;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.load.pattern.SessionLine;
import hearsay.simulations.simulator.output.page.Page;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;
import java.io.InputStream;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// Renders all tested claims as one HTML page, with a chapter per group. The text is static;
/// diagrams of runs are drawn when the reader scrolls to them.
final class ClaimsReport {

    private static final String HEARSAY_SUFFIX = " on hearsay";
    private static final String REDIS_SUFFIX = " on redis-server";

    private static final String PROMPT_LEGEND =
            "2> sends to the second node; > sends to the node that owns the key.";

    private final StringBuilder tableOfContents = new StringBuilder();
    private final StringBuilder chapters = new StringBuilder();

    /// @param skipReason the reason each skipped claim was not tested, by claim ID
    /// @param generatedBy who generated the page, and on which machine
    static String of(
            List<Claim> claims,
            List<ClaimOutcome> results,
            Map<String, String> skipReason,
            String generatedBy)
            throws IOException {
        Map<String, ClaimOutcome> outcomes = new LinkedHashMap<>();
        for (ClaimOutcome outcome : results) outcomes.put(outcome.claim().id(), outcome);
        Map<ClaimChapter, StringBuilder> linksByChapter = new EnumMap<>(ClaimChapter.class);
        var report = new ClaimsReport();
        for (Claim claim : claims) {
            if (!linksByChapter.containsKey(claim.chapter())) report.addChapter(claim.chapter());
            linksByChapter
                    .computeIfAbsent(claim.chapter(), _ -> new StringBuilder())
                    .append(
                            "<li><a href=\"#%s\">%s</a></li>%n"
                                    .formatted(claim.id(), Page.escapeHtml(claim.question())));
            ClaimOutcome outcome = outcomes.get(claim.id());
            if (outcome == null) report.addSkipped(claim, skipReason.getOrDefault(claim.id(), ""));
            else report.add(outcome);
        }
        linksByChapter.forEach((claimChapter, list) ->
                report.tableOfContents.append(
                        "<section><h3>%s</h3><ul>%s</ul></section>%n"
                                .formatted(claimChapter.title(), list)));
        return readTemplate()
                .replace("$STYLE", Page.styleSheet())
                .replace("$MODULES", Page.importMap())
                .replace("$MADE", Page.escapeHtml(generatedBy))
                .replace("$CONTENTS", report.tableOfContents)
                .replace("$CHAPTERS", report.chapters);
    }

    private void addChapter(ClaimChapter claimChapter) {
        add(
                "<h2 id=\"%s\">%s</h2>"
                        .formatted(
                                claimChapter.name().toLowerCase(Locale.ROOT),
                                claimChapter.title()));
    }

    private void addSkipped(Claim claim, String skipReason) {
        begin(claim);
        add("<p>%s</p>".formatted(statementHtml(claim)));
        add("<p class=\"verdict\">Not tested: " + Page.escapeHtml(skipReason) + "</p></article>");
    }

    private void begin(Claim claim) {
        add("<article id=\"%s\">".formatted(claim.id()));
        add("<h3>%s</h3>".formatted(renderCodeSpans(claim.question())));
    }

    /// Escapes the text and renders backtick spans as code.
    private static String renderCodeSpans(String text) {
        return Page.escapeHtml(text).replaceAll("`([^`]+)`", "<code>$1</code>");
    }

    private static String statementHtml(Claim claim) {
        return "Claim: “%s”".formatted(renderCodeSpans(claim.statement()));
    }

    private void add(ClaimOutcome outcome) {
        Claim claim = outcome.claim();
        begin(claim);
        add("<p class=\"answer\">%s</p>".formatted(renderCodeSpans(outcome.answer())));
        if (!outcome.transcript().isEmpty()) addTranscript(outcome);
        if (claim.isMeasured()) addBars(outcome);
        else if (outcome.transcript().isEmpty()) run(outcome);
        add(
                "<p class=\"verdict %s\">%s <b>%s</b></p>"
                        .formatted(
                                outcome.verdict().name().toLowerCase(Locale.ROOT),
                                statementHtml(claim),
                                Page.escapeHtml(OutcomeFormatter.verdictSentence(outcome))));
        addMetrics(outcome);
        for (Claim.PublishedResult reference : claim.published()) addPublished(outcome, reference);
        add(
                "<p class=\"try\">Reproduce it: <code>%s</code></p>"
                        .formatted(reproduceCommandHtml(outcome)));
        if (!claim.fault().isEmpty())
            add(
                    "<p class=\"try\">Add a fault: <code>%s</code></p>"
                            .formatted(Page.escapeHtml(OutcomeFormatter.faultCommand(claim))));
        add("</article>");
    }

    private static String reproduceCommandHtml(ClaimOutcome outcome) {
        return Page.escapeHtml(OutcomeFormatter.reproduceCommand(outcome));
    }

    /// Adds the transcript of commands and replies, which the reader can replay line by line.
    private void addTranscript(ClaimOutcome outcome) {
        add("<figure class=\"talk\">");
        add("<figcaption>%s</figcaption><ol>".formatted(Page.escapeHtml(PROMPT_LEGEND)));
        for (SessionLine line : outcome.transcript())
            add(
                    "<li><kbd>%s</kbd><samp%s>%s</samp></li>"
                            .formatted(
                                    Page.escapeHtml(line.input()),
                                    line.isError() ? " class=\"error\"" : "",
                                    Page.escapeHtml(line.reply())));
        add("</ol></figure>");
    }

    /// Adds a pair of proportional bars for each measurement: Hearsay and redis-server.
    private void addBars(ClaimOutcome outcome) {
        List<Metric> metrics =
                outcome.runsOf(outcome.claim().trials().getFirst()).getFirst().measurements();
        add("<figure class=\"bars\"><table><caption>Measured on this machine</caption>");
        for (Metric hearsay : metrics) {
            String name = hearsay.name();
            if (!name.endsWith(HEARSAY_SUFFIX)) continue;
            String row = name.substring(0, name.length() - HEARSAY_SUFFIX.length());
            double redis = MetricId.count(row + REDIS_SUFFIX).require(metrics);
            double max = Math.max(hearsay.value(), redis);
            add("<tr><th rowspan=\"2\">%s</th>".formatted(Page.escapeHtml(row)));
            addBar("hearsay", hearsay.value(), max);
            add("<tr>");
            addBar("redis-server", redis, max);
        }
        add("</table></figure>");
    }

    private void addBar(String server, double value, double max) {
        double widthPercent = max > 0 ? 100 * value / max : 0;
        add(
                String.format(
                        Locale.ROOT,
                        "<td>%s</td><td class=\"number\">%s</td><td class=\"bar\"><i style=\"width:%.1f%%\"></i></td></tr>",
                        server,
                        MetricQuery.formatNumber(value),
                        widthPercent));
    }

    /// Embeds the data of a run, from which the page draws it.
    private void run(ClaimOutcome outcome) {
        Trial trial = outcome.claim().trials().getFirst();
        if (!(trial.subject() instanceof Trial.Simulated simulated)) return;
        Scenario scenario = ClaimExperiment.buildScenario(outcome.claim(), simulated, List.of());
        var run =
                new RunData(
                        SeedRuns.recorded(scenario, outcome.firstSeed()),
                        OutcomeFormatter.reproduceCommand(outcome));
        add("<figure class=\"run\">");
        if (!trial.name().isEmpty())
            add("<figcaption>%s</figcaption>".formatted(Page.escapeHtml(trial.name())));
        // The JSON contains user text, which must not be able to close the script element.
        add(
                "<script type=\"application/json\">%s</script></figure>"
                        .formatted(run.json().replace("<", "\\u003c")));
    }

    private void addMetrics(ClaimOutcome outcome) {
        add("<table class=\"figures\">");
        addRow("<tr><th>%s</th><th>%s</th><th>%s</th><th>%s</th></tr>", ClaimOutcome.HEADINGS);
        for (Trial trial : outcome.claim().trials())
            addRow(
                    "<tr><th>%s</th><td>%s</td><td>%s</td><td>%s</td></tr>",
                    outcome.tableRow(trial));
        add("</table>");
    }

    private void addRow(String template, List<String> cells) {
        add(template.formatted(cells.stream().map(Page::escapeHtml).toArray()));
    }

    private void addPublished(ClaimOutcome outcome, Claim.PublishedResult reference) {
        add(
                "<p class=\"published\">%s (<a href=\"%s\">source</a>) <b>%s</b> %s</p>"
                        .formatted(
                                Page.escapeHtml(reference.finding()),
                                Page.escapeHtml(reference.source()).replace("\"", "&quot;"),
                                Page.escapeHtml(outcome.substituteMetrics(reference.ourResult())),
                                Page.escapeHtml(
                                        outcome.substituteMetrics(reference.explanation()))));
    }

    private void add(String line) {
        chapters.append(line).append('\n');
    }

    private static String readTemplate() throws IOException {
        try (InputStream in =
                Objects.requireNonNull(ClaimsReport.class.getResourceAsStream("book.html"))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
