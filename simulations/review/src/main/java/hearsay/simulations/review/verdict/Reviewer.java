package hearsay.simulations.review.verdict;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Health;
import hearsay.simulations.launcher.deployment.Inventory;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.Notice;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.launcher.deployment.ReportedVersion;
import hearsay.simulations.review.analysis.ColocationCheck;
import hearsay.simulations.review.analysis.Failure;
import hearsay.simulations.review.analysis.GroupOverlap;
import hearsay.simulations.review.analysis.HealthCheck;
import hearsay.simulations.review.analysis.Impact;
import hearsay.simulations.review.analysis.StopCheck;
import hearsay.simulations.simulator.world.binary.ServerPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Answers a question about an inventory.
public final class Reviewer {

    private final ReviewQuery query;
    private final ReviewEffort effort;
    private final Consumer<String> progress;
    private final Notices notices = new Notices();

    private Reviewer(ReviewQuery query, ReviewEffort effort, Consumer<String> progress) {
        this.query = query;
        this.effort = effort;
        this.progress = progress;
    }

    /// @param progress receives the name of each failure while its trials run
    /// @throws CommandFailedException if the question names a place that does not exist
    public static Review review(
            Inventory inventory, ReviewQuery query, ReviewEffort effort, Consumer<String> progress)
            throws InterruptedException {
        boolean isIncomplete =
                inventory.notices().stream()
                        .anyMatch(notice -> notice.kind() == Notice.Kind.INCOMPLETE);
        var reviewer =
                new Reviewer(
                        query,
                        isIncomplete ? ReviewEffort.RULES_ONLY.on(effort.servers()) : effort,
                        progress);
        reviewer.notices.addAll(inventory.notices());
        GroupOverlap.check(inventory.deployments(), reviewer.notices);
        List<ReviewAnswer> answers = new ArrayList<>();
        for (Deployment deployment : inventory.deployments())
            reviewer.answer(deployment.sorted()).ifPresent(answers::add);
        if (query instanceof ReviewQuery.OkToStop(String name)
                && answers.isEmpty()
                && !isIncomplete) reviewer.checkEmptyLocation(inventory, name);
        List<Notice> notices = reviewer.notices.toList();
        return new Review(
                ReviewVerdict.of(answers.stream().allMatch(ReviewAnswer::isSafe), notices),
                answers,
                notices,
                inventory.ignoredLines(),
                Optional.empty());
    }

    private Optional<ReviewAnswer> answer(Deployment deployment) throws InterruptedException {
        Optional<Failure> target =
                query instanceof ReviewQuery.OkToStop(String name)
                        ? StopCheck.target(deployment, name)
                        : Optional.empty();
        if (query instanceof ReviewQuery.OkToStop && target.isEmpty()) return Optional.empty();
        if (HealthCheck.run(deployment, notices)) {
            List<String> headline =
                    query instanceof ReviewQuery.SingleFailures
                            ? List.of()
                            : List.of("No: repair that first.");
            return Optional.of(
                    new ReviewAnswer(
                            Survey.ofOutage(deployment), false, headline, List.of(), List.of()));
        }
        if (target.isPresent())
            ColocationCheck.check(
                    deployment,
                    List.of(target.get()),
                    ids -> StopCheck.affectsClients(deployment, ids),
                    notices);
        else
            ColocationCheck.check(
                    deployment,
                    Failure.all(deployment),
                    ids -> Impact.of(deployment, ids).isFatal(),
                    notices);
        if (!effort.servers().isEmpty()) checkServers(deployment);
        else
            deployment
                    .version()
                    .filter(version -> !version.isSimulated())
                    .ifPresent(version ->
                            notices.assumption("The model is that of %s.", version.describe()));
        Survey survey = new Surveyor(effort, notices, progress).survey(deployment);
        return Optional.of(
                switch (query) {
                    case ReviewQuery.SingleFailures _ -> SurveyAnswer.of(survey);
                    case ReviewQuery.Restart _ -> RestartAnswer.of(survey, effort, notices);
                    case ReviewQuery.OkToStop _ -> {
                        StopCheck check = StopCheck.of(deployment, target.orElseThrow());
                        if (check.isSafe()) checkLinks(deployment, target.orElseThrow());
                        yield new ReviewAnswer(
                                survey, check.isSafe(), check.sentences(), List.of(), List.of());
                    }
                });
    }

    /// A replica that remains is no copy of its master unless its link is up.
    private void checkLinks(Deployment deployment, Failure target) {
        List<Member> unknown =
                deployment.members(member ->
                        member.isReplica()
                                && member.health().link() == Health.Link.UNKNOWN
                                && !target.memberIds().contains(member.id()));
        if (!unknown.isEmpty())
            notices.doubt(
                    "The input does not show whether replication works on %s. Review the running servers, or add their INFO replication.",
                    Member.names(unknown));
    }

    private void checkServers(Deployment deployment) {
        if (deployment.members().size() > ReviewEffort.MAX_REAL_SERVERS)
            throw CommandFailedException.usage(
                    "--server runs at most %s servers, but the deployment has %s. Review it without that option."
                            .formatted(ReviewEffort.MAX_REAL_SERVERS, deployment.members().size()));
        String names = ServerPlan.describe(effort.servers());
        String reported = deployment.version().map(ReportedVersion::server).orElse(names);
        if (!reported.equals(names))
            notices.assumption(
                    "The trials ran on %s, although the deployment runs %s.", names, reported);
    }

    /// Checks a machine or zone without members. It may be stopped if the places file lists it and
    /// gives the location of every member.
    private void checkEmptyLocation(Inventory inventory, String name) {
        List<Member> members =
                inventory.deployments().stream()
                        .flatMap(entry -> entry.members(Member::isUp).stream())
                        .toList();
        if (!inventory.unusedPlaces().contains(name))
            throw CommandFailedException.usage(
                    "There is no machine, zone or member '%s'. The machines are: %s"
                            .formatted(
                                    name,
                                    members.stream()
                                            .map(member -> member.place().machine())
                                            .distinct()
                                            .sorted()
                                            .collect(Collectors.joining(", "))));
        List<Member> unplaced =
                members.stream().filter(member -> !member.place().isExplicit()).toList();
        if (!unplaced.isEmpty())
            notices.doubt("The input does not show whether %s runs there.", Member.names(unplaced));
        for (Deployment deployment : inventory.deployments())
            HealthCheck.run(deployment.sorted(), notices);
    }
}
