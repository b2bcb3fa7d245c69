package hearsay.simulations.simulator.judge.invariant;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.faults.testbed.Fact;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.status.Observation;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.invariant.InvariantCheck.EventKind;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.network.Tap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Checks the selected invariants during one run. Events that no selected invariant needs are not
/// collected.
///
/// Pass [#tap] to the network and each operation to [#onOperation], call [#onHealed] when the last
/// fault has healed, and get the results from [#finish].
public final class InvariantMonitor implements RunMonitor {

    private final List<InvariantCheck> checks = new ArrayList<>();
    private final InvariantCheck[] busChecks;
    private final InvariantCheck[] eventLogChecks;
    private final InvariantCheck[] operationChecks;
    private final InvariantCheck[] timeChecks;
    private final InvariantContext context;
    private final Incidents incidents = new Incidents();
    private final List<InvariantResult> unobservable = new ArrayList<>();
    private final List<EventLogEntry> entries = new ArrayList<>();
    private long healedNanos;
    private boolean finished;

    /// Creates a monitor to which the caller feeds all events itself.
    ///
    /// @param invariants invariant names from [Invariants]
    public InvariantMonitor(InvariantContext context, Collection<String> invariants) {
        this(context, invariants, Observer.MODEL.observations(1));
    }

    public InvariantMonitor(
            InvariantContext context,
            Collection<String> invariants,
            Set<Observation> observations) {
        this.context = context;
        if (observations.contains(Observation.SERVER_CRASHES))
            checks.add(new NoServerCrash(context));
        for (var invariant : Invariants.all()) {
            if (!invariants.contains(invariant.name())) continue;
            Invariants.findMissing(invariant.name(), observations)
                    .ifPresentOrElse(
                            missing ->
                                    unobservable.add(
                                            new InvariantResult.NotObservable(
                                                    invariant,
                                                    "this runtime does not show "
                                                            + missing.description(),
                                                    /* inEveryRun= */ true)),
                            () -> checks.add(Invariants.createCheck(invariant.name(), context)));
        }
        for (var check : checks) check.setClock(context.clock());
        busChecks = subscribersOf(EventKind.BUS);
        eventLogChecks = subscribersOf(EventKind.EVENT_LOG);
        operationChecks = subscribersOf(EventKind.OPERATIONS);
        timeChecks = subscribersOf(EventKind.TIME);
    }

    /// Starts a monitor that subscribes to the world's event log and samples its nodes every 100
    /// ms.
    ///
    /// @param invariants invariant names from [Invariants]
    /// @param convergenceTimeoutNanos time allowed for the views to converge after the last fault
    ///   heals
    public static InvariantMonitor of(
            World world, Collection<String> invariants, long convergenceTimeoutNanos) {
        var monitor =
                new InvariantMonitor(
                        InvariantContext.of(world, convergenceTimeoutNanos),
                        invariants,
                        world.plan().observations());
        monitor.attach(world);
        return monitor;
    }

    private InvariantCheck[] subscribersOf(EventKind kind) {
        return checks.stream()
                .filter(check -> check.subscribesTo(kind))
                .toArray(InvariantCheck[]::new);
    }

    /// Returns the tap for the cluster bus; null if no invariant needs one.
    @Override
    public @Nullable Tap tap() {
        if (busChecks.length == 0) return null;
        return new Tap() {
            @Override
            public void onDelivered(
                    long sentNanos,
                    long arrivedNanos,
                    String fromIp,
                    String toIp,
                    BusMessage message) {
                for (var check : busChecks)
                    check.onBusMessage(sentNanos, arrivedNanos, fromIp, toIp, message);
            }

            @Override
            public boolean wantsRepeats() {
                return false;
            }

            @Override
            public void onRepeated(long arrivedNanos, String fromIp, String toIp) {
                for (var check : busChecks) check.onRepeatedHeartbeat(arrivedNanos, fromIp, toIp);
            }

            @Override
            public void onLost(long sentNanos, String fromIp, String toIp, BusMessage message) {
                for (var check : busChecks)
                    check.onBusMessage(sentNanos, Long.MAX_VALUE, fromIp, toIp, message);
            }
        };
    }

    @Override
    public void onLogEntry(EventLogEntry entry) {
        if (finished) return;
        incidents.onLogEntry(entry);
        entries.add(entry);
        for (var check : eventLogChecks) check.onLogEntry(entry);
    }

    @Override
    public boolean needsTicks() {
        return !finished && timeChecks.length > 0;
    }

    @Override
    public void onTick() {
        long now = context.nanos();
        for (var check : timeChecks) check.onTick(now);
    }

    /// Reports an operation that was just added to the history.
    @Override
    public void onOperation(Operation operation) {
        for (var check : operationChecks) check.onOperation(operation);
    }

    /// Reports that the last fault has healed. May be called again after a further fault.
    @Override
    public void onHealed() {
        healedNanos = context.nanos();
        for (var check : checks) check.onHealed(context.nanos());
    }

    /// Returns the time since which all checks have seen the expected final state. Returns
    /// `Long.MAX_VALUE` if one has not, and 0 if none tracks this.
    @Override
    public long settledSinceNanos() {
        long latest = 0;
        for (var check : checks) latest = Math.max(latest, check.settledSinceNanos());
        return latest;
    }

    /// Evaluates all invariants, after the clients have finished and all keys have been read back.
    ///
    /// If the run had faults, a violation of an invariant that holds only without faults is
    /// reported as a metric.
    @Override
    public CheckResults finish(History history) {
        finished = true;
        for (var entry : entries)
            if (entry.fact() instanceof Fact.CommandAccepted command)
                history.operatorWrites().addCommand(command, entry.source(), entry.nanos());
        var recovery = new UnfinishedRecovery(context, entries, healedNanos);
        var verdicts = new ArrayList<InvariantResult>();
        var metrics = new ArrayList<Metric>();
        for (var check : checks) {
            check.onEnd(history, incidents);
            metrics.addAll(check.metrics());
            boolean isExcused =
                    check.invariant().severity() == Severity.VIOLATION_WHILE_CALM
                            && !incidents.isEmpty();
            if (check.isViolated() && isExcused) {
                metrics.add(
                        MetricId.violationsOf(check.invariant().name()).of(check.violationCount()));
                verdicts.add(new InvariantResult.NotExercised(check.invariant()));
            } else verdicts.add(recovery.judge(check.verdict()));
        }
        verdicts.addAll(unobservable);
        Reading evicted = history.evictions().reading();
        if (evicted.high() > 0) metrics.add(MetricId.EVICTED_KEYS.of(evicted));
        return new CheckResults(verdicts, metrics);
    }
}
