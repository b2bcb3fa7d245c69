package hearsay.simulations.simulator.run;

import hearsay.client.demonstration.OneAtATime;
import hearsay.client.demonstration.Promise;
import hearsay.node.version.ServerVersion;
import hearsay.simulations.faults.fault.ScheduledFault;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.text.Durations;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.observer.traffic.Traffic;
import hearsay.simulations.simulator.judge.belief.BeliefLog;
import hearsay.simulations.simulator.judge.belief.BeliefRecorder;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.RecordedCommands;
import hearsay.simulations.simulator.judge.history.WriteRecorder;
import hearsay.simulations.simulator.judge.invariant.CheckResults;
import hearsay.simulations.simulator.judge.invariant.Invariant;
import hearsay.simulations.simulator.judge.invariant.InvariantContext;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.invariant.RunMonitor;
import hearsay.simulations.simulator.judge.recovery.LoadReport;
import hearsay.simulations.simulator.judge.recovery.Recovery;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.judge.trace.TrafficRecorder;
import hearsay.simulations.simulator.load.workload.Sandbox;
import hearsay.simulations.simulator.load.workload.WorkerGroup;
import hearsay.simulations.simulator.load.workload.WorkloadRunner;
import hearsay.simulations.simulator.run.data.ReplicaComparison;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.SettleTime;
import hearsay.simulations.simulator.run.step.Step;
import hearsay.simulations.simulator.run.step.StepReport;
import hearsay.simulations.simulator.run.step.StepRunner;
import hearsay.simulations.simulator.run.testbed.SimulatedTestbed;
import hearsay.simulations.simulator.world.Aging;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.InterruptedRunException;
import hearsay.simulations.simulator.world.ProcessBehavior;
import hearsay.simulations.simulator.world.QueueOverflow;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.binary.ServerException;
import hearsay.simulations.simulator.world.binary.ServerProgram;
import hearsay.simulations.simulator.world.doubt.Doubt;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Makes one run of a scenario, with one seed.
///
/// ```
///  boot  │ window           │ overtime     │ drain          │ settling       │ read-back
///  nodes │ requests, faults │ open outages │ every request  │ faults healed, │ keys are read,
///  start │ and operations   │ are followed │ ends           │ views converge │ invariants checked
/// ```
///
/// Time 0 is the scenario's start, at which every node is serving and every replica has finished
/// its first sync, or at which the boot has timed out. The [WorldAge] decides how long the boot is.
public final class ScenarioRun {

    /// Timeout that exceeds the time any cluster needs to start or to read all keys back.
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// The time in which the nodes may work off their backlogs at their own speed.
    private static final Duration BACKLOG_TIME = Duration.ofMinutes(1);

    /// Exceeds the longest time that a command may take.
    private static final Duration MAX_COMMAND_TIME = Duration.ofHours(2);

    private static final long STEP_NANOS = 10_000_000;
    private static final long SETTLE_POLL_NANOS = 500_000_000;

    /// The time in which clients connect before the start. It covers ten round trips of 100 ms.
    private static final long CONNECT_NANOS = 1_000_000_000;

    /// Replicas acknowledge their offset once a second.
    private static final long CATCH_UP_NANOS = 1_500_000_000;

    /// After this time, the last operations of the load have either ended or count as late.
    private static final long LAST_OPERATIONS_NANOS = 2_000_000_000;

    private final Scenario written;

    /// The scenario with the load that is simulated.
    private final Scenario scenario;

    private final InvariantContext context;
    private final World world;
    private final ScenarioClock clock;
    private final long seed;
    private final History history = new History();
    private final WorkloadRunner workloadRunner;
    private final SimulatedTestbed testbed;
    private final FaultScheduler nemesis;
    private final RunMonitor monitor;
    private final WriteRecorder writeRecorder;
    private final EvictionRecorder evictionRecorder;
    private final Optional<RecoveryWatch> recoveryWatch;

