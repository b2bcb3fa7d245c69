package hearsay.simulations.simulator.run;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Vacancy;
import hearsay.simulations.simulator.load.workload.ConnectionOptions;
import hearsay.simulations.simulator.load.workload.LibraryOptions;
import hearsay.simulations.simulator.load.workload.Workload;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.SettleTime;
import hearsay.simulations.simulator.world.DataPlan;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.kubernetes.KubernetesPlan;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The time after the last change within which some timer can still end an outage, or let an
/// operation go on. Whatever outlasts it cannot end by itself.
record RecoveryTimeout(Scenario scenario, FaultScheduler faults) {

    /// Three times the duration of a normal failover also covers a second election.
    static final int MAX_FAILOVER_TIMES = 3;

    /// The longest pause of a kubelet before it restarts a container.
    private static final Duration MAX_BACK_OFF = Duration.ofMinutes(5);

    /// `kubectl drain` repeats a refused eviction every 5 s, so this covers two more attempts.
    private static final Duration RETRY_TIME = Duration.ofSeconds(12);

    /// A machine that returns gets the next retransmission within this time.
    private static final Duration MAX_RETRANSMISSION_PAUSE = Duration.ofSeconds(120);

    /// Linux retransmits for 924.6 s before it gives up a connection.
    private static final Duration TCP_TIMEOUT = Duration.ofSeconds(925);

    /// Returns the timeout for an outage of a master, or of single clients.
    ///
    /// @param vacancies those that are open
    Duration ofOutage(List<Vacancy> vacancies, Timeline timeline) {
        WorldPlan world = scenario.world();
        Duration failovers =
                Duration.ofNanos(MAX_FAILOVER_TIMES * ShardHistory.failoverNanos(world));
        boolean lacksMaster =
                vacancies.stream()
                        .anyMatch(each ->
                                each.cause().callsForFailover()
                                        && each.untilNanos() == ShardHistory.OPEN);
        if (!lacksMaster || world.platform().kubernetes().isPresent())
            return ofNodes(timeline).plus(ofClients());
        if (world.isStandalone()) return Duration.ofSeconds(1).plus(ofData());
        // A failover that has been tried is tried again. One that nobody has begun will not come.
        if (hasTriedFailover(timeline)) return failovers.plus(ofNodes(timeline));
        Duration tilt = mayBeInTilt() ? SettleTime.TILT_PERIOD : Duration.ZERO;
        return failovers.plus(ofData()).plus(tilt);
    }

    /// Returns the further time for which clients may wait on a connection to a silent machine.
    Duration ofDeadConnections() {
        if (!hasInjected(RecoveryTimeout::silencesMachine)) return Duration.ZERO;
        // Hearsay's own client leaves a master that has been replaced, but a library may not.
        boolean keepsThem =
                scenario.workloads().stream()
                        .map(Workload::connection)
                        .anyMatch(each ->
                                each.library().isPresent()
                                        && each.isShared()
                                        && each.socketTimeout().isEmpty());
        return keepsThem ? TCP_TIMEOUT : MAX_RETRANSMISSION_PAUSE;
    }

    /// Returns the timeout for a recovery of the nodes, as after the final healing.
    Duration ofNodes(Timeline timeline) {
        WorldPlan world = scenario.world();
        boolean backsOff = !timeline.all(State.BackOff.class).isEmpty();
        return SettleTime.defaultOf(world)
                .plus(ofData())
                .plus(world.platform().kubernetes().map(this::ofProbes).orElse(Duration.ZERO))
                .plus(backsOff ? MAX_BACK_OFF : Duration.ZERO);
    }

    /// Returns the timeout for the next step of a rolling update or a drain, if all pods are ready.
    Duration ofReadyPods() {
        return scenario.world().platform().kubernetes().orElseThrow().minReady().plus(RETRY_TIME);
    }

    /// A node may have to save its data, to load it, and to get it again from its master.
    private Duration ofData() {
        DataPlan data = scenario.world().platform().data().orElse(DataPlan.EMPTY);
        return data.snapshotTime().plus(data.loadTime()).plus(data.fullSyncTime());
    }

    private Duration ofProbes(KubernetesPlan pods) {
        return pods.probes().values().stream()
                .map(probe -> probe.period().plus(probe.timeout()).multipliedBy(probe.failures()))
                .reduce(pods.minReady(), Duration::plus);
    }

    /// Returns the time within which a client gives up a request, and looks for the master again.
    Duration ofClients() {
        return scenario.workloads().stream()
                .map(load -> load.timeout().plus(ofConnection(load.connection())))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO)
                .plus(scenario.world().platform().dns().clientTtl());
    }

    private static Duration ofConnection(ConnectionOptions connection) {
        Duration refresh =
                connection.library().flatMap(LibraryOptions::refresh).orElse(Duration.ZERO);
        return refresh.plus(connection.socketTimeout().orElse(Duration.ZERO));
    }

    private boolean hasTriedFailover(Timeline timeline) {
        return Stream.of(State.Candidate.class, State.TriesFailover.class, State.Leads.class)
                .flatMap(type -> timeline.all(type).stream())
                .anyMatch(span -> span.fromNanos() >= faults.startNanos());
    }

    private boolean mayBeInTilt() {
        return !scenario.world().sentinelPlan().isNone()
                && hasInjected(fault ->
                        !(fault instanceof Fault.Crash || fault instanceof Fault.Partition));
    }

    private static boolean silencesMachine(Fault fault) {
        return fault instanceof Fault.PowerCut
                || fault instanceof Fault.Partition
                || fault instanceof Fault.Loss
                || fault instanceof Fault.OnPods;
    }

    private boolean hasInjected(Predicate<Fault> isWanted) {
        return faults.attempts().stream().map(each -> each.injection().fault()).anyMatch(isWanted);
    }
}
