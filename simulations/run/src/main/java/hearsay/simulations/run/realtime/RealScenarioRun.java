package hearsay.simulations.run.realtime;

import hearsay.gossip.model.NodeId;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.launcher.process.BeliefLogConverter;
import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterOverview.Row;
import hearsay.simulations.launcher.process.ClusterStatus;
import hearsay.simulations.launcher.process.NodeStatus;
import hearsay.simulations.launcher.program.RespConnection;
import hearsay.simulations.observer.eventlog.EventLog;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.EventNames;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.eventlog.SentinelMilestoneEvent;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.observer.traffic.Traffic;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.invariant.CheckResults;
import hearsay.simulations.simulator.judge.invariant.InvariantMonitor;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.invariant.RunMonitor;
import hearsay.simulations.simulator.judge.measure.ClientMetrics;
import hearsay.simulations.simulator.judge.measure.FailoverMetrics;
import hearsay.simulations.simulator.judge.measure.MissedMessages;
import hearsay.simulations.simulator.judge.measure.TimelineMetrics;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.load.workload.WorkloadRunner;
import hearsay.simulations.simulator.run.Drain;
import hearsay.simulations.simulator.run.EarlyEnd;
import hearsay.simulations.simulator.run.FaultEffects;
import hearsay.simulations.simulator.run.OperationResult;
import hearsay.simulations.simulator.run.Overtime;
import hearsay.simulations.simulator.run.RunCoverageCheck;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.run.WindowExtension;
import hearsay.simulations.simulator.run.data.ReplicaComparison;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.SettleTime;
import hearsay.simulations.simulator.run.step.StepReport;
import hearsay.simulations.simulator.run.step.StepRunner;
import hearsay.simulations.simulator.world.SettingDoubts;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Settlement;
import hearsay.simulations.simulator.world.memory.MemoryReport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator.SplittableGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.IntStream;

/// One run of a scenario on a launched group of real processes.
///
/// ```
///   healthy      clients start, faults come and go         all healed, clients stop   all agree
///   |-- empty --|--------------------- lasts ------------------|---- settles at most ----|-- read back
/// ```
///
/// All times use this process's clock. Faults are timestamped with it, and the nodes' log lines,
/// which are written on the same machine, are aligned with it to the millisecond.
public final class RealScenarioRun {

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(10);

    private final ProcessGroup group;
    private final Scenario scenario;
    private final long seed;
    private final History history = new History();
    private Consumer<EventLogEntry> listener = _ -> {};
    private ScenarioProgressBar bar = ScenarioProgressBar.none();
    private Predicate<Progress> stopCondition = _ -> false;
    private RunMonitor.Factory monitors = InvariantMonitor::new;
    private boolean isLowOverhead;
    private long startNanos;
    private int promotionCount;

    /// The state of a run in progress.
    ///
    /// @param promotionCount the number of replicas promoted so far
    /// @param hasMasterCrashed true once a master has been killed
    /// @param sinceFailover the time since all nodes or Sentinels learned of that master's
    ///   successor; zero until then
    public record Progress(int promotionCount, boolean hasMasterCrashed, Duration sinceFailover) {}

    /// The reason why the time of a scenario's faults has ended.
    private enum Ending {
        DUE,
        HEALTHY,
        /// The condition of [RealScenarioRun#until] holds.
        INTERRUPTED
    }

    /// @param scenario the scenario, adjusted to the group's ports
    public RealScenarioRun(ProcessGroup group, Scenario scenario, long seed) {
        this.group = group;
        this.scenario = scenario;
        this.seed = seed;
    }

    /// Returns whether an invariant can be checked on real processes.
    public static boolean canCheck(String invariant) {
        return Invariants.findMissing(invariant, Observer.REAL_SERVERS.observations(1)).isEmpty();
    }