    private Optional<LoadReport> loadReport = Optional.empty();
    private Traffic traffic = Traffic.unseen();
    private long checkpointNanos = Long.MAX_VALUE;
    private long settleStartNanos;
    private long stuckNanos = ShardHistory.OPEN;
    private LongConsumer onCheckpoint = _ -> {};
    private BeliefLog beliefs = new BeliefLog();
    private @Nullable WorkerGroup workerGroup;
    private @Nullable Sandbox sandbox;
    private final RunProgress progress;
    private boolean isRecording;
    private boolean endsWithLoad;
    private @Nullable String stopReason;
    private @Nullable StepRunner steps;
    private @Nullable ReplicaComparison replicas;
    private @Nullable LockKeyRecorder lockKeyRecorder;

    /// Runs the world until all nodes are serving, then sets up clients, faults and checks.
    private ScenarioRun(RunPlan plan, World world) {
        seed = plan.seed();
        progress = plan.progress();
        written = plan.scenario().written();
        scenario = plan.scenario().simulated();
        this.world = world;
        runUntil(world, () -> WorldHealth.isReady(world));
        world.runToRandomPhase();
        workloadRunner =
                new WorkloadRunner(
                        scenario.workloads(),
                        ClientHosts.of(world),
                        world.simulation()::nextRandom,
                        history);
        workloadRunner.stayAfter(scenario.duration());
        if (startsConnected(scenario)) {
            workloadRunner.connect(CONNECT_NANOS);
            world.runWithoutCosts(CONNECT_NANOS);
        }
        world.beginScenario();
        clock = world.eventLog().clock();
        world.watchMemory();
        if (scenario.commandLog().isOn()) {
            var log = world.clientFaults().log();
            log.start(scenario.commandLog().capacity());
            boolean clientsResend =
                    scenario.workloads().stream().anyMatch(load -> load.connection().resend());
            history.setCommands(
                    new RecordedCommands(log, scenario.commandLog().runsOnce(), clientsResend));
        }
        testbed = new SimulatedTestbed(world);
        nemesis = new FaultScheduler(testbed, world.simulation().nextRandom());
        context =
                InvariantContext.of(
                        world,
                        scenario.settleTime().toNanos(),
                        scenario.allFaults().map(ScheduledFault::fault).toList());
        monitor =
                plan.monitors()
                        .create(
                                context,
                                scenario.monitoredInvariants(),
                                world.plan().observations());
        monitor.attach(world);
        world.network().setTap(monitor.tap());
        writeRecorder = new WriteRecorder(world, history);
        writeRecorder.begin(hasClients(), !scenario.programs().isEmpty());
        history.setListener(operation -> {
            writeRecorder.onOperation(operation);
            monitor.onOperation(operation);
        });
        evictionRecorder =
                new EvictionRecorder(scenario, world, history.evictions(), writeRecorder);
        evictionRecorder.begin();
        recoveryWatch =
                world.plan().hasCapacity()
                        ? Optional.of(new RecoveryWatch(scenario, world, nemesis))
                        : Optional.empty();
        if (plan.isRecorded()) startRecording();
    }

    /// Boots a world on the calling thread, hands the run to an action at time 0, and releases the
    /// world.
    ///
    /// @throws InvalidScenarioException if there is not enough memory for the world
    public static <T> T start(RunPlan plan, Function<ScenarioRun, T> action) {
        var heap = new HeapWatch(plan.scenario());
        Supplier<T> simulation =
                () -> {
                    try (var world = createWorld(plan.scenario(), plan.seed(), plan.behavior())) {
                        var run = new ScenarioRun(plan, world);
                        try {
                            T result = action.apply(run);
                            if (run.sandbox != null) run.sandbox.requireNoLostAssertion();
                            return result;
                        } catch (ServerException e) {
                            e.setEventLog(world.eventLog());
                            throw e;
                        } finally {
                            heap.setElapsed(run.clock.nanos(world.nanos()));
                            if (run.sandbox != null) run.sandbox.close();
                        }
                    }
                };
        var sandboxes = plan.scenario().written().sandboxes();
        return heap.run(() ->
                sandboxes.isPresent() ? sandboxes.get().supervise(simulation) : simulation.get());
    }

    /// Runs all phases.
    public RunResult complete() {
        execute();
        return result();
    }

    /// Runs all phases. If a real server computes without end, the run stops there, and its only
    /// verdict is a violation of `responsiveness`.
    public RunResult completeOrViolate(Invariant responsiveness) {
        try {
            return complete();
        } catch (ServerException e) {
            if (!e.isEndlessTurn()) throw e;
            var violation =
                    new InvariantResult.Violated(
                            responsiveness,
                            String.valueOf(e.getMessage()),
                            clock.nanos(world.nanos()),
                            "a real server");
            return result(new CheckResults(List.of(violation), List.of()));
        }
    }

