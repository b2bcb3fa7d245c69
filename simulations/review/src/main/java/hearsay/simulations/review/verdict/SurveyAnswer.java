package hearsay.simulations.review.verdict;

import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Member;
import hearsay.simulations.launcher.deployment.MonitorSettings;
import hearsay.simulations.launcher.deployment.Setting;
import hearsay.simulations.review.analysis.DoubleFailures;
import hearsay.simulations.review.analysis.FailureCause;
import hearsay.simulations.review.analysis.OperatorCommand;
import hearsay.simulations.review.analysis.Remedy;
import hearsay.simulations.review.trial.FailureTrials;
import hearsay.simulations.review.trial.PartitionTrial;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Formats a survey as sentences.
public final class SurveyAnswer {

    private static final int MAX_COMMANDS = 12;

    private final Survey survey;
    private final Deployment deployment;

    private SurveyAnswer(Survey survey) {
        this.survey = survey;
        deployment = survey.deployment();
    }

    static ReviewAnswer of(Survey survey) {
        var answer = new SurveyAnswer(survey);
        List<String> details = new ArrayList<>();
        answer.describeRemedy(details);
        answer.describeLongestOutage().ifPresent(details::add);
        answer.describeDoubleFailures(details);
        return new ReviewAnswer(
                survey, survey.fatalFindings().isEmpty(), answer.headline(), details, List.of());
    }

    /// Describes partitions and pauses, which do not decide the verdict.
    public static List<String> describeSideEffects(Survey survey) {
        List<String> sentences = new ArrayList<>();
        boolean losesShard =
                survey.fatalFindings().stream()
                        .anyMatch(finding ->
                                kindOf(finding)
                                        .equals(Optional.of(FailureCause.Kind.NO_SUCCESSOR)));
        if (losesShard
                && survey.deployment().isCluster()
                && survey.deployment().settings().isEnabled(Setting.FULL_COVERAGE))
            sentences.add(
                    "With cluster-require-full-coverage no, the other shards keep serving when one is lost.");
        survey.partition()
                .ifPresent(trial ->
                        sentences.add(
                                trial.lostWrites() == 0
                                        ? "Cutting off %s lost no write.".formatted(trial.failure())
                                        : "Cutting off %s lost %s of %s acknowledged writes of %s clients, because its masters kept accepting them."
                                                .formatted(
                                                        trial.failure(),
                                                        trial.lostWrites(),
                                                        trial.acknowledgedWrites(),
                                                        PartitionTrial.CLIENT_COUNT)));
        survey.pause()
                .ifPresent(trial ->
                        sentences.add(
                                "A master that pauses for more than %s can be replaced. The shortest pause that did it here was %s."
                                        .formatted(
                                                formatSeconds(
                                                        survey.deployment()
                                                                .detectionTimeout()
                                                                .toMillis()),
                                                formatSeconds(trial.shortest().toMillis()))));
        return sentences;
    }

    public static String formatSeconds(long millis) {
        return Durations.formatSeconds(millis / 1000.0, 1);
    }

    /// Returns the sentences that name the fatal failures. A failure is left out if a larger one
    /// that contains it is fatal for the same reason.
    private List<String> headline() {
        if (survey.fatalFindings().isEmpty()) {
            String places = deployment.zones().isEmpty() ? "no machine" : "no machine, no zone";
            String effect =
                    deployment
                            .monitor()
                            .map(monitor -> "leaves %s without a master".formatted(monitor.name()))
                            .orElse("stops this cluster");
            return List.of(
                    "The layout survives any one failure: no single process, %s %s."
                            .formatted(places, effect));
        }
        Map<List<Object>, List<Finding>> groups = new LinkedHashMap<>();
        List<Finding> reported = new ArrayList<>();
        for (Finding finding : survey.fatalFindings()) {
            if (reported.stream().anyMatch(larger -> subsumes(larger, finding))) continue;
            reported.add(finding);
            groups.computeIfAbsent(
                            List.of(finding.failure().kind(), kindOf(finding)),
                            _ -> new ArrayList<>())
                    .add(finding);
        }
        return groups.values().stream().map(this::describeGroup).toList();
    }

    private static boolean subsumes(Finding larger, Finding finding) {
        Set<String> ids = finding.failure().memberIds();
        Set<String> largerIds = larger.failure().memberIds();
        return largerIds.containsAll(ids)
                && (ids.size() == largerIds.size() || kindOf(larger).equals(kindOf(finding)));
    }

    private static Optional<FailureCause.Kind> kindOf(Finding finding) {
        return finding.impact().cause().map(FailureCause::kind);
    }

    private String describeGroup(List<Finding> group) {
        Finding first = group.getFirst();
        if (group.size() == 1)
            return "If %s fails, %s: %s."
                    .formatted(first.failure(), describeEffect(first), first.reason());
        String reasons =
                group.stream()
                        .map(finding ->
                                finding.impact()
                                        .cause()
                                        .map(FailureCause::genericText)
                                        .orElse(finding.reason()))
                        .distinct()
                        .collect(Collectors.joining(", or "));
        return "If one of %s %s (%s) fails, %s: %s."
                .formatted(
                        group.size(),
                        first.failure().kind().plural(),
                        Member.abbreviate(
                                group.stream().map(finding -> finding.failure().name()).toList()),
                        describeEffect(first),
                        reasons);
    }