    /// Returns whether a scenario expects nodes to be removed or reset, so that its cluster cannot
    /// be used for another run.
    public static boolean changesMembers(Scenario scenario) {
        return scenario.world().isCluster() && scenario.invariants().contains("members-agree");
    }

    /// @param faultListener receives each fault as it is injected
    public RealScenarioRun withProgress(
            Consumer<EventLogEntry> faultListener, ScenarioProgressBar progressBar) {
        listener = faultListener;
        bar = progressBar;
        return this;
    }

    /// Heals all faults as soon as the condition holds, instead of at the end of the scenario. The
    /// clients then keep running until the nodes agree.
    public RealScenarioRun until(Predicate<Progress> condition) {
        stopCondition = condition;
        return this;
    }

    /// Polls the nodes rarely and does not probe their recovery, so that many clusters can run at
    /// once. Invariants are then checked against fewer states.
    public RealScenarioRun withLowOverhead() {
        isLowOverhead = true;
        return this;
    }

    public RealScenarioRun monitoredBy(RunMonitor.Factory factory) {
        monitors = factory;
        return this;
    }

    public RealRunOutcome run() throws IOException, InterruptedException {
        var rng = RandomGeneratorFactory.<SplittableGenerator>of("L64X128MixRandom").create(seed);
        ClusterOverview initial = awaitHealth();
        RealClients.warmUp(scenario, group);
        ClusterOverview overview = flushAll(initial);
        var invariants =
                new BlackBoxInvariants(scenario, group.directory(), group.members(), monitors);
        var evictions =
                new EvictionPoller(group, scenario, history.evictions(), this::elapsedNanos);
        evictions.begin();
        long startMillis = awaitNextMillisecond();
        startNanos = System.nanoTime();
        var faults = new EventLog(this::elapsedNanos);
        for (Row row : overview.rows())
            if (!row.id().isEmpty())
                faults.names().put(new NodeId(row.id()), Integer.toString(row.member().port()));
        var logs = new ProcessLogs(group, overview, startMillis);
        Duration pollInterval = Duration.ofMillis(isLowOverhead ? 2_000 : 200);
        try (var poller = new RolePoller(group, this::elapsedNanos, pollInterval);
                var probe =
                        new RecoveryProbe(
                                group,
                                scenario.world(),
                                this::elapsedNanos,
                                () -> poller.latestComplete().orElse(overview));
                var clients = new RealClients(scenario, group, history, startNanos, rng.split());
                var testbed = new ScenarioProcesses(group, scenario.world(), faults, poller)) {
            if (!isLowOverhead) faults.subscribe(probe::onFault);
            faults.subscribe(listener);
            var scheduler = new FaultScheduler(testbed, rng.split());
            scenario.schedule().begin(scheduler, scenario.faults(), seed);
            var earlyEnd = new EarlyEnd(scenario, scheduler);

            logs.subscribe(testbed::onEvent);
            logs.subscribe(this::countPromotion);
            poller.setListener(evictions::sample);
            poller.start();
            clients.begin();
            StepReport steps =
                    scenario.hasSteps()
                            ? runSteps(testbed, scheduler, logs, faults)
                            : StepReport.NONE;
            Ending ending =
                    scenario.hasSteps()
                            ? Ending.DUE
                            : runFaults(testbed, logs, probe, earlyEnd, poller, clients);
            long stuckNanos = ShardHistory.OPEN;
            if (ending != Ending.INTERRUPTED) {
                Supplier<Timeline> timeline = () -> Timeline.of(logs.mergeWith(faults));
                finishWindow(testbed, scheduler, clients, logs, timeline);
                if (ending == Ending.DUE && !scenario.workloads().isEmpty())
                    stuckNanos = followOutages(testbed, scheduler, clients, logs, timeline);
                drain(ending == Ending.HEALTHY, testbed, scheduler, clients, logs, timeline);
            }
            scheduler.heal();
            long healedNanos = elapsedNanos();
            finishProcedures(testbed, healedNanos);
            awaitAgreement(poller, logs, healedNanos);
            clients.stop();
            boolean wasReadBack = clients.readBack();
            poller.close();
            List<ClusterStatus> polls = new ArrayList<>(poller.polls());
            polls.add(pollWhenInSync());
            evictions.sample(polls.getLast().statuses());
            Optional<Recovery> recovery = probe.finish(history, wasReadBack && allReadsSucceeded());
            EventLog eventLog = logs.mergeWith(faults);
            CheckResults findings =
                    invariants.check(polls, eventLog.entries(), healedNanos, history);
            if (scenario.readsReplicas()) findings = compareReplicas(testbed).addTo(findings);
            var service =
                    ServiceHistory.of(
                            Timeline.of(eventLog),
                            history,
                            scenario.world(),
                            scheduler,
                            List.of(),
                            stuckNanos);
            var faultCheck = new FaultEffects(scenario, scheduler, eventLog.entries());
            var coverage = new RunCoverageCheck(scenario, history, findings, faultCheck);
            List<Doubt> doubts = new ArrayList<>(coverage.findGaps());
            doubts.addAll(steps.doubts());
            doubts.addAll(scenario.world().platform().original().notes());
            doubts.addAll(SettingDoubts.of(scenario.world()));
            var result =
                    new RunResult(
                            scenario,
                            seed,
                            steps.addTo(findings, eventLog.clock()).verdicts().stream()
                                    .map(verdict ->
                                            wasReadBack ? verdict : withoutReadBack(verdict))
                                    .toList(),
                            metrics(service, findings, recovery),
                            eventLog,
                            history,
                            eventLog.hash() ^ history.hash(),
                            elapsedNanos(),
                            List.of(),
                            Traffic.unseen(),
                            BeliefLogConverter.of(polls, eventLog.names()),
                            faultCheck.results(),
                            coverage.findUnobservedFault(),
                            doubts,
                            steps,
                            service,
                            OperationResult.of(scheduler),
                            MemoryReport.NONE,
                            Optional.empty(),
                            Settlement.NONE);
            return new RealRunOutcome(result, recovery);
        }
    }

