package hearsay.simulations.review.verdict;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.review.analysis.HealthCheck;
import hearsay.simulations.review.analysis.OperatorCommand;
import hearsay.simulations.review.analysis.Remedy;
import hearsay.simulations.review.analysis.RestartPlan;
import hearsay.simulations.review.trial.RestartTrial;
import hearsay.simulations.review.trial.ScenarioWriter;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;

/// Answers `--plan restart`: makes the plan, tries it, and lists its steps.
final class RestartAnswer {

    private RestartAnswer() {}

    static ReviewAnswer of(Survey survey, ReviewEffort effort, Notices notices) {
        Deployment deployment = survey.deployment();
        List<Member> unhealthy = HealthCheck.unhealthyMembers(deployment);
        if (!unhealthy.isEmpty())
            return new ReviewAnswer(
                    survey,
                    false,
                    List.of(
                            "No: not all members are healthy. Repair %s first."
                                    .formatted(Member.names(unhealthy))),
                    List.of(),
                    List.of());
        RestartPlan plan = RestartPlan.of(deployment);
        // A step takes about twice as long as the trial of a failure.
        int simulatedStepCount =
                Math.min(plan.steps().size(), Math.max(1, ReviewEffort.maxTrials(deployment) / 2));
        RestartTrial trial;
        try {
            trial =
                    RestartTrial.run(
                            new ScenarioWriter(deployment).on(effort.servers()),
                            plan.steps().subList(0, simulatedStepCount),
                            simulatedStepCount == plan.steps().size()
                                    ? plan.rebalancing()
                                    : List.of());
        } catch (InvalidScenarioException | ServerException e) {
            notices.opaque(
                    "The restart cannot be simulated. %s",
                    e instanceof InvalidScenarioException bad
                            ? bad.text()
                            : String.valueOf(e.getMessage()));
            return new ReviewAnswer(survey, false, List.of(), List.of(), List.of());
        }
        if (simulatedStepCount < plan.steps().size())
            notices.assumption(
                    "Only the first %s of %s steps were simulated. The others were judged by Redis' rules.",
                    simulatedStepCount, plan.steps().size());
        boolean isSafe = trial.outageMillis() == 0 && trial.isHealthy() && plan.isHarmless();
        return new ReviewAnswer(
                survey,
                isSafe,
                headline(plan, trial),
                formatSteps(deployment, plan),
                List.of(trial.scenario()));
    }

    private static List<String> headline(RestartPlan plan, RestartTrial trial) {
        String prefix =
                "in a simulation with each machine down for %s s, "
                        .formatted(RestartTrial.DOWNTIME.toSeconds());
        List<String> sentences = new ArrayList<>();
        if (!plan.unprotectedMasters().isEmpty())
            sentences.add(
                    "No: the slots of %s are unavailable while they restart, because no replica on another machine can take over."
                            .formatted(Member.names(plan.unprotectedMasters())));
        else if (!plan.isHarmless())
            sentences.add(
                    "No: during a restart, " + plan.clientImpact().orElseThrow().text() + ".");
        if (trial.outageMillis() > 0)
            sentences.add(
                    "No: "
                            + prefix
                            + "some slots refused writes for %s in total."
                                    .formatted(SurveyAnswer.formatSeconds(trial.outageMillis())));
        else if (!trial.isHealthy())
            sentences.add("No: " + prefix + "some replicas did not reconnect.");
        if (sentences.isEmpty())
            sentences.add("Yes: " + prefix + "every slot had a master all the time.");
        return sentences;
    }

    private static String formatCommand(OperatorCommand command) {
        return "   " + command + command.target().place().pod().map("   # "::concat).orElse("");
    }

    private static String describeSpread(Deployment after) {
        LongSummaryStatistics masterCounts =
                after.machines().values().stream()
                        .mapToLong(members -> members.stream().filter(Member::hasSlots).count())
                        .summaryStatistics();
        return masterCounts.getMax() - masterCounts.getMin() <= 1
                ? "Afterwards the masters are spread evenly: at most %s on a machine."
                        .formatted(masterCounts.getMax())
                : "Afterwards a machine has %s to %s masters. The replicas' places allow no better spread."
                        .formatted(masterCounts.getMin(), masterCounts.getMax());
    }

    private static List<String> formatSteps(Deployment deployment, RestartPlan plan) {
        List<String> lines = new ArrayList<>(List.of(""));
        int number = 1;
        for (RestartPlan.Step step : plan.steps()) {
            List<String> pods =
                    step.members().stream()
                            .flatMap(member -> member.place().pod().stream())
                            .distinct()
                            .toList();
            lines.add(
                    "%s. %s%s"
                            .formatted(
                                    number++,
                                    step.machine(),
                                    pods.isEmpty() ? "" : ", with " + String.join(", ", pods)));
            if (!step.stopFirst().isEmpty())
                lines.add(
                        "   Stop %s first, so that the Sentinels choose another replica."
                                .formatted(Member.names(step.stopFirst())));
            step.failovers().forEach(command -> lines.add(formatCommand(command)));
            lines.add(
                    step.failovers().isEmpty()
                            ? "   Restart it."
                            : "   When no server on this machine reports role:master, restart it.");
        }
        if (!plan.rebalancing().isEmpty())
            lines.add("%s. Spread the masters evenly, one failover at a time:".formatted(number));
        plan.rebalancing().forEach(command -> lines.add(formatCommand(command)));
        lines.add("");
        if (deployment.isCluster()) lines.add(describeSpread(plan.after()));
        lines.add(
                "Before each step, wait until every replica reports master_link_status:up. --ok-to-stop checks that.");
        if (deployment.members().stream().anyMatch(member -> member.place().pod().isPresent()))
            lines.add(
                    "A replaced pod has a new address. Send each command to the pod that its comment names.");
        if (!deployment.isCluster())
            lines.add(
                    "SENTINEL FAILOVER does not stop the old master's writes, so those of its last seconds are lost.");
        if (Remedy.fatalFailures(plan.after()).size() > Remedy.fatalFailures(deployment).size())
            lines.add("Afterwards the masters are spread worse than now: review again.");
        return lines;
    }
}
