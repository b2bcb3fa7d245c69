package hearsay.simulations.review.verdict;

import hearsay.simulations.launcher.deployment.Deployment;
import hearsay.simulations.launcher.deployment.Notices;
import hearsay.simulations.review.analysis.DoubleFailures;
import hearsay.simulations.review.analysis.Failure;
import hearsay.simulations.review.analysis.Remedy;
import hearsay.simulations.review.analysis.RemedySearch;
import hearsay.simulations.review.trial.FailureTrial;
import hearsay.simulations.review.trial.FailureTrials;
import hearsay.simulations.review.trial.PartitionTrial;
import hearsay.simulations.review.trial.PauseTrial;
import hearsay.simulations.review.trial.ScenarioWriter;
import hearsay.simulations.simulator.experiment.runner.WorldPool;
import hearsay.simulations.simulator.run.MemoryEstimate;
import hearsay.simulations.simulator.world.HeartbeatMode;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.syntax.InvalidScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Applies Redis' rules to each single-process, machine and zone failure of a deployment, and
/// confirms the results in virtual time.
public final class Surveyor {

    private static final int LARGE_DEPLOYMENT_SEEDS = 3;

    /// Maximum timeout for which side effects are simulated, because such a trial lasts for the
    /// whole timeout, with clients writing throughout.
    private static final Duration MAX_TIMEOUT_FOR_SIDE_EFFECTS = Duration.ofMinutes(2);

    private final ReviewEffort effort;
    private final Notices notices;
    private final Consumer<String> progress;

    /// The number of failure trials in the current survey.
    private int trialCount;

    /// @param progress receives the name of each failure while its trials run
    public Surveyor(ReviewEffort effort, Notices notices, Consumer<String> progress) {
        this.effort = effort;
        this.notices = notices;
        this.progress = progress;
    }

    /// @param deployment a deployment that currently serves all slots
    public Survey survey(Deployment deployment) throws InterruptedException {
        trialCount = 0;
        if (effort.seeds() == 0) return surveyByRules(deployment);
        int maxWorlds;
        try {
            maxWorlds =
                    MemoryEstimate.forCurrentJvm().maxWorlds("review", deployment.members().size());
        } catch (InvalidScenarioException e) {
            notices.doubt("There is too little memory to simulate the elections. %s", e.text());
            return surveyByRules(deployment);
        }
        try (var pool = new WorldPool(Math.min(maxWorlds, WorldPool.CORES))) {
            Survey survey = surveyBySimulation(deployment, pool);
            if (trialCount > 0 && effort.servers().isEmpty() && hasFastHeartbeats(deployment))
                notices.assumption(
                        "The simulations used heartbeats = fast, which approximates Redis' gossip.");
            return survey;
        } catch (InvalidScenarioException e) {
            notices.doubt("The copy does not run with these settings. %s", e.text());
        } catch (ServerException e) {
            notices.doubt(
                    "The copy does not run on the real server. %s", String.valueOf(e.getMessage()));
        }
        trialCount = 0;
        return surveyByRules(deployment);
    }

    private static boolean hasFastHeartbeats(Deployment deployment) {
        return deployment.isCluster()
                && HeartbeatMode.defaultFor(deployment.members().size()) == HeartbeatMode.FAST;
    }

    private static Survey surveyByRules(Deployment deployment) {
        List<Finding> findings =
                Failure.all(deployment).stream()
                        .map(failure -> Finding.byRules(deployment, failure))
                        .toList();
        Optional<Remedy> remedy = RemedySearch.search(deployment);
        int remainingFatalCount =
                remedy.map(candidate -> Remedy.fatalFailures(candidate.after()).size()).orElse(0);
        return new Survey(
                deployment,
                findings,
                DoubleFailures.of(deployment),
                remedy,
                remainingFatalCount,
                Optional.empty(),
                Optional.empty(),
                0);
    }

    private Survey surveyBySimulation(Deployment deployment, WorldPool pool)
            throws InterruptedException {
        Survey ruleBasedSurvey = surveyByRules(deployment);
        var writer = new ScenarioWriter(deployment).on(effort.servers());
        List<Finding> failovers =
                ruleBasedSurvey.findings().stream()
                        .filter(finding ->
                                simulatesSideEffects(deployment) && causesFailover(finding))
                        .toList();
        // The partition and pause trials take longest, so they start first.
        Optional<Future<PartitionTrial>> partition =
                failovers.stream()
                        .filter(finding -> finding.failure().kind() != Failure.Kind.PROCESS)
                        .findFirst()
                        .map(finding ->
                                pool.submit(() -> PartitionTrial.run(writer, finding.failure())));
        Optional<Future<PauseTrial>> pause =
                failovers.stream()
                        .filter(finding -> finding.failure().kind() == Failure.Kind.PROCESS)
                        .findFirst()
                        .map(finding ->
                                pool.submit(() ->
                                        PauseTrial.run(
                                                writer,
                                                finding.impact().failedMasters().getFirst())));
        List<Finding> findings =
                confirmBySimulation(writer, ruleBasedSurvey.findings(), effort.seeds(), pool);
        int remainingFatalCount =
                ruleBasedSurvey.fatalCountAfterRemedy()
                        + (int)
                                findings.stream()
                                        .filter(entry ->
                                                entry.isFatal() && !entry.impact().isFatal())
                                        .count();
        if (ruleBasedSurvey.remedy().isPresent()
                && deployment.members().size() <= ReviewEffort.LARGE_DEPLOYMENT_SIZE)
            remainingFatalCount +=
                    countFatalAfterRemedy(ruleBasedSurvey.remedy().get(), deployment, pool);
        return new Survey(
                deployment,
                findings,
                ruleBasedSurvey.doubleFailures(),
                ruleBasedSurvey.remedy(),
                remainingFatalCount,
                await(partition),
                await(pause),
                trialCount);
    }