    /// Deletes all data, and returns the roles once the replicas have done so too.
    private ClusterOverview flushAll(ClusterOverview overview)
            throws IOException, InterruptedException {
        for (Row row : overview.rows()) {
            if (!row.isMaster()) continue;
            try (var node = group.connect(row.member().port(), (int) Polling.TIMEOUT.toMillis())) {
                deleteAllKeys(node);
            }
        }
        return awaitHealth();
    }

    private static void deleteAllKeys(RespConnection node) throws IOException {
        try {
            node.call("FLUSHALL");
        } catch (RespConnection.ErrorReplyException _) {
            while (!node.call("DBSIZE").equals("0")) node.call("DEL", node.call("RANDOMKEY"));
        }
    }

    private ClusterOverview awaitHealth() throws InterruptedException {
        return group.await(
                Polling.TIMEOUT,
                overview ->
                        overview.isHealthy()
                                && overview.isInSync()
                                && SentinelAgreement.isFullyDiscovered(overview, scenario.world()),
                "The nodes did not become healthy in time");
    }

    /// Spins until the wall clock ticks to the next millisecond, so that log timestamps never
    /// appear later than the events they describe.
    private static long awaitNextMillisecond() {
        long before = System.currentTimeMillis();
        long now = before;
        while (now == before) {
            Thread.onSpinWait();
            now = System.currentTimeMillis();
        }
        return now;
    }

    private long elapsedNanos() {
        return System.nanoTime() - startNanos;
    }

    private void countPromotion(EventLogEntry entry) {
        if (entry.is(EventNames.ELECTED) || entry.is(SentinelMilestoneEvent.SEES_PROMOTION))
            promotionCount++;
    }

