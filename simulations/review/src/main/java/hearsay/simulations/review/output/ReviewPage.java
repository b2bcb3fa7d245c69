package hearsay.simulations.review.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.simulations.console.IndentedJson;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.review.trial.TrialScenario;
import hearsay.simulations.review.verdict.Finding;
import hearsay.simulations.review.verdict.Review;
import hearsay.simulations.review.verdict.ReviewAnswer;
import hearsay.simulations.review.verdict.Survey;
import hearsay.simulations.simulator.experiment.runner.SeedRuns;
import hearsay.simulations.simulator.output.page.Page;
import hearsay.simulations.simulator.output.page.RunData;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.io.IOException;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Renders a review as one HTML file: zones and machines as boxes, and the replay of each trial.
public final class ReviewPage {

    /// Maximum number of members for which a replay is embedded. A larger cluster's replay would
    /// make the page too big.
    private static final int MAX_MEMBERS_FOR_REPLAY = 200;

    private final String command;
    private final List<String> replays = new ArrayList<>();
    private final Map<TrialScenario, Integer> replayIndexes = new HashMap<>();

    private ReviewPage(String command) {
        this.command = command;
    }

    /// @param command the command line that repeats the review
    public static String of(Review review, String command) throws IOException {
        var page = new ReviewPage(command);
        Map<String, Object> data = ReviewJson.commonFields(review);
        data.put("command", command);
        List<Object> deployments = new ArrayList<>();
        for (ReviewAnswer answer : review.answers())
            deployments.add(page.deploymentToJson(answer.survey()));
        data.put("deployments", deployments);
        data.put("runs", page.replays);
        // The data contains the user's text, which must not close the script element.
        return readTemplate().replace("$DATA", IndentedJson.of(data).replace("<", "\\u003c"));
    }

    private Map<String, Object> deploymentToJson(Survey survey) throws IOException {
        Deployment deployment = survey.deployment();
        List<Object> failures = new ArrayList<>();
        for (Finding finding : survey.findings()) {
            Map<String, Object> failure = ReviewJson.findingToJson(deployment, finding);
            failure.put("outage", ReviewText.formatOutage(finding));
            if (finding.trials().isPresent()
                    && deployment.members().size() <= MAX_MEMBERS_FOR_REPLAY)
                failure.put("run", addReplay(finding.trials().get().worst().scenario()));
            failures.add(failure);
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", deployment.monitor().map(MonitorSettings::name).orElse(""));
        json.put(
                "members",
                deployment.members().stream()
                        .map(member -> ReviewJson.memberToJson(deployment, member))
                        .toList());
        json.put("failures", failures);
        return json;
    }

    private int addReplay(TrialScenario scenario) throws IOException {
        Integer cachedIndex = replayIndexes.get(scenario);
        if (cachedIndex != null) return cachedIndex;
        Scenario parsed = scenario.parse();
        var data = new RunData(SeedRuns.recorded(parsed, parsed.seed().orElseThrow()), command);
        var html = new StringWriter();
        Page.write(data.title(), data.summary(), data.json(), false, html);
        replayIndexes.put(scenario, replays.size());
        replays.add(html.toString());
        return replays.size() - 1;
    }

    private static String readTemplate() throws IOException {
        try (var in = Objects.requireNonNull(ReviewPage.class.getResourceAsStream("review.html"))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