    private String describeEffect(Finding finding) {
        FailureCause.Kind kind = kindOf(finding).orElse(FailureCause.Kind.NO_SUCCESSOR);
        String master = "the master " + deployment.monitor().map(MonitorSettings::name).orElse("");
        String notReplacedText = "no replica takes the place of " + master;
        boolean stopsAll =
                kind == FailureCause.Kind.NO_MAJORITY
                        || deployment.settings().isEnabled(Setting.FULL_COVERAGE);
        return switch (kind) {
            case NO_MAJORITY, NO_SUCCESSOR, NO_QUORUM ->
                    deployment.isCluster()
                            ? (stopsAll ? "the whole cluster" : "a part of the cluster")
                                    + " stops and does not come back by itself"
                            : notReplacedText;
            case NO_SENTINEL -> "new clients cannot find " + master;
            case STALE_SUCCESSOR -> master + " can lose data";
            case TOO_FEW_REPLICAS -> "writes are refused until a replica returns";
            case OPEN_SLOT -> "some keys are unreachable until an operator repairs the slot";
        };
    }

    private Optional<String> describeLongestOutage() {
        return survey.findings().stream()
                .filter(finding -> finding.outageMillis().orElse(0) > 0)
                .max(Comparator.comparingLong(finding -> finding.outageMillis().orElse(0)))
                .map(finding -> {
                    FailureTrials trials = finding.trials().orElseThrow();
                    int masterCount = finding.impact().failedMasters().size();
                    String spread =
                            trials.runs().size() == 1
                                    ? "one run"
                                    : "median of %s runs; %s at worst"
                                            .formatted(
                                                    trials.runs().size(),
                                                    formatSeconds(
                                                            trials.outagesMillis().getLast()));
                    long survivorOutageMillis = trials.survivorOutageMedianMillis();
                    return "After %s fails, %s after %s (%s).%s"
                            .formatted(
                                    finding.failure(),
                                    masterCount == 1
                                            ? "a replica serves its slots"
                                            : "replicas serve the slots of its %s masters"
                                                    .formatted(masterCount),
                                    formatSeconds(trials.medianOutageMillis()),
                                    spread,
                                    survivorOutageMillis == 0
                                            ? ""
                                            : " The other shards refuse requests for %s of that time."
                                                    .formatted(
                                                            formatSeconds(survivorOutageMillis)));
                });
    }

    private void describeDoubleFailures(List<String> sentences) {
        DoubleFailures doubleFailures = survey.doubleFailures();
        if (doubleFailures.pairs() > 0 && survey.fatalFindings().isEmpty())
            sentences.add(
                    doubleFailures.fatalPairCount() == 0
                            ? "Any two machines may fail at once."
                            : "Two machines failing at once stop it in %s of %s cases."
                                    .formatted(
                                            doubleFailures.fatalPairCount(),
                                            doubleFailures.pairs()));
        doubleFailures
                .sequence()
                .ifPresent(sequence ->
                        sentences.add(
                                "Review again after each failover: once %s has failed and returned, a failure of %s can be fatal."
                                        .formatted(sequence.first(), sequence.second())));
    }

    private void describeRemedy(List<String> sentences) {
        if (survey.fatalFindings().isEmpty()) return;
        if (survey.remedy().isEmpty()) {
            sentences.add(
                    "No small change helps. It takes %s on three machines, and a replica of each master on another machine."
                            .formatted(deployment.isCluster() ? "masters" : "Sentinels"));
            return;
        }
        Remedy remedy = survey.remedy().get();
        List<OperatorCommand> commands = remedy.commands();
        int remainingCount = survey.fatalCountAfterRemedy();
        boolean isSmall = deployment.members().size() <= ReviewEffort.LARGE_DEPLOYMENT_SIZE;
        String outcome =
                remainingCount > 0
                        ? "%s of the %s fatal failures %s"
                                .formatted(
                                        remainingCount,
                                        survey.fatalFindings().size(),
                                        remainingCount == 1 ? "remains" : "remain")
                        : "none of these failures stops it, "
                                + (isSmall && remedy.survivesFailover()
                                        ? "not even after the next failover"
                                        : "until the next failover");
        String subject =
                commands.size() > 1
                        ? "These %s commands help".formatted(commands.size())
                        : (commands.isEmpty() ? remedy.change() : commands.getFirst().toString())
                                + " helps";
        String costs =
                remedy.costs().isEmpty()
                        ? ""
                        : " The cost: %s.".formatted(String.join(", ", remedy.costs()));
        sentences.add("%s: then %s.%s".formatted(subject, outcome, costs));
        if (commands.size() > 1)
            commands.stream().limit(MAX_COMMANDS).forEach(command -> sentences.add("  " + command));
        if (commands.size() > MAX_COMMANDS) sentences.add("  --json lists the others.");
    }
}
