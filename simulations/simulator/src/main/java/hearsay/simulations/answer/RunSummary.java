package hearsay.simulations.answer;

import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.check.Reading;
import hearsay.simulations.metric.FailoverTimeline;
import hearsay.simulations.recovery.LoadReport;
import hearsay.simulations.recovery.RecoverySummary;
import hearsay.simulations.scenario.LoadMetrics;
import hearsay.simulations.scenario.RunResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;

/// The facts about a run that an [OutcomeReport] needs. Small enough to keep for thousands of runs.
///
/// @param guarantees the result of each guarantee of the simulated application code, in declaration
///   order
/// @param upgrade the outcome of the upgrade, if the scenario has one
/// @param outages shard outages, longest first
/// @param slowestWriteNanos latency of the slowest write
/// @param failedOperations the operations that were refused or got no reply
/// @param connectionFindings sentences about client faults and managed failovers
/// @param failoverMillis time until the first failed master was replaced, if it was
/// @param timeline breakdown of the longest failover, if the event log provides one
/// @param acknowledgedWrites acknowledged writes that the final state can verify; empty if no
///   invariant counted them
/// @param lost how many of those were lost
/// @param clientLoad the client load that the losses depend on, as a sentence fragment
/// @param missedFailover why no replica took over, if one should have
/// @param staleMaster the stale master that acknowledged the lost writes, if there was one
/// @param emptyRestarts masters that restarted empty before a replica took over
/// @param remedies possible remedies, as sentence fragments
/// @param unobservedFault the first fault that came after the clients had stopped
/// @param alarms sentences about bad outcomes that no invariant forbids
/// @param unreadKeyCount number of keys that could not be read at the end, so that their writes may
///   be lost
/// @param caveats sentences about how the run differed from real servers
public record RunSummary(
        long seed,
        List<GuaranteeResult> guarantees,
        Optional<UpgradeOutcome> upgrade,
        List<Outage> outages,
        long slowestWriteNanos,
        FailedOperations failedOperations,
        List<String> connectionFindings,
        OptionalDouble failoverMillis,
        Optional<FailoverTimeline> timeline,
        OptionalDouble acknowledgedWrites,
        OptionalDouble lost,
        String clientLoad,
        Optional<MissedFailover> missedFailover,
        Optional<StaleMaster> staleMaster,
        List<EmptyRestartDetector.EmptyRestart> emptyRestarts,
        List<String> remedies,
        Verdict verdict,
        Optional<String> unobservedFault,
        List<String> alarms,
        int unreadKeyCount,
        List<String> caveats,
        Uncertainty uncertainty,
        MemoryFindings memory,
        Optional<RecoverySummary> recovery) {

    public RunSummary {
        guarantees = List.copyOf(guarantees);
        outages = List.copyOf(outages);
        connectionFindings = List.copyOf(connectionFindings);
        emptyRestarts = List.copyOf(emptyRestarts);
        remedies = List.copyOf(remedies);

        alarms = List.copyOf(alarms);
        caveats = List.copyOf(caveats);
        // The journals of 6e5424234 and earlier lack these fields.
        uncertainty = Objects.requireNonNullElse(uncertainty, Uncertainty.NONE);
        memory = Objects.requireNonNullElse(memory, MemoryFindings.NONE);
    }

    /// Whether the run went wrong in a way that its invariants may allow.
    public boolean hasProblems() {
        return verdict.hasAllowedFailure();
    }

    /// Returns the sentence that best explains why the run went wrong, if it did.
    public Optional<String> cause() {
        if (uncertainty.failover() == Uncertainty.FailoverState.NEVER && missedFailover.isPresent())
            return missedFailover.map(MissedFailover::reason);
        return alarms.stream().findFirst();
    }

    public RunRow toRow(List<Metric> metrics) {
        Map<String, Double> values = new LinkedHashMap<>();
        Map<String, Reading> readings = new LinkedHashMap<>();
        for (Metric metric : metrics) {
            if (metric.wasSeen()) values.put(metric.name(), metric.value());
            metric.range().ifPresent(reading -> readings.put(metric.name(), reading));
        }
        // Clients that had stopped before a fault have not measured it.
        if (unobservedFault.isPresent()) {
            values.remove(MetricId.OUTAGE.name());
            values.remove(MetricId.AVAILABILITY.name());
        }
        // A waiting client is served once the end of the scenario has healed its faults.
        boolean wasOnlyHealed =
                uncertainty.failover() == Uncertainty.FailoverState.NEVER
                        && Double.isInfinite(uncertainty.outageAtMostMillis());
        if (verdict.endsInOutage() || wasOnlyHealed)
            values.put(MetricId.OUTAGE.name(), Double.POSITIVE_INFINITY);
        recovery.map(LoadMetrics::timesOf)
                .orElse(Map.of())
                .forEach((id, millis) -> values.put(id.name(), millis));
        return new RunRow(
                seed,
                verdict.outcome(),
                values,
                uncertainty,
                verdict.incompleteOperation(),
                recovery,
                readings);
    }

    public static RunSummary of(RunResult result) {
        List<Outage> outages = Outage.of(result.service());
        OptionalDouble takeover = MetricId.FAILOVER.find(result.metrics());
        OptionalDouble lost = MetricId.LOST_WRITES.find(result.metrics());
        // A backlog explains an outage in which no failover was due.
        boolean hadBacklog =
                result.load().filter(load -> load.summary().backlog().millis() > 0).isPresent();
        boolean failoverMissed =
                ((takeover.isEmpty() && !hadBacklog)
                                || result.shards().findMissedFailover().isPresent())
                        && (!outages.isEmpty()
                                || result.scenario().workloads().isEmpty()
                                        && result.scenario().programs().isEmpty());
        var missedFailover =
                failoverMissed ? MissedFailover.of(result) : Optional.<MissedFailover>empty();
        var staleMaster =
                lost.orElse(0) > 0 ? StaleMaster.of(result) : Optional.<StaleMaster>empty();
        Optional<FailoverTimeline> timeline =
                FailoverTimeline.findLongest(result.eventLog(), result.shards());
        List<EmptyRestartDetector.EmptyRestart> emptyRestarts = EmptyRestartDetector.of(result);
        var advice = new AdviceCollector(result);
        result.load()
                .ifPresent(
                        load -> advice.onRecovery(load.summary(), result.scenario().workloads()));
        missedFailover.ifPresent(advice::onMissedFailover);
        if (!emptyRestarts.isEmpty()) advice.onEmptyRestart();
        timeline.ifPresent(failover -> advice.onFailover(failover, outages));
        staleMaster.ifPresent(advice::onStaleMaster);
        var connections = new ConnectionFindings(result);
        advice.onConnectionRemedies(connections.remedies(outages));
        List<Mechanism> mechanisms = Mechanisms.of(result);
        advice.onMechanisms(mechanisms);

        List<GuaranteeResult> guarantees = GuaranteeResult.of(result);
        List<String> alarms = AlarmDetector.of(result, outages, mechanisms);
        boolean hasProblems =
                !alarms.isEmpty()
                        || MetricId.SHARDS_DOWN.find(result.metrics()).orElse(0) > 0
                        || guarantees.stream().anyMatch(promise -> !promise.isSatisfied());
        var uncertainty = Uncertainty.of(result);
        return new RunSummary(
                result.seed(),
                guarantees,
                UpgradeOutcome.of(result),
                outages,
                Outage.slowestWriteNanos(result.service()),
                FailedOperations.of(result.metrics()),
                connections.sentences(!outages.isEmpty()),
                takeover,
                timeline,
                MetricId.ACKNOWLEDGED_WRITES.find(result.metrics()),
                lost,
                ClientLoad.of(result),
                missedFailover,
                staleMaster,
                emptyRestarts,
                advice.suggestions(),
                Verdict.of(
                        result,
                        RunDoubts.of(result, uncertainty),
                        hasProblems,
                        MetricId.OUTAGE.read(result.metrics()).isNever()),
                result.unobservedFault(),
                alarms,
                // This metric is absent if all keys were readable.
                (int) MetricId.UNREADABLE_KEYS.find(result.metrics()).orElse(0),
                result.caveats(),
                uncertainty,
                MemoryFindings.of(result),
                result.load().map(LoadReport::summary));
    }
}