    private StepReport runSteps(
            ScenarioProcesses testbed, FaultScheduler scheduler, ProcessLogs logs, EventLog faults)
            throws InterruptedException {
        var runner =
                new StepRunner(
                        scenario.expectations().steps(),
                        testbed,
                        scheduler,
                        faults.names(),
                        _ -> false);
        logs.subscribe(runner::onLogEntry);
        runner.begin();
        while (!runner.isOver()) step(testbed, logs);
        return runner.report();
    }

    private ReplicaComparison compareReplicas(ScenarioProcesses testbed)
            throws InterruptedException {
        var comparison =
                ReplicaComparison.begin(
                        testbed, ScenarioClock.ZERO, scenario.requiresEqualReplicas());
        while (!comparison.isOver()) testbed.runUntil(elapsedNanos() + STEP_NANOS);
        return comparison;
    }

    /// Ends the window as soon as no operation goes on.
    private void finishWindow(
            ScenarioProcesses testbed,
            FaultScheduler scheduler,
            RealClients clients,
            ProcessLogs logs,
            Supplier<Timeline> timeline)
            throws InterruptedException {
        var extension = new WindowExtension(scenario, scheduler, timeline);
        if (extension.goesOn(elapsedNanos())) {
            scheduler.cancelTriggers();
            clients.apply(WorkloadRunner::extendWindow);
            while (extension.goesOn(elapsedNanos())) step(testbed, logs);
        }
        scheduler.stopInjecting();
        clients.apply(WorkloadRunner::endWindow);
    }

    /// Returns [Overtime#stuckNanos].
    private long followOutages(
            ScenarioProcesses testbed,
            FaultScheduler scheduler,
            RealClients clients,
            ProcessLogs logs,
            Supplier<Timeline> timeline)
            throws InterruptedException {
        var overtime = new Overtime(scenario, scheduler, history.requests(), timeline, List.of());
        while (true) {
            clients.apply(workloads -> overtime.watchClients(workloads, elapsedNanos()));
            if (!overtime.goesOn(elapsedNanos())) return overtime.stuckNanos();
            step(testbed, logs);
        }
    }

    private void drain(
            boolean isHealthy,
            ScenarioProcesses testbed,
            FaultScheduler scheduler,
            RealClients clients,
            ProcessLogs logs,
            Supplier<Timeline> timeline)
            throws InterruptedException {
        clients.apply(WorkloadRunner::finish);
        var drain =
                new Drain(
                        scenario,
                        scheduler,
                        () ->
                                ServiceHistory.shardsOf(
                                        timeline.get(), scenario.world(), scheduler, List.of()));
        while (clients.isBusy() && drain.allowsRequests(elapsedNanos())) step(testbed, logs);
        clients.stop();
        while (!isHealthy && drain.keepsFaults(elapsedNanos())) step(testbed, logs);
    }

    private void step(ScenarioProcesses testbed, ProcessLogs logs) throws InterruptedException {
        bar.update(elapsedNanos());
        logs.read();
        testbed.runUntil(elapsedNanos() + STEP_NANOS);
    }

    private Ending runFaults(
            ScenarioProcesses testbed,
            ProcessLogs logs,
            RecoveryProbe probe,
            EarlyEnd earlyEnd,
            RolePoller poller,
            RealClients clients)
            throws InterruptedException {
        long nextPollNanos = 0;
        long untilNanos = scenario.duration().toNanos();
        for (long now = elapsedNanos(); now < untilNanos; now = elapsedNanos()) {
            var sinceFailover = Duration.ofNanos(now - probe.failedOverNanos().orElse(now));
            if (stopCondition.test(new Progress(promotionCount, probe.hasCrashed(), sinceFailover)))
                return Ending.INTERRUPTED;
            if (earlyEnd.isPossible() && now >= nextPollNanos) {
                nextPollNanos = now + EarlyEnd.POLL_NANOS;
                boolean isServed = clients.takeIsServed();
                if (earlyEnd.isDue(
                        now,
                        () -> isServed && poller.latest().filter(this::isInAgreement).isPresent()))
                    return Ending.HEALTHY;
            }
            bar.update(now);
            logs.read();
            testbed.runUntil(Math.min(untilNanos, now + STEP_NANOS));
        }
        // A slow step must not cost the faults that became due during it.
        testbed.runUntil(untilNanos);
        return Ending.DUE;
    }

