package hearsay.simulations.realtime;

import hearsay.simulations.check.CheckResults;
import hearsay.simulations.check.History;
import hearsay.simulations.check.InvariantContext;
import hearsay.simulations.check.InvariantMonitor;
import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.network.Tap;
import hearsay.simulations.process.ClusterOverview;
import hearsay.simulations.process.ClusterStatus;
import hearsay.simulations.process.LaunchedMember;
import hearsay.simulations.scenario.Scenario;
import hearsay.simulations.world.WorldPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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

    /// Invariants that cannot be checked from outside. Failure reports and what a minority received
    /// are visible only on the cluster bus, and checking what WAIT confirmed would require
    /// inspecting the nodes at that exact moment.
    static final List<String> UNOBSERVABLE_INVARIANTS =
            List.of(
                    "reports-suffice",
                    "minority-stops",
                    "wait-is-true",
                    "one-leader-per-epoch",
                    "one-sentinel-vote-per-epoch",
                    "configurations-only-advance",
                    "tilt-does-nothing",
                    "parallel-syncs-kept",
                    "priority-0-never-promoted");

    private final List<PolledNodeView> views = new ArrayList<>();
    private final InvariantMonitor monitor;
    private final WorldPlan plan;
    private long replayNanos;
    private long previousPollNanos;
    private ClusterOverview latest = new ClusterOverview(List.of());

    /// @param members the cluster's members before any fault
    BlackBoxInvariants(Scenario scenario, Path directory, List<LaunchedMember> members) {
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
        List<String> invariants = new ArrayList<>(filterObservable(scenario.invariants()));
        // Polls show the Sentinels' view of their first master only.
        if (plan.masters() > 1) invariants.remove("one-master-in-the-end");
        monitor = new InvariantMonitor(context, invariants);
    }

    static List<String> filterObservable(List<String> invariants) {
        return invariants.stream()
                .filter(invariant -> !UNOBSERVABLE_INVARIANTS.contains(invariant))
                .toList();
    }

    /// @param polls the polled states; the last was taken after the cluster settled, and the nodes'
    ///   data is queried at that point
    /// @param healedNanos the time at which the last fault ended
    CheckResults check(
            List<ClusterStatus> polls,
            List<EventLogEntry> entries,
            long healedNanos,
            History history) {
        int nextEntry = 0;
        boolean healed = false;
        for (ClusterStatus poll : polls) {
            for (;
                    nextEntry < entries.size() && entries.get(nextEntry).nanos() <= poll.nanos();
                    nextEntry++) replayEntry(entries.get(nextEntry));
            replayNanos = Math.max(replayNanos, poll.nanos());
            if (!healed && replayNanos >= healedNanos) {
                healed = true;
                long now = replayNanos;
                replayNanos = healedNanos;
                monitor.onHealed();
                replayNanos = now;
            }
            replayPoll(poll);
        }
        for (; nextEntry < entries.size(); nextEntry++) replayEntry(entries.get(nextEntry));
        return monitor.finish(history);
    }

    private void replayEntry(EventLogEntry entry) {
        replayNanos = Math.max(replayNanos, entry.nanos());
        monitor.onLogEntry(entry);
    }

    private void replayPoll(ClusterStatus poll) {
        latest = ClusterOverview.of(poll.statuses());
        Tap bus = monitor.tap();
        for (PolledNodeView view : views) {
            poll.statuses().stream()
                    .filter(status -> status.member().port() == view.port())
                    .findFirst()
                    .ifPresent(status -> view.update(status, previousPollNanos));
            if (bus != null && view.isRunning())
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
