package hearsay.simulations.run.realtime;

import hearsay.simulations.launcher.process.ClusterOverview;
import hearsay.simulations.launcher.process.ClusterStatus;
import hearsay.simulations.launcher.process.LaunchedMember;
import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.ScenarioClock;
import hearsay.simulations.observer.status.Observer;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.invariant.CheckResults;
import hearsay.simulations.simulator.judge.invariant.InvariantContext;
import hearsay.simulations.simulator.judge.invariant.RunMonitor;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.simulations.simulator.world.network.Tap;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/// Checks invariants against a cluster of real processes, using only what is visible from outside:
/// node states polled a few times per second, node logs, and the replies to clients. Anything that
/// happens between two polls and is not logged goes unseen, so these checks are weaker than the
/// same invariants in virtual time.
///
/// After the run, the polls and the event log are replayed to the invariants in chronological
/// order.
final class BlackBoxInvariants {

    private static final long SECOND_NANOS = 1_000_000_000;
    private static final int DEFAULT_VALIDITY_FACTOR = 10;
    private static final int DEFAULT_PING_SECONDS = 10;

    private final List<PolledNodeView> views = new ArrayList<>();
    private final Supplier<RunMonitor> monitors;
    private final WorldPlan plan;
    private long replayNanos;
    private long previousPollNanos;
    private ClusterOverview latest = new ClusterOverview(List.of());

    /// @param members the cluster's members before any fault
    BlackBoxInvariants(
            Scenario scenario,
            Path directory,
            List<LaunchedMember> members,
            RunMonitor.Factory factory) {
        plan = scenario.world();
        for (LaunchedMember member : members)
            if (!member.kind().isSentinel())
                views.add(new PolledNodeView(directory, member, plan.durabilityOf(member.port())));
        long timeoutNanos = scenario.world().nodeTimeout().toNanos();
        long validityFactor =
                longDirective(scenario, "cluster-replica-validity-factor", DEFAULT_VALIDITY_FACTOR);
        long pingPeriodSeconds =
                longDirective(scenario, "repl-ping-replica-period", DEFAULT_PING_SECONDS);
        var context =
                new InvariantContext(
                        () -> replayNanos,
                        ScenarioClock.ZERO,
                        views,
                        timeoutNanos,
                        validityFactor == 0
                                ? Long.MAX_VALUE
                                : validityFactor * timeoutNanos + pingPeriodSeconds * SECOND_NANOS,
                        scenario.settleTime().toNanos(),
                        plan.sentinelPlan(),
                        () ->
                                plan.sentinelPlan().isNone()
                                        ? ""
                                        : SentinelAgreement.findDisagreement(latest, plan));
        boolean hasRealServers = members.stream().anyMatch(member -> !member.kind().isHearsay());
        Observer observer = hasRealServers ? Observer.REAL_SERVERS : Observer.JVMS;
        monitors =
                () ->
                        factory.create(
                                context,
                                scenario.monitoredInvariants(),
                                observer.observations(plan.masters()));
    }

    /// @param polls the polled states; the last was taken after the cluster settled, and the nodes'
    ///   data is queried at that point
    /// @param healedNanos the time at which the last fault ended
    CheckResults check(
            List<ClusterStatus> polls,
            List<EventLogEntry> entries,
            long healedNanos,
            History history) {
        // Some checks begin by looking at the nodes.
        if (!polls.isEmpty()) updateViews(polls.getFirst());
        RunMonitor monitor = monitors.get();
        int nextEntry = 0;
        boolean healed = false;
        for (ClusterStatus poll : polls) {
            for (;
                    nextEntry < entries.size() && entries.get(nextEntry).nanos() <= poll.nanos();
                    nextEntry++) replayEntry(entries.get(nextEntry), monitor);
            replayNanos = Math.max(replayNanos, poll.nanos());
            if (!healed && replayNanos >= healedNanos) {
                healed = true;
                long now = replayNanos;
                replayNanos = healedNanos;
                monitor.onHealed();
                replayNanos = now;
            }
            replayPoll(poll, monitor);
        }
        for (; nextEntry < entries.size(); nextEntry++)
            replayEntry(entries.get(nextEntry), monitor);
        return monitor.finish(history);
    }

    private void replayEntry(EventLogEntry entry, RunMonitor monitor) {
        replayNanos = Math.max(replayNanos, entry.nanos());
        monitor.onLogEntry(entry);
    }

    private void updateViews(ClusterStatus poll) {
        latest = ClusterOverview.of(poll.statuses());

        for (PolledNodeView view : views) {
            poll.statuses().stream()
                    .filter(status -> status.member().port() == view.port())
                    .findFirst()
                    .ifPresent(status -> view.update(status, previousPollNanos));
        }
    }

    /// A node's line in CLUSTER NODES stands in for the claims and epochs in its heartbeats.
    private void replayPoll(ClusterStatus poll, RunMonitor monitor) {
        updateViews(poll);
        Tap bus = monitor.tap();
        for (PolledNodeView view : views) {
            if (bus != null && view.isRunning() && plan.isCluster())
                bus.onDelivered(
                        replayNanos, replayNanos, view.ip(), view.ip(), view.toBusMessage());
        }
        monitor.onTick();
        previousPollNanos = poll.nanos();
    }

    private static long longDirective(Scenario scenario, String name, long defaultValue) {
        String value = scenario.world().directives().get(name);
        return value == null ? defaultValue : Long.parseLong(value);
    }
}