    /// Runs only until the load ends, in a world with a capacity.
    public LoadOutcome completeLoad() {
        progress.onRerun();
        endsWithLoad = true;
        execute();
        workloadRunner.stop();
        return loadOutcome().orElseThrow();
    }

    /// Starts the clients and the faults, for a caller that advances the time itself. The history
    /// is the same as in a full run.
    public World takeOver() {
        begin();
        return world;
    }

    /// Runs through all phases up to a moment.
    ///
    /// @throws IllegalArgumentException if the run does not include that time
    public <T> T interrupt(Duration moment, BiFunction<World, SimulatedTestbed, T> action) {
        long nanos = clock.toTimer(moment.toNanos());
        try {
            if (!moment.isNegative()) world.interruptAt(nanos);
            execute();
        } catch (InterruptedRunException _) {
            return action.apply(world, testbed);
        }
        if (moment.isNegative() || nanos > world.nanos())
            throw new IllegalArgumentException(
                    "%s is not within the run; with seed %s it lasts from 0 s to %s."
                            .formatted(
                                    Durations.formatExactSeconds(moment),
                                    seed,
                                    Durations.formatExactSeconds(
                                            Duration.ofNanos(clock.nanos(world.nanos())))));
        world.interruptAt(Long.MAX_VALUE);
        return action.apply(world, testbed);
    }

    /// Passes on the hash of everything before a moment, if the window reaches it.
    public void setCheckpoint(Duration moment, LongConsumer listener) {
        checkpointNanos = clock.toTimer(moment.toNanos());
        onCheckpoint = listener;
    }

    /// The end of a run's load.
    ///
    /// @param hadLongRound whether a round of an event loop was long enough to cause a failover
    public record LoadOutcome(Recovery worst, int failovers, boolean hadLongRound) {}

    /// Returns empty in a world without a capacity.
    public Optional<LoadOutcome> loadOutcome() {
        return loadReport()
                .map(load ->
                        new LoadOutcome(
                                load.summary().worst(),
                                ServiceHistory.shardsOf(world, nemesis).failovers().size(),
                                world.cameCloseToFailover()
                                        || world.longestRoundNanos()
                                                > world.plan().detectionTimeout().toNanos()));
    }

    private Optional<LoadReport> loadReport() {
        if (loadReport.isEmpty()) loadReport = recoveryWatch.map(watch -> watch.finish(history));
        return loadReport;
    }

    /// A question about overload is one about a running service, and not about all of its clients
    /// connecting at once.
    private static boolean startsConnected(Scenario scenario) {
        return scenario.workloads().stream()
                .anyMatch(each -> each.retry().isPresent() || scenario.world().hasCapacity());
    }

    private static World createWorld(ScaledScenario scaled, long seed, ProcessBehavior behavior) {
        var _ = MemoryEstimate.forCurrentJvm().maxWorlds(scaled.written());
        return new World(
                scaled.simulated().world(),
                seed,
                behavior,
                scaled.scale(),
                agingOf(scaled.simulated()));
    }

    private static Aging agingOf(Scenario scenario) {
        double writes =
                scenario.workloads().stream()
                        .mapToDouble(load -> load.rate() * (1 - load.reads()))
                        .sum();
        double declared = scenario.world().platform().data().map(DataPlan::writeRate).orElse(0.0);
        return new Aging(scenario.schedule().age(), writes / scenario.world().masters() + declared);
    }

    private RunResult result() {
        evictionRecorder.finish();
        writeRecorder.finish();
        CheckResults findings = monitor.finish(history);
        if (replicas != null) findings = replicas.addTo(findings);
        return result(stopReason == null ? findings : StoppedRun.judge(findings, stopReason));
    }

    private RunResult result(CheckResults findings) {
        List<Doubt> workerGaps = workerGroup == null ? List.of() : workerGroup.findGaps();
        return RunResult.of(
                written,
                scenario,
                seed,
                world,
                history,
                findings,
                nemesis,
                testbed,
                workerGaps,
                traffic,
                beliefs,
                steps == null ? StepReport.NONE : steps.report(),
                loadReport(),
                stuckNanos());
    }

