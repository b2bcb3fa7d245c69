package hearsay.simulations.simulator.run;

import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.testbed.OperationState;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.recovery.Backlog;
import hearsay.simulations.simulator.judge.recovery.LoadReport;
import hearsay.simulations.simulator.judge.recovery.Recovery;
import hearsay.simulations.simulator.judge.recovery.RecoveryJudge;
import hearsay.simulations.simulator.judge.recovery.RecoveryJudge.Clients;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary;
import hearsay.simulations.simulator.judge.recovery.Series;
import hearsay.simulations.simulator.judge.recovery.ShardLoad;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.load.workload.Program;
import hearsay.simulations.simulator.load.workload.RateChange;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Watches a run with a capacity, and gives the [RecoveryJudge] the times of its load and faults.
public final class RecoveryWatch {
    /// With two detection timeouts, the time after which a failover is no longer expected.
    private static final long ELECTION_NANOS = 2_000_000_000;

    private final Scenario scenario;
    private final World world;
    private final FaultScheduler nemesis;
    private final LoadRecorder recorder;
    private final long startNanos;
    private long stopNanos = Long.MAX_VALUE;
    private long lastFaultNanos;

    RecoveryWatch(Scenario scenario, World world, FaultScheduler nemesis) {
        this.scenario = scenario;
        this.world = world;
        this.nemesis = nemesis;
        recorder = new LoadRecorder(world, nemesis::lastChangeNanos);
        startNanos = world.nanos();
    }

    /// A user's own code is not run again, because it may have effects outside the world.
    public static boolean needsReruns(Scenario scenario) {
        return scenario.world().hasCapacity()
                && clientsOf(scenario) == Clients.INDEPENDENT
                && scenario.programs().isEmpty();
    }

    /// Returns a note if the nodes have served some of the load for free. More load could not save
    /// a service that stays down.
    static Optional<Doubt> findUnlimitedNodes(Scenario scenario, RecoverySummary recovery) {
        if (recovery.downCount() > 0 || clientsOf(scenario) != Clients.INDEPENDENT)
            return Optional.empty();
        return describeUnlimitedNodes(scenario.world()).map(Kind.SIMPLIFICATION::of);
    }

    private static Optional<String> describeUnlimitedNodes(WorldPlan plan) {
        long count =
                IntStream.range(plan.firstPort(), plan.firstPort() + plan.nodeCount())
                        .mapToObj(plan::capacityOf)
                        .filter(capacity ->
                                capacity.isEmpty() || capacity.get().commands().isEmpty())
                        .count();
        if (count == 0) return Optional.empty();
        return Optional.of(
                "Commands without a duration take no time on %s of %s nodes, so they cannot overload them. Set world.capacity.commands."
                        .formatted(count, plan.nodeCount()));
    }

    /// Ends the time that is judged. Call it before the faults are healed.
    void stop() {
        if (stopNanos != Long.MAX_VALUE) return;
        stopNanos = world.nanos();
        lastFaultNanos = recorder.lastFaultNanos();
    }

    LoadReport finish(History history) {
        stop();
        int scale = world.loadScale().factor();
        List<ShardLoad> shards = recorder.finish(history);
        long from = startNanos + load().mapToLong(each -> each.start().toNanos()).min().orElse(0);
        long until = endOfLoad();
        var judge =
                new RecoveryJudge(
                        shards,
                        clientsOf(scenario),
                        Series.tickOf(from) + 1,
                        Series.tickOf(calmNanos(until)),
                        Series.tickOf(until),
                        disturbances(),
                        scale);
        List<Recovery> findings =
                shards.stream()
                        .map(shard -> judgeShard(judge, shard))
                        .map(this::allowForOverflow)
                        .toList();
        List<ShardLoad> real = shards.stream().map(shard -> shard.times(scale)).toList();
        return new LoadReport(
                real,
                new RecoverySummary(
                        findings,
                        Backlog.of(real, judge.end()),
                        findings.stream().anyMatch(this::isRequired),
                        Optional.empty(),
                        Optional.empty(),
                        scale));
    }

    /// A shard that serves shows nothing if the run has spared it a fault or the cost of its load.
    private Recovery judgeShard(RecoveryJudge judge, ShardLoad shard) {
        double declared = declaredLoadOf(shard);
        if (declared >= 1)
            return new Recovery(
                    shard.slot(),
                    Recovery.State.STAYS_DOWN,
                    0,
                    String.format(
                            Locale.ROOT,
                            "the declared writes alone need %,.0f %% of a node's capacity",
                            100 * declared));
        Recovery found = judge.judge(shard);
        if (world.hasHiddenRejection())
            return cannotTell(
                    found,
                    "the real connections would exceed maxclients, which a scaled run does not show. Raise maxclients, or set world.capacity.scale = 1");
        if (!found.serves()) return found;
        if (nemesis.operations().values().stream()
                .anyMatch(state -> state.status() == OperationState.Status.UNFINISHED))
            return cannotTell(found, "an operator's procedure is unfinished when the load ends");
        int from = judge.end() - RecoveryJudge.PROOF_TICKS;
        boolean servesForFree =
                shard.useful().sum(from, judge.end()) > 0
                        && shard.charged().sum(from, judge.end()) == 0;
        // If all nodes have a capacity, another shard has taken over the slots and their cost.
        if (servesForFree && describeUnlimitedNodes(world.plan()).isPresent())
            return cannotTell(
                    found,
                    "the workload's commands take no time on its master when the load ends, so set world.capacity.commands");
        return found;
    }