    /// Lets a migration that outlasts the faults finish, but no longer than the scenario's settle
    /// time.
    private void finishProcedures(ScenarioProcesses testbed, long healedNanos)
            throws InterruptedException {
        long deadlineNanos = healedNanos + scenario.settleTime().toNanos();
        while (testbed.isBusy() && elapsedNanos() < deadlineNanos)
            testbed.runUntil(elapsedNanos() + STEP_NANOS);
    }

    /// Waits for a new poll in which all processes agree, but no longer than the scenario's settle
    /// time. If they never agree, the invariants report that later.
    private void awaitAgreement(RolePoller poller, ProcessLogs logs, long healedNanos)
            throws InterruptedException {
        long sinceNanos = elapsedNanos();
        Duration time = scenario.settleTime();
        if (changesMembers(scenario))
            time = Collections.min(List.of(time, SettleTime.usualOf(scenario.world())));
        Polling.await(
                time.minusNanos(sinceNanos - healedNanos),
                () -> {
                    logs.read();
                    return poller.latest()
                            .filter(poll -> poll.nanos() > sinceNanos && isInAgreement(poll))
                            .isPresent();
                });
    }

    /// A cluster whose members change gets the usual time to settle, because roles and slots may
    /// agree long before the lists of members do.
    private boolean isInAgreement(ClusterStatus poll) {
        if (changesMembers(scenario)) return false;
        return scenario.world().sentinelPlan().isNone()
                ? poll.describeDisagreement().isEmpty()
                : SentinelAgreement.findDisagreement(
                                ClusterOverview.of(poll.statuses()), scenario.world())
                        .isEmpty();
    }

    /// Polls until every replica's offset equals its master's. Returns the last poll if that does
    /// not happen in time.
    private ClusterStatus pollWhenInSync() throws InterruptedException {
        List<NodeStatus> last =
                Polling.pollUntil(
                        SYNC_TIMEOUT, group::probe, poll -> ClusterOverview.of(poll).isInSync());
        return new ClusterStatus(elapsedNanos(), last);
    }

    private boolean allReadsSucceeded() {
        return IntStream.range(0, history.size())
                .allMatch(i -> history.client(i) != Operation.READ_BACK || history.get(i).isOk());
    }

    /// Downgrades a passing `acknowledged-writes` verdict to unknown, because it means nothing
    /// without the final read-back.
    private static InvariantResult withoutReadBack(InvariantResult verdict) {
        boolean needsReadBack = verdict.invariant().equals(Invariants.ACKNOWLEDGED_WRITES);
        return needsReadBack && !verdict.isFailure()
                ? new InvariantResult.Unknown(
                        verdict.invariant(), "the keys could not be read back")
                : verdict;
    }

    private List<Metric> metrics(
            ServiceHistory service, CheckResults findings, Optional<Recovery> recovery) {
        List<Metric> metrics = new ArrayList<>(FailoverMetrics.of(service, history));
        metrics.addAll(ClientMetrics.of(service, history, scenario.world()));

        metrics.addAll(TimelineMetrics.of(service, scenario.world().isCluster(), metrics));
        metrics.addAll(MissedMessages.of(history, service.timeline()));
        metrics.addAll(findings.metrics());
        // The probe adds only what the clients did not measure, so that a name has one value.
        for (Metric probed : recovery.map(Recovery::metrics).orElse(List.of()))
            if (metrics.stream().noneMatch(metric -> metric.name().equals(probed.name())))
                metrics.add(probed);
        return metrics;
    }
}