    /// A service that stays down under its load has shown that within the time that was judged.
    private long stuckNanos() {
        return staysDown()
                ? Math.min(stuckNanos, nemesis.endNanos() - EarlyEnd.RECOVERY_NANOS)
                : stuckNanos;
    }

    private boolean staysDown() {
        return loadReport().filter(load -> load.summary().downCount() > 0).isPresent();
    }

    private void startRecording() {
        isRecording = true;
        var beliefRecorder = BeliefRecorder.of(world);
        beliefs = beliefRecorder.log();
        var recorder =
                new TrafficRecorder(
                        world,
                        world.nanos() + RoutinePeriod.startOf(scenario).toNanos(),
                        beliefRecorder::watchMigration);
        traffic = recorder.traffic();
        var tap = monitor.tap();
        world.network().setTap(tap == null ? recorder : new CompositeTap(tap, recorder));
        world.network().setStreamTap(recorder);
    }

    private void begin() {
        if (hasClients()) workloadRunner.begin();
        sandbox = scenario.sandboxes().map(factory -> factory.open(world, seed)).orElse(null);
        if (!scenario.programs().isEmpty())
            workerGroup =
                    WorkerGroup.begin(
                            scenario.programs(), world, ClientHosts.of(world), history, sandbox);
        scenario.schedule().begin(nemesis, scenario.faults(), seed);
        if (scenario.hasSteps()) steps = beginSteps();
        if (isRecording
                // The promises of sandboxed code are not known yet.
                && (sandbox != null
                        || history.workerRecords().guarantees().stream()
                                .anyMatch(ScenarioRun::isLockGuarantee)))
            lockKeyRecorder = new LockKeyRecorder(world, history.workerRecords());
    }

    private StepRunner beginSteps() {
        scenario.requireObservableMessages();
        var runner =
                new StepRunner(
                        scenario.expectations().steps(),
                        testbed,
                        nemesis,
                        world.eventLog().names(),
                        this::meets);
        world.eventLog().subscribe(runner::onLogEntry);
        scenario.expectations().steps().stream()
                .flatMap(Step::flatten)
                .flatMap(step -> step.pattern().stream())
                .forEach(pattern -> world.eventLog().keep(pattern.name()));
        world.wiretap().subscribe(runner::onOccurrence);
        runner.begin();
        return runner;
    }

    private boolean meets(Step.Requires requires) {
        var model = ServerVersion.fromId(world.plan().modelVersion()).orElseThrow();
        return world.plan().servers().initial().stream()
                .anyMatch(program ->
                        requires.isMetBy(
                                program.map(ServerProgram::release).orElse(model.release()),
                                program.isPresent()));
    }

    private static boolean isLockGuarantee(Promise promise) {
        return promise instanceof Promise.Excepted wrapper
                ? isLockGuarantee(wrapper.promise())
                : promise instanceof OneAtATime;
    }

    private boolean hasClients() {
        return !scenario.workloads().isEmpty();
    }

    private void execute() {
        try {
            runPhases();
            if (scenario.readsReplicas()) compareReplicas();
        } catch (QueueOverflow.StoppedException e) {
            stopReason = e.getMessage();
            workloadRunner.stop();
        }
    }

    private void runPhases() {
        begin();
        long endNanos = world.nanos() + scenario.duration().toNanos();
        boolean hasEndedEarly = false;
        if (steps == null) {
            hasEndedEarly = runFaults();
        } else {
            while (!steps.isOver()) runWindowUntil(world.nanos() + STEP_NANOS);
        }
        awaitOperations();
        if (!scenario.settles()) return;
        nemesis.stopInjecting();
        workloadRunner.endWindow();
        if (hasClients() && !hasEndedEarly) followOutages();
        recoveryWatch.ifPresent(RecoveryWatch::stop);
        workloadRunner.finish();
        if (endsWithLoad) {
            world.runFor(LAST_OPERATIONS_NANOS);
            return;
        }
        drain(hasEndedEarly);
        nemesis.heal();
        if (!awaitBacklogs()) {
            stopReason =
                    "The run was stopped, because a node stayed overloaded after the clients had stopped. Lower the load, or raise the capacity.";
            return;
        }
        if (hasEndedEarly) catchUp();
        else settle();
        if (nemesis.abandonMigrations()) settle();
        if (hasClients()) readBack();
        if (workerGroup != null) workerGroup.stop();
        if (lockKeyRecorder != null) lockKeyRecorder.finish();
        if (hasEndedEarly) awaitMemoryPeak(endNanos);
        // The final checks would take a node that stalls for a fork for one that is down.
        runUntil(world, () -> !isAnyPaused());
        runUntil(world, this::collectFinalStatuses);
    }

