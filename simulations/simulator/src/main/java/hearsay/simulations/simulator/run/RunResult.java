package hearsay.simulations.simulator.run;

import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.observer.traffic.Traffic;
import hearsay.simulations.simulator.judge.belief.BeliefLog;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.invariant.CheckResults;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.measure.ClientMetrics;
import hearsay.simulations.simulator.judge.measure.FailoverMetrics;
import hearsay.simulations.simulator.judge.measure.LoadMetrics;
import hearsay.simulations.simulator.judge.measure.MemoryMetrics;
import hearsay.simulations.simulator.judge.measure.MissedMessages;
import hearsay.simulations.simulator.judge.measure.PlatformMetrics;
import hearsay.simulations.simulator.judge.measure.ScaledMetrics;
import hearsay.simulations.simulator.judge.measure.TimelineMetrics;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.recovery.LoadReport;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary;
import hearsay.simulations.simulator.judge.shard.LossCause;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.run.scenario.FullCache;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.step.StepReport;
import hearsay.simulations.simulator.run.testbed.SimulatedTestbed;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubt.Level;
import hearsay.simulations.simulator.world.doubt.Doubts;
import hearsay.simulations.simulator.world.doubt.Settlement;
import hearsay.simulations.simulator.world.memory.MemoryReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The result of running a [Scenario] with a seed.
///
/// @param verdicts the verdict of each invariant, in order
/// @param metrics the metrics
/// @param hash a hash of the whole run; identical for the same scenario and seed in every JVM
/// @param nanos the runtime's timer at the end
/// @param injectedFaults the injected faults with fixed times and explicit ports, which replay the
///   scenario without randomness
/// @param traffic the messages between the processes, if the run was recorded
/// @param beliefs each node's view of the cluster, if the run was recorded
/// @param unobservedFault the first fault that came after the clients had stopped
/// @param doubts the ways in which the run differed from real servers, or from what the scenario
///   intended
/// @param load empty in a world without a capacity
/// @param settlement the answers of second runs to its doubts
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
        Traffic traffic,
        BeliefLog beliefs,
        List<FaultResult> faultResults,
        Optional<String> unobservedFault,
        List<Doubt> doubts,
        StepReport steps,
        ServiceHistory service,
        List<OperationResult> operations,
        MemoryReport memory,
        Optional<LoadReport> load,
        Settlement settlement) {
    public RunResult {
        verdicts = List.copyOf(verdicts);
        metrics = List.copyOf(metrics);
        injectedFaults = List.copyOf(injectedFaults);

        doubts = List.copyOf(doubts);
    }

    /// @param scenario `written` with the load that was simulated
    /// @param stuckNanos see [ServiceHistory#of]
    static RunResult of(
            Scenario written,
            Scenario scenario,
            long seed,
            World world,
            History history,
            CheckResults findings,
            FaultScheduler nemesis,
            SimulatedTestbed testbed,
            List<Doubt> workerGaps,
            Traffic traffic,
            BeliefLog beliefs,
            StepReport steps,
            Optional<LoadReport> load,
            long stuckNanos) {
        var service =
                ServiceHistory.of(
                        Timeline.of(world.eventLog()),
                        history,
                        scenario.world(),
                        nemesis,
                        world.hosts(),
                        stuckNanos);
        List<Metric> metrics = new ArrayList<>(FailoverMetrics.of(service, history));
        metrics.addAll(ClientMetrics.of(service, history, scenario.world()));
        metrics.addAll(PlatformMetrics.of(world, service));

        metrics.addAll(TimelineMetrics.of(service, scenario.world().isCluster(), metrics));
        metrics.addAll(MissedMessages.of(history, service.timeline()));
        MemoryReport memory = world.memoryReport();
        metrics.addAll(MemoryMetrics.of(memory, metrics, FullCache.remainingGrowth(scenario)));
        load.map(LoadMetrics::of).ifPresent(metrics::addAll);
        metrics.addAll(findings.metrics());
        var hits = testbed.clientFaultHits().values();
        if (!hits.isEmpty())
            metrics.add(
                    MetricId.CLIENT_FAULT_HITS.of(hits.stream().mapToLong(Long::longValue).sum()));
        var faults = new FaultEffects(scenario, nemesis, world.eventLog().entries());
        var coverage = new RunCoverageCheck(scenario, history, findings, faults);
        world.rulesMonitor()
                .ifPresent(rules -> metrics.add(MetricId.RULE_CALLS.of(rules.callCount())));
        List<Doubt> doubts = new ArrayList<>(world.doubts());
        doubts.addAll(coverage.findGaps());
        doubts.addAll(workerGaps);
        doubts.addAll(steps.doubts());
        doubts.addAll(MemoryResults.doubts(scenario, memory));
        load.flatMap(report -> RecoveryWatch.findUnlimitedNodes(scenario, report.summary()))
                .ifPresent(doubts::add);
        findBusyNode(world, service.shards()).ifPresent(doubts::add);
        RunCoverageCheck.findRejectedClientFaults(testbed).ifPresent(doubts::add);

        int factor = world.loadScale().factor();
        if (factor > 1)
            metrics.replaceAll(
                    new ScaledMetrics(
                                    factor,
                                    metrics,
                                    !nemesis.injected().isEmpty(),
                                    ScaleFactor.grows(scenario))
                            ::convert);
        return new RunResult(
                written,
                seed,
                steps.addTo(findings, world.eventLog().clock()).verdicts(),
                metrics,
                world.eventLog(),
                history,
                hash(world, history),
                world.nanos(),
                nemesis.injected(),
                traffic,
                beliefs,
                faults.results(),
                coverage.findUnobservedFault(),
                doubts,
                steps,
                service,
                OperationResult.of(nemesis).stream().map(each -> each.withKillsOf(memory)).toList(),
                memory,
                load,
                Settlement.NONE);
    }

    private static Optional<Doubt> findBusyNode(World world, ShardHistory shards) {
        long timeoutNanos = world.plan().detectionTimeout().toNanos();
        boolean wasBlocked =
                world.cameCloseToFailover() || world.longestRoundNanos() > timeoutNanos;
        boolean wasReplaced =
                wasBlocked
                        && shards.failovers().stream()
                                .anyMatch(each -> each.cause() == LossCause.UNKNOWN);
        if (!wasReplaced && !world.cameCloseToFailover()) return Optional.empty();
        String finding =
                wasReplaced
                        ? "A running master was replaced. Commands blocked an event loop for %s, and a node counts as failed after %s."
                        : "Commands blocked an event loop for %s. A heartbeat can wait for three such rounds, so real servers may fail over with a timeout of %s.";
        return Optional.of(
                Kind.BUSY_NODE.about(
                        wasReplaced ? "failover" : "heartbeats",
                        finding.formatted(
                                        Durations.formatNanos(world.longestRoundNanos()),
                                        Durations.formatNanos(timeoutNanos))
                                + " Raise the timeout, or shorten the commands."));
    }

    /// Combines the hashes of the event log, the client history and all network deliveries.
    static long hash(World world, History history) {
        long hash = world.eventLog().hash();
        hash = Long.rotateLeft(hash, 21) ^ history.hash();
        return Long.rotateLeft(hash, 21) ^ world.network().fingerprint();
    }

    /// Returns a sentence for each thing that the run was to try, but did not.
    public List<String> coverageGaps() {
        return Doubts.texts(Doubts.gaps(doubts));
    }

    /// Returns the hash as sixteen hex digits.
    public String hashText() {
        return "%016x".formatted(hash);
    }

    /// Returns a copy without its failures and gaps, for a run that was expected to fail.
    public RunResult excused() {
        List<InvariantResult> others =
                verdicts.stream().filter(verdict -> !verdict.isFailure()).toList();
        return with(
                others, doubts.stream().filter(doubt -> doubt.level() != Level.UNDECIDED).toList());
    }

    public RunResult withDoubt(Doubt doubt) {
        return with(verdicts, Stream.concat(doubts.stream(), Stream.of(doubt)).toList());
    }

    /// Returns a copy with the answers of second runs.
    public RunResult settledBy(Settlement newSettlement) {
        return with(verdicts, doubts, metrics, load, newSettlement);
    }

    /// Returns the real requests that each one in the history stands for.
    public int scale() {
        return load.map(report -> report.summary().scale()).orElse(1);
    }

    /// Returns a copy with other findings on the recovery, and with their metrics.
    public RunResult withRecovery(UnaryOperator<RecoverySummary> change) {
        LoadReport old = load.orElseThrow();
        var report = new LoadReport(old.shards(), change.apply(old.summary()));
        List<Metric> replaced = LoadMetrics.of(old);
        List<Metric> all = new ArrayList<>(metrics);
        all.removeAll(replaced);
        all.addAll(metrics.indexOf(replaced.getFirst()), LoadMetrics.of(report));
        return with(verdicts, doubts, all, Optional.of(report), settlement);
    }

    private RunResult with(List<InvariantResult> newVerdicts, List<Doubt> newDoubts) {
        return with(newVerdicts, newDoubts, metrics, load, settlement);
    }

    private RunResult with(
            List<InvariantResult> newVerdicts,
            List<Doubt> newDoubts,
            List<Metric> newMetrics,
            Optional<LoadReport> newLoad,
            Settlement newSettlement) {
        return new RunResult(
                scenario,
                seed,
                newVerdicts,
                newMetrics,
                eventLog,
                history,
                hash,
                nanos,
                injectedFaults,
                traffic,
                beliefs,
                faultResults,
                unobservedFault,
                newDoubts,
                steps,
                service,
                operations,
                memory,
                newLoad,
                newSettlement);
    }

    /// Returns the clock that converts the times in this result for output.
    public ScenarioClock clock() {
        return eventLog.clock();
    }

    public ShardHistory shards() {
        return service.shards();
    }

    /// Returns the time from the scenario's start in which requests and faults count.
    public Duration window() {
        return Duration.ofNanos(clock().nanos(service.shards().endNanos()));
    }
}
