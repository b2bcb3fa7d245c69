package hearsay.simulations.simulator.output.page;

import static hearsay.simulations.simulator.output.page.PageData.millis;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.syntax.ScenarioFormatter;
import java.time.Duration;
import java.util.List;

/// Page data for two runs of one seed, each under a different protocol rule.
public final class RuleComparisonData {

    private RuleComparisonData() {}

    /// A run under one of the rules.
    ///
    /// @param version the software that follows the rule: `Redis before 4.0.11`
    /// @param userImpact the effect that its users see
    public record RuleRun(RunResult result, String version, String userImpact) {}

    /// The bug that both runs illustrate.
    ///
    /// @param description a one-sentence description
    /// @param url the URL of the bug report
    public record Bug(String description, String url) {}

    /// Returns the data of the run with the bug, with the other run embedded.
    ///
    /// @param divergedAt the time at which the runs visibly diverge
    /// @param command the command that reproduces both runs
    public static RunData of(
            Bug bug, RuleRun buggy, RuleRun fixed, Duration divergedAt, String command) {
        var branchPoint =
                new JsonObject()
                        .put("at", millis(divergedAt.toNanos()))
                        .put("scenario", ScenarioFormatter.of(buggy.result.scenario()))
                        .put("faults", List.of())
                        .put("rules", List.of(toJson(buggy), toJson(fixed)))
                        .put(
                                "bug",
                                new JsonObject()
                                        .put("says", bug.description)
                                        .put("address", bug.url));
        return RunData.ofPair(buggy.result, fixed.result, command)
                .addMember("branch", branchPoint.toString());
    }

    private static JsonObject toJson(RuleRun run) {
        return new JsonObject().put("version", run.version).put("told", run.userImpact);
    }
}