    private void compareReplicas() {
        world.waiveCosts();
        replicas = ReplicaComparison.begin(testbed, clock, scenario.requiresEqualReplicas());
        while (!replicas.isOver()) world.runFor(STEP_NANOS);
    }

    private void awaitOperations() {
        var extension = new WindowExtension(scenario, nemesis, () -> Timeline.of(world.eventLog()));
        if (!extension.goesOn(world.nanos())) return;
        nemesis.cancelTriggers();
        workloadRunner.extendWindow();
        if (workerGroup != null) workerGroup.extendWindow(scenario.duration());
        while (extension.goesOn(world.nanos())) world.runFor(EarlyEnd.POLL_NANOS);
        if (workerGroup != null) workerGroup.endWindow();
    }

    private void followOutages() {
        var overtime =
                new Overtime(
                        scenario,
                        nemesis,
                        history.requests(),
                        () -> Timeline.of(world.eventLog()),
                        world.hosts());
        overtime.watchClients(workloadRunner, world.nanos());
        while (overtime.goesOn(world.nanos())) {
            world.runFor(Math.max(STEP_NANOS, (world.nanos() - nemesis.endNanos()) / 100));
            overtime.watchClients(workloadRunner, world.nanos());
        }
        stuckNanos = overtime.stuckNanos();
    }

    private void drain(boolean isHealthy) {
        var drain = new Drain(scenario, nemesis, () -> ServiceHistory.shardsOf(world, nemesis));
        while (workloadRunner.isBusy() && drain.allowsRequests(world.nanos()))
            world.runFor(STEP_NANOS);
        workloadRunner.stop();
        while (!isHealthy && drain.keepsFaults(world.nanos())) world.runFor(SETTLE_POLL_NANOS);
        // A node that stalls for its last save exits afterwards, and the healing must start it.
        while (world.hosts().stream().anyMatch(Host::isStalled)
                && drain.allowsRequests(world.nanos())) world.runFor(SETTLE_POLL_NANOS);
    }

    /// Waits until no node is saturated, because an overload is a fault that healing does not end.
    /// A long backlog is worked off for free, and no run waits for a service that stays down.
    ///
    /// @return false if a node is still saturated
    private boolean awaitBacklogs() {
        if (awaitIdleNodes(BACKLOG_TIME)) return true;
        world.waiveCosts();
        return awaitIdleNodes(BACKLOG_TIME) || (!staysDown() && awaitIdleNodes(MAX_COMMAND_TIME));
    }

    private boolean awaitIdleNodes(Duration time) {
        long deadline = world.nanos() + time.toNanos();
        while (world.hosts().stream().anyMatch(Host::isSaturated)) {
            if (world.nanos() >= deadline) return false;
            world.runFor(SETTLE_POLL_NANOS);
        }
        return true;
    }

    /// A save can begin at any time, so a run that ends early could miss a peak that `lasts` leaves
    /// time for.
    private void awaitMemoryPeak(long deadlineNanos) {
        while (world.nanos() < deadlineNanos
                && (isAnyPaused() || !world.memoryReport().rising().isEmpty()))
            world.runFor(SETTLE_POLL_NANOS);
    }

    private boolean isAnyPaused() {
        return world.hosts().stream().anyMatch(Host::isPaused);
    }

    /// Runs for the scenario's duration, and returns whether it could end earlier.
    private boolean runFaults() {
        long start = world.nanos();
        long end = start + scenario.duration().toNanos();
        var earlyEnd = new EarlyEnd(scenario, nemesis);
        while (world.nanos() < end) {
            long next =
                    Math.min(
                            end,
                            world.nanos()
                                    + (earlyEnd.isPossible()
                                            ? EarlyEnd.POLL_NANOS
                                            : RunProgress.STEP_NANOS));
            runWindowUntil(next);
            progress.onTime(next - start, end - start);
            if (earlyEnd.isDue(next - start, this::isHealthy)) return true;
        }
        return false;
    }