    private boolean simulatesSideEffects(Deployment deployment) {
        return effort.simulatesSideEffects()
                && deployment.isCluster()
                && deployment.members().size() <= ReviewEffort.LARGE_DEPLOYMENT_SIZE
                && deployment.detectionTimeout().compareTo(MAX_TIMEOUT_FOR_SIDE_EFFECTS) <= 0;
    }

    /// Counts the failures that the remedy fixes according to the rules, but that are still fatal
    /// in a trial.
    private int countFatalAfterRemedy(Remedy remedy, Deployment before, WorldPool pool)
            throws InterruptedException {
        Set<String> fatalBefore = Remedy.fatalFailures(before);
        Deployment after = remedy.after();
        List<Finding> removed =
                Failure.all(after).stream()
                        .filter(failure -> fatalBefore.contains(failure.toString()))
                        .map(failure -> Finding.byRules(after, failure))
                        .filter(finding -> !finding.isFatal())
                        .toList();
        return (int)
                confirmBySimulation(
                                new ScenarioWriter(after).on(effort.servers()), removed, 1, pool)
                        .stream()
                        .filter(Finding::isFatal)
                        .count();
    }

    private List<Finding> confirmBySimulation(
            ScenarioWriter writer, List<Finding> findings, int maxSeeds, WorldPool pool)
            throws InterruptedException {
        Deployment deployment = writer.deployment();
        Map<Finding, String> keys = new LinkedHashMap<>();
        Map<String, Finding> representatives = new LinkedHashMap<>();
        for (Finding finding : findings) {
            String key =
                    effort.skipsEquivalent()
                            ? finding.failure().equivalenceKey(deployment)
                            : "" + keys.size();
            keys.put(finding, key);
            representatives.putIfAbsent(key, finding);
        }
        List<Finding> selected =
                selectForSimulation(deployment, List.copyOf(representatives.values()));
        int seedCount = maxSeeds;
        if (deployment.members().size() > ReviewEffort.LARGE_DEPLOYMENT_SIZE)
            seedCount =
                    selected.size() * LARGE_DEPLOYMENT_SEEDS <= ReviewEffort.maxTrials(deployment)
                            ? Math.min(seedCount, LARGE_DEPLOYMENT_SEEDS)
                            : 1;
        Map<Finding, List<Future<FailureTrial>>> futures = new LinkedHashMap<>();
        for (Finding finding : selected)
            futures.put(
                    finding,
                    startTrials(writer, finding, causesFailover(finding) ? seedCount : 1, pool));
        Map<String, FailureTrials> trialsByKey = new HashMap<>();
        for (var entry : futures.entrySet()) {
            Failure failure = entry.getKey().failure();
            progress.accept(failure.toString());
            List<FailureTrial> trials = new ArrayList<>();
            for (Future<FailureTrial> trial : entry.getValue()) trials.add(WorldPool.await(trial));
            trialsByKey.put(
                    Objects.requireNonNull(keys.get(entry.getKey())),
                    new FailureTrials(failure, trials));
        }
        return findings.stream()
                .map(finding ->
                        new Finding(
                                finding.failure(),
                                finding.impact(),
                                Optional.ofNullable(trialsByKey.get(keys.get(finding)))))
                .toList();
    }

    /// Starts the trials of a failure with the seeds 1 to `seedCount`.
    private List<Future<FailureTrial>> startTrials(
            ScenarioWriter writer, Finding finding, int seedCount, WorldPool pool) {
        trialCount += seedCount;
        return IntStream.rangeClosed(1, seedCount)
                .mapToObj(seed ->
                        pool.submit(() ->
                                FailureTrial.run(
                                        writer, finding.failure(), finding.isFatal(), seed)))
                .toList();
    }

    /// In a large cluster, simultaneous elections are the one risk that the rules do not cover. So
    /// the failures with the most masters are simulated first.
    private List<Finding> selectForSimulation(Deployment deployment, List<Finding> candidates) {
        if (deployment.members().size() <= ReviewEffort.LARGE_DEPLOYMENT_SIZE) return candidates;
        List<Finding> failovers =
                candidates.stream()
                        .filter(Surveyor::causesFailover)
                        .sorted(
                                Comparator.comparingInt(
                                        finding -> -finding.impact().failedMasters().size()))
                        .toList();
        int limit = ReviewEffort.maxTrials(deployment);
        if (failovers.size() <= limit) return failovers;
        notices.assumption(
                "Of %s kinds of failure that cause a failover, the %s with the most masters were simulated. The"
                        + " others were judged by Redis' rules.",
                failovers.size(), limit);
        return failovers.subList(0, limit);
    }

    private static boolean causesFailover(Finding finding) {
        return !finding.isFatal() && !finding.impact().failedMasters().isEmpty();
    }

    private static <T> Optional<T> await(Optional<Future<T>> futures) throws InterruptedException {
        return futures.isEmpty() ? Optional.empty() : Optional.of(WorldPool.await(futures.get()));
    }
}
