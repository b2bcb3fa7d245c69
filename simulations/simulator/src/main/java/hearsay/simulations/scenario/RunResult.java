package hearsay.simulations.scenario;

import hearsay.simulations.belief.BeliefLog;
import hearsay.simulations.check.CheckResults;
import hearsay.simulations.check.History;
import hearsay.simulations.check.InvariantResult;
import hearsay.simulations.check.Metric;
import hearsay.simulations.check.MetricId;
import hearsay.simulations.doubt.Doubt;
import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.eventlog.EventLog;
import hearsay.simulations.eventlog.RecordedMessage;
import hearsay.simulations.fault.ScheduledFault;
import hearsay.simulations.memory.MemoryReport;
import hearsay.simulations.metric.ClientMetrics;
import hearsay.simulations.metric.FailoverMetrics;
import hearsay.simulations.metric.LoadMetrics;
import hearsay.simulations.metric.MemoryMetrics;
import hearsay.simulations.metric.PlatformMetrics;
import hearsay.simulations.nemesis.FaultScheduler;
import hearsay.simulations.recovery.LoadReport;
import hearsay.simulations.shard.LossCause;
import hearsay.simulations.shard.ServiceHistory;
import hearsay.simulations.shard.ShardHistory;
import hearsay.simulations.simulated.SimulatedTestbed;
import hearsay.simulations.step.StepReport;
import hearsay.simulations.text.Durations;
import hearsay.simulations.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The result of running a [Scenario] with a seed.
///
/// @param verdicts the verdict of each invariant, in order
/// @param metrics the metrics
/// @param hash a hash of the whole run; identical for the same scenario and seed in every JVM
/// @param nanos the end time
/// @param injectedFaults the injected faults with fixed times and explicit ports, which replay the
///   scenario without randomness
/// @param messages the messages through which nodes reach decisions, if the run was recorded
/// @param beliefs each node's view of the cluster, if the run was recorded
/// @param coverageGaps one sentence for each thing that the scenario requires and the run lacked;
///   if there is any, the run is inconclusive
/// @param unobservedFault the first fault that came after the clients had stopped
/// @param doubts one sentence for each way in which the run differed from real servers, or from
///   what the scenario intended
/// @param load empty in a world without a capacity
public record RunResult(
        Scenario scenario,
        long seed,
        List<InvariantResult> verdicts,
        List<Metric> metrics,
        EventLog eventLog,
        History history,
        long hash,
        long nanos,
        List<ScheduledFault> injectedFaults,
        List<RecordedMessage> messages,
        BeliefLog beliefs,
        List<FaultResult> faultResults,
        List<String> coverageGaps,
        Optional<String> unobservedFault,
        List<Doubt> doubts,
        StepReport steps,
        ServiceHistory service,
        List<OperationResult> operations,
        MemoryReport memory,
        Optional<LoadReport> load) {

    public RunResult {
        verdicts = List.copyOf(verdicts);
        metrics = List.copyOf(metrics);
        injectedFaults = List.copyOf(injectedFaults);
        messages = List.copyOf(messages);
        coverageGaps = List.copyOf(coverageGaps);
        doubts = List.copyOf(doubts);
    }

    static RunResult of(
            Scenario scenario,
            long seed,
            World world,
            History history,
            CheckResults findings,
            FaultScheduler nemesis,
            SimulatedTestbed testbed,
            List<String> workerGaps,
            List<RecordedMessage> messages,
            BeliefLog beliefs,
            StepReport steps,
            Optional<LoadReport> load) {
        var entries = world.eventLog().entries();
        var service = ServiceHistory.of(entries, history, scenario.world(), nemesis, world.hosts());
        List<Metric> metrics = new ArrayList<>(FailoverMetrics.of(service, history, entries));
        metrics.addAll(ClientMetrics.of(service, history, scenario.world()));
        metrics.addAll(PlatformMetrics.of(world, service));
        MemoryReport memory = world.memoryReport();
        metrics.addAll(MemoryMetrics.of(memory, metrics));
        load.map(LoadMetrics::of).ifPresent(metrics::addAll);
        metrics.addAll(findings.metrics());
        var hits = testbed.clientFaultHits().values();
        if (!hits.isEmpty())
            metrics.add(
                    MetricId.CLIENT_FAULT_HITS.of(hits.stream().mapToLong(Long::longValue).sum()));
        var faults = new FaultEffects(scenario, nemesis, world.eventLog().entries());
        var coverage = new RunCoverageCheck(scenario, history, findings, faults);
        List<String> gaps = new ArrayList<>(coverage.findGaps());
        world.queueOverflow().ifPresent(overflow -> gaps.addFirst(overflow.describe()));
        gaps.addAll(workerGaps);
        MemoryResults.findMissingRewrite(scenario.world(), memory).ifPresent(gaps::add);
        MemoryResults.findRefusedWrites(scenario).ifPresent(gaps::add);
        gaps.addAll(steps.gaps());
        world.rulesMonitor()
                .ifPresent(rules -> {
                    metrics.add(MetricId.RULE_CALLS.of(rules.callCount()));
                    gaps.addAll(rules.gaps());
                });
        RunCoverageCheck.describeRejectedClientFaults(testbed).ifPresent(gaps::add);
        List<Doubt> doubts = new ArrayList<>(world.caveats());
        describeBusyFailover(world, service.shards())
                .map(Kind.BUSY_NODE::of)
                .ifPresent(doubts::add);
        doubts.addAll(Kind.WEAK_STEP.ofEach(steps.warnings()));
        if (load.isPresent()) doubts.addAll(RecoveryWatch.caveats(scenario, history));
        doubts.addAll(MemoryResults.caveats(scenario.world(), memory));
        if (!scenario.uncheckedInvariants().isEmpty())
            doubts.add(
                    Kind.ASSUMPTION.of(
                            "Not checked on real servers: "
                                    + String.join(", ", scenario.uncheckedInvariants())
                                    + "."));
        if (gaps.isEmpty())
            doubts.addAll(
                    Kind.NO_EFFECT.ofEach(RunCoverageCheck.describeUnmatchedClientFaults(testbed)));
        return new RunResult(
                scenario,
                seed,
                steps.addTo(findings).verdicts(),
                metrics,
                world.eventLog(),
                history,
                hash(world, history),
                world.nanos(),
                nemesis.injected(),
                messages,
                beliefs,
                faults.results(),
                gaps,
                coverage.findUnobservedFault(),
                doubts,
                steps,
                service,
                OperationResult.of(nemesis).stream().map(each -> each.withKillsOf(memory)).toList(),
                memory,
                load);
    }

    private static Optional<String> describeBusyFailover(World world, ShardHistory shards) {
        if (world.longestRoundNanos() <= world.plan().detectionTimeout().toNanos()
                || shards.failovers().stream().noneMatch(each -> each.cause() == LossCause.UNKNOWN))
            return Optional.empty();
        return Optional.of(
                "A running master was replaced. Commands blocked an event loop for longer than the %s after which a node counts as failed."
                        .formatted(
                                Durations.formatNanos(world.plan().detectionTimeout().toNanos())));
    }

    /// Combines the hashes of the event log, the client history and all network deliveries.
    static long hash(World world, History history) {
        long hash = world.eventLog().hash();
        hash = Long.rotateLeft(hash, 21) ^ history.hash();
        return Long.rotateLeft(hash, 21) ^ world.network().fingerprint();
    }

    /// Returns the texts of the doubts.
    public List<String> caveats() {
        return doubts.stream().map(Doubt::text).toList();
    }

    /// Returns the hash as sixteen hex digits.
    public String hashText() {
        return "%016x".formatted(hash);
    }

    /// Returns a copy without its failures and gaps, for a run that was expected to fail.
    public RunResult excused() {
        List<InvariantResult> others =
                verdicts.stream().filter(verdict -> !verdict.isFailure()).toList();
        return with(others, List.of(), doubts);
    }

    public RunResult withDoubt(Doubt doubt) {
        return with(
                verdicts, coverageGaps, Stream.concat(doubts.stream(), Stream.of(doubt)).toList());
    }

    private RunResult with(
            List<InvariantResult> newVerdicts, List<String> newGaps, List<Doubt> newDoubts) {
        return new RunResult(
                scenario,
                seed,
                newVerdicts,
                metrics,
                eventLog,
                history,
                hash,
                nanos,
                injectedFaults,
                messages,
                beliefs,
                faultResults,
                newGaps,
                unobservedFault,
                newDoubts,
                steps,
                service,
                operations,
                memory,
                load);
    }

    public ShardHistory shards() {
        return service.shards();
    }
}