    private void runWindowUntil(long nanos) {
        if (checkpointNanos <= nanos) {
            world.runUntil(checkpointNanos - 1);
            onCheckpoint.accept(RunResult.hash(world, history));
            checkpointNanos = Long.MAX_VALUE;
        }
        world.runUntil(nanos);
    }

    private boolean isHealthy() {
        return workloadRunner.takeIsServed()
                && WorldHealth.isHealthy(world)
                && context.disagreement().get().isEmpty();
    }

    /// Lets the replicas of a healthy group catch up.
    private void catchUp() {
        if (scenario.invariants().contains(Invariants.MEMBERS_AGREE.name())) {
            settle();
            return;
        }
        beginSettling();

        runUntil(world, WorldHealth.replicationBarrier(world));
        world.runFor(CATCH_UP_NANOS);
    }

    /// Asks all real servers for their final status, and returns whether all have answered.
    private boolean collectFinalStatuses() {
        boolean isComplete = true;
        for (var host : world.hosts()) {
            var server = host.binary();
            if (server != null) isComplete &= server.collectFinalStatus();
        }
        return isComplete;
    }

    /// Waits for convergence. Agreement among Sentinels is final once it has lasted as long as a
    /// failover attempt plus the pause before the next one, and that of a cluster after two node
    /// timeouts. Neither is watched for longer than a recovery usually takes.
    private void settle() {
        beginSettling();
        // Healing does not stop a rolling update or a drain, so each further pod is a new fault.
        var controlPlane = world.controlPlane();
        if (controlPlane != null) controlPlane.onPodReplaced(this::beginSettling);
        long stableNanos =
                world.plan().isCluster()
                        ? 2 * world.plan().nodeTimeout().toNanos()
                        : 2 * world.plan().sentinelPlan().failoverTimeout().toNanos();
        boolean needsShards = scenario.invariants().contains(Invariants.MEMBERS_AGREE.name());
        long usualNanos = SettleTime.usualOf(world.plan()).toNanos();
        long readyNanos = Long.MAX_VALUE;
        while (world.nanos() - settleStartNanos < scenario.settleTime().toNanos()) {
            if (needsShards) watchShards();
            long settledSince = monitor.settledSinceNanos();
            // Without a check that follows the views, the replicas' links show the recovery.
            readyNanos =
                    settledSince == 0 && WorldHealth.isReady(world)
                            ? Math.min(readyNanos, world.nanos())
                            : Long.MAX_VALUE;
            long agreedNanos = world.nanos() - (settledSince == 0 ? readyNanos : settledSince);
            if (settledSince > 0 && agreedNanos >= stableNanos) return;
            if (world.nanos() - settleStartNanos >= usualNanos && agreedNanos >= CATCH_UP_NANOS)
                return;
            long remainingNanos =
                    settleStartNanos + scenario.settleTime().toNanos() - world.nanos();
            world.runFor(Math.min(SETTLE_POLL_NANOS, remainingNanos));
        }
    }

    private void watchShards() {
        for (var host : world.hosts()) {
            var server = host.binary();
            if (server != null) server.watchShards();
        }
    }

    private void beginSettling() {
        monitor.onHealed();
        settleStartNanos = world.nanos();
    }

    private void readBack() {
        // These reads belong to the checks, and must not overload a node.
        world.waiveCosts();
        var readBackDone = new boolean[1];
        workloadRunner.readBack(() -> readBackDone[0] = true);
        runUntil(world, () -> readBackDone[0]);
        workloadRunner.stop();
        writeRecorder.inspectUnreadKeys();
        // The buffers of these reads make a full master evict, and its replicas have to follow.
        if (history.evictions().count() > 0) world.runFor(CATCH_UP_NANOS);
    }

    private static void runUntil(World world, BooleanSupplier done) {
        long deadline = world.nanos() + TIMEOUT.toNanos();
        while (!done.getAsBoolean() && world.nanos() < deadline) world.runFor(STEP_NANOS);
    }
}
