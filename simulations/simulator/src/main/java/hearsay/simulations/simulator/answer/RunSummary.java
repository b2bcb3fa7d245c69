package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.history.OtherWrites;
import hearsay.simulations.simulator.judge.limit.Readings;
import hearsay.simulations.simulator.judge.metric.Evidence;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.recovery.LoadReport;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary;
import hearsay.simulations.simulator.run.OperationResult;
import hearsay.simulations.simulator.run.RunResult;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/// The facts about a run that an [OutcomeReport] needs. Small enough to keep for thousands of runs.
///
/// @param guarantees the result of each guarantee of the simulated application code, in declaration
///   order
/// @param upgrade the outcome of the upgrade, if the scenario has one
/// @param outages shard outages, worst first
/// @param slowestWriteNanos latency of the slowest write
/// @param failedOperations the failed requests, by their error
/// @param failoverMillis time until the first failed master was replaced, if it was
/// @param acknowledgedWrites acknowledged writes that the final state can verify; empty if no
///   invariant counted them
/// @param lost how many of those were lost
/// @param blockedRate see [ClientLoad#findBlockedRate]
/// @param missedFailover why no replica took over, if one should have
/// @param staleMaster the stale master that acknowledged the lost writes, if there was one
/// @param emptyRestarts masters that restarted empty before a replica took over
/// @param hasEmptiedShard whether a master went on without any of the writes that it had
///   acknowledged
/// @param lacksFailover whether a lost master was never replaced
/// @param evidence the evidence that the run has for its metrics
/// @param firstUndone the first lost write that the scenario itself has sent, if there is one
public record RunSummary(
        long seed,
        List<GuaranteeResult> guarantees,
        Optional<UpgradeOutcome> upgrade,
        List<Outage> outages,
        long slowestWriteNanos,
        FailedOperations failedOperations,
        ConnectionFindings connections,
        OptionalDouble failoverMillis,
        OptionalDouble acknowledgedWrites,
        OptionalDouble lost,
        OptionalDouble blockedRate,
        Optional<MissedFailover> missedFailover,
        Optional<StaleMaster> staleMaster,
        List<EmptyRestartDetector.EmptyRestart> emptyRestarts,
        boolean hasEmptiedShard,
        Verdict verdict,
        List<Alarm> alarms,
        boolean lacksFailover,
        List<Evidence> evidence,
        MemoryFindings memory,
        Optional<RecoverySummary> recovery,
        List<Harm> harms,
        Course course,
        List<Suggestion> suggestions,
        Optional<OtherWrites.Lost> firstUndone) {

    public RunSummary {
        guarantees = List.copyOf(guarantees);
        outages = List.copyOf(outages);

        emptyRestarts = List.copyOf(emptyRestarts);

        alarms = List.copyOf(alarms);
        evidence = List.copyOf(evidence);
        harms = List.copyOf(harms);
        suggestions = List.copyOf(suggestions);
    }

    public Readings readings(List<Metric> metrics) {
        return new Readings(metrics, evidence, this::readUnreported);
    }

    /// Only a world with a capacity reports the shards that stay down by itself.
    private Reading readUnreported(MetricId metric) {
        if (!metric.equals(MetricId.SHARDS_DOWN) || !evidence.contains(Evidence.REQUESTS))
            return verdict.breaches(metric);
        return Reading.exact(
                verdict.endsInOutage()
                        ? Math.max(1, outages.stream().filter(Outage::isOngoing).count())
                        : 0);
    }

    public List<Breakdown> breakdowns() {
        return Stream.of(Breakdown.values()).filter(this::has).toList();
    }

    private boolean has(Breakdown breakdown) {
        return switch (breakdown) {
            case LOST_DATA_SET -> has(Harm.Kind.LOST_DATA_SET);
            case EMPTIED_SHARD -> hasEmptiedShard && !has(Harm.Kind.LOST_DATA_SET);
            case NO_RECOVERY -> has(Harm.Kind.ENDLESS_OUTAGE);
            case SYNC_LOOP -> has(Harm.Kind.SYNC_LOOP);
        };
    }

    private boolean has(Harm.Kind kind) {
        return harms.stream().anyMatch(harm -> harm.kind() == kind);
    }

    RunRow toRow(List<Metric> metrics) {
        return new RunRow(
                seed,
                verdict.outcome(),
                verdict.hasGap(),
                readings(metrics),
                verdict.incompleteOperation(),
                recovery,
                breakdowns());
    }

    public static RunSummary of(RunResult result) {
        List<Outage> outages = Outage.of(result.service());
        OptionalDouble takeover = MetricId.FAILOVER.find(result.metrics());
        OptionalDouble lost = MetricId.LOST_WRITES.find(result.metrics());
        var missedFailover = MissedFailoverDetector.find(result, outages);
        var staleMaster = StaleMaster.of(result);

        List<EmptyRestartDetector.EmptyRestart> emptyRestarts = EmptyRestartDetector.of(result);

        boolean isLossPending = EmptyRestartDetector.lostOnlyAtFinalHealing(result, emptyRestarts);
        var connections = ConnectionFindings.of(result);
        List<GuaranteeResult> guarantees = GuaranteeResult.of(result);
        List<Alarm> alarms = Alarms.of(result, outages);
        boolean hasProblems =
                !alarms.isEmpty()
                        || MetricId.SHARDS_DOWN.find(result.metrics()).orElse(0) > 0
                        || guarantees.stream().anyMatch(promise -> !promise.isSatisfied());

        return new RunSummary(
                result.seed(),
                guarantees,
                UpgradeOutcome.of(result),
                outages,
                result.service().slowestWriteNanos(),
                FailedOperations.of(result.service(), result.scale()),
                connections,
                takeover,
                MetricId.ACKNOWLEDGED_WRITES.find(result.metrics()),
                lost,
                ClientLoad.findBlockedRate(result),
                missedFailover,
                staleMaster,
                emptyRestarts,
                EmptyRestartDetector.hasEmptiedShard(result),
                Verdict.of(
                        result,
                        RunDoubts.of(result),
                        hasProblems,
                        MetricId.OUTAGE.read(result.metrics()).isNever()),
                alarms,
                MetricId.FAILOVER.read(result.metrics()).isNever(),
                Stream.of(Evidence.values()).filter(each -> has(result, each)).toList(),
                MemoryFindings.of(result),
                result.load().map(LoadReport::summary),
                Harm.of(result.metrics(), isLossPending, alarms, guarantees),
                Course.of(result),
                Suggestions.of(result, alarms, outages, connections),
                result.history().otherWrites().flatMap(OtherWrites::firstOfOperator));
    }

    private static boolean has(RunResult run, Evidence evidence) {
        return switch (evidence) {
            case WHOLE_RUN -> run.operations().stream().allMatch(OperationResult::isCompleted);
            case REQUESTS -> run.unobservedFault().isEmpty();
            case WRITES ->
                    MetricId.ACKNOWLEDGED_WRITES.find(run.metrics()).orElse(0) > 0
                            || MetricId.UNREADABLE_KEYS.find(run.metrics()).isPresent();
            case MEMORY_PEAK -> run.memory().kills().isEmpty() && run.memory().rising().isEmpty();
        };
    }
}