    private double declaredLoadOf(ShardLoad shard) {
        return world.hosts().stream()
                .mapToInt(Host::port)
                .filter(port -> LoadRecorder.firstSlotOf(world.plan(), port) == shard.slot())
                .mapToDouble(world.plan()::declaredLoadOf)
                .max()
                .orElse(0);
    }

    private BitSet disturbances() {
        BitSet ticks = recorder.faultTicks();
        changeNanos()
                .filter(nanos -> nanos < stopNanos)
                .mapToInt(Series::tickOf)
                .forEach(ticks::set);
        return ticks;
    }

    private Recovery allowForOverflow(Recovery found) {
        if (world.queueOverflow().isEmpty() || found.staysDown()) return found;
        return cannotTell(found, "a queue passed capacity.queue-limit, which ended the run");
    }

    private static Recovery cannotTell(Recovery found, String reason) {
        return new Recovery(found.slot(), Recovery.State.CANNOT_TELL, 0, reason);
    }

    /// Steps, workers and single slow commands may ask other questions than that of overload.
    private boolean isRequired(Recovery found) {
        if (found.staysDown() || clientsOf(scenario) == Clients.INDEPENDENT) return true;
        if (scenario.hasSteps()) return false;
        if (scenario.workloads().isEmpty()) return found.state() == Recovery.State.CANNOT_TELL;
        return world.hosts().stream()
                .flatMap(host -> world.plan().capacityOf(host.port()).stream())
                .anyMatch(capacity -> capacity.commands().isPresent());
    }

    private static Clients clientsOf(Scenario scenario) {
        if (scenario.workloads().isEmpty()) return Clients.UNSEEN;
        return scenario.workloads().stream().anyMatch(Workload::hasIndependentArrivals)
                ? Clients.INDEPENDENT
                : Clients.CLOSED_LOOP;
    }

    /// A closed loop that outlasts the independent arrivals is no load that could show a collapse.
    private Stream<Workload> load() {
        boolean isClosed = clientsOf(scenario) == Clients.CLOSED_LOOP;
        return scenario.workloads().stream()
                .filter(each -> isClosed || each.hasIndependentArrivals());
    }

    private long endOfLoad() {
        Stream<Duration> ends =
                scenario.workloads().isEmpty()
                        ? scenario.programs().stream().map(Program::end)
                        : load().map(Workload::end);
        return Math.min(stopNanos, ends.mapToLong(this::nanosOf).max().orElse(stopNanos));
    }

    /// A load that lasts as long as the scenario goes on for as long as the run needs it.
    private long nanosOf(Duration time) {
        long nanos = startNanos + time.toNanos();
        return time.equals(scenario.duration()) ? Math.max(nanos, stopNanos) : nanos;
    }

    /// Returns the time of the last disturbance. A failover that no fault explains is an effect of
    /// the overload, and so is none.
    private long calmNanos(long endNanos) {
        long calm =
                changeNanos()
                        .filter(nanos -> nanos < endNanos)
                        .reduce(Math.max(startNanos, lastFaultNanos), Math::max);
        long failoverNanos = 2 * world.plan().detectionTimeout().toNanos() + ELECTION_NANOS;
        for (var vacancy : ServiceHistory.shardsOf(world, nemesis).vacancies())
            if (vacancy.cause().isPartOfFailover() && vacancy.fromNanos() <= lastFaultNanos) {
                boolean hasEnded = vacancy.untilNanos() < endNanos;
                calm =
                        Math.max(
                                calm,
                                hasEnded
                                        ? vacancy.untilNanos()
                                        : vacancy.fromNanos() + failoverNanos);
            }
        return calm;
    }

    private LongStream changeNanos() {
        return scenario.workloads().stream()
                .flatMap(RecoveryWatch::changesOf)
                .mapToLong(this::nanosOf);
    }

    /// Returns the times at which a workload's rate changes, with its start and its end.
    private static Stream<Duration> changesOf(Workload load) {
        return Stream.concat(
                Stream.of(load.start(), load.end()),
                load.rateChanges().stream().map(RateChange::at));
    }
}
