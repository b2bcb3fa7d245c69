package hearsay.simulations.simulator.run;

import hearsay.node.fault.ClientFaultRule;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.nemesis.FaultScheduler.Attempt;
import hearsay.simulations.faults.nemesis.Injection;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.judge.history.RequestLog;
import hearsay.simulations.simulator.judge.limit.Judgement;
import hearsay.simulations.simulator.judge.limit.Limit;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.shard.LossCause;
import hearsay.simulations.simulator.judge.shard.OpenOutages;
import hearsay.simulations.simulator.judge.shard.ServiceHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory;
import hearsay.simulations.simulator.judge.shard.ShardHistory.Vacancy;
import hearsay.simulations.simulator.load.workload.WorkloadRunner;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.scenario.SettleTime;
import hearsay.simulations.simulator.world.Host;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// Follows the outages that are open at the end of the window, in any runtime. The faults stay, and
/// the clients send probes, until the outages have ended or cannot end by themselves.
///
/// ```
///  window      │ overtime
///  ──o──o──x──x│x─x──x───x────o        ends: the outage has its length
///  ──o──o──x──x│x─x──x───x────x──────x outlasts the [RecoveryTimeout]: it never ends
/// ```
///
/// A run calls [#watchClients] and [#goesOn] in turn, as its time advances.
public final class Overtime {
    /// A request of the window that waits for this long may be the first sign of an outage.
    private static final long SLOW_NANOS = 500_000_000;

    private static final long MIN_LOOK_NANOS = 100_000_000;

    /// The longest overtime, unless a limit allows a longer outage.
    private static final Duration MAX_VIRTUAL_TIME = Duration.ofHours(1);

    private static final Duration MAX_REAL_TIME = Duration.ofMinutes(10);

    private static final Set<MetricId> OUTAGES = Set.of(MetricId.OUTAGE, MetricId.CLIENT_OUTAGE);

    /// The causes that end when a node has finished some work, unless a fault prevents that.
    private static final Set<LossCause> PASSING_CAUSES =
            EnumSet.of(
                    LossCause.PAUSED,
                    LossCause.STALLED,
                    LossCause.BUSY,
                    LossCause.LOADING,
                    LossCause.WRITES_PAUSED);

    private final Scenario scenario;
    private final FaultScheduler faults;
    private final Supplier<Timeline> timeline;
    private final List<Host> hosts;
    private final RecoveryTimeout timeout;
    private final ShardHistory atEnd;
    private final OpenOutages outages;
    private final long endNanos;

    private List<Vacancy> vacancies = List.of();
    private boolean isWaiting;
    private boolean isProbing;
    private long nextLookNanos;
    private long lastOpenNanos;
    private long changeNanos;
    private long countedHits;
    private long stuckNanos = ShardHistory.OPEN;

    /// Create it when the window has ended.
    ///
    /// @param timeline returns the history so far
    /// @param hosts the nodes of a simulated world; empty for real processes
    public Overtime(
            Scenario scenario,
            FaultScheduler faults,
            RequestLog requests,
            Supplier<Timeline> timeline,
            List<Host> hosts) {
        this.scenario = scenario;
        this.faults = faults;
        this.timeline = timeline;
        this.hosts = hosts;
        timeout = new RecoveryTimeout(scenario, faults);
        endNanos = faults.endNanos();
        changeNanos = endNanos;
        atEnd = ServiceHistory.shardsOf(timeline.get(), scenario.world(), faults, hosts);
        outages = new OpenOutages(atEnd, requests);
    }

    /// Reads the latest requests, and starts the probes if an outage is open. Call it on the event
    /// loop of the clients.
    public void watchClients(WorkloadRunner clients, long nowNanos) {
        outages.read(clients::canProbe);
        // A pause in the load would relieve the nodes, so such a run decides at once.
        isWaiting = !scenario.world().hasCapacity() && clients.isWaitingForWindow();
        if (isProbing) return;
        vacancies = outages.vacanciesIn(atEnd);
        isProbing =
                (isOpen() || (isWaiting && nowNanos - endNanos >= SLOW_NANOS))
                        && (faults.hasExpiringFault() || !isOverloaded());
        if (isProbing) clients.probe(!dependsOnLoad());
    }

    /// Returns whether the faults and the clients must stay.
    public boolean goesOn(long nowNanos) {
        if (!isProbing) return isWaiting;
        boolean isLooking = nowNanos >= nextLookNanos;
        boolean isStuck = isLooking && look(nowNanos);
        if (!isOpen() && !isWaiting)
            return scenario.world().hasCapacity()
                    && nowNanos - lastOpenNanos < EarlyEnd.RECOVERY_NANOS;
        lastOpenNanos = nowNanos;
        if (isStuck) stuckNanos = endNanos + (nowNanos - endNanos) / 2;
        return !isStuck && !(isLooking && givesUp(nowNanos));
    }

    /// See [ServiceHistory#of].
    public long stuckNanos() {
        return stuckNanos;
    }

    /// The many clients of a busy service fail now and then, which the judge of recoveries weighs.
    private boolean isOpen() {
        return !vacancies.isEmpty()
                || outages.hasFailingRange()
                || (outages.hasFailingClient() && !scenario.world().hasCapacity());
    }

    /// Updates the vacancies, and returns whether nothing can end an outage any more. That reads
    /// the whole event log, so the intervals grow.
    private boolean look(long nowNanos) {
        nextLookNanos = nowNanos + Math.max(MIN_LOOK_NANOS, (nowNanos - endNanos) / 8);
        Timeline history = timeline.get();
        vacancies =
                outages.vacanciesIn(
                        ServiceHistory.shardsOf(history, scenario.world(), faults, hosts));
        long hits = countLimitedHits();
        if (faults.hasExpiringFault() || hits > countedHits) changeNanos = nowNanos;
        countedHits = hits;

        Duration time = timeout.ofOutage(vacancies, history);
        if (vacancies.isEmpty() && outages.hasFailingRange() && !hosts.isEmpty())
            time = time.plus(timeout.ofDeadConnections());
        long deadline = Math.max(changeNanos, faults.lastChangeNanos()) + time.toNanos();
        long workEndNanos =
                vacancies.stream()
                        .filter(each -> each.fromNanos() < deadline && isPassing(each))
                        .mapToLong(each -> Math.min(each.untilNanos(), nowNanos))
                        .max()
                        .orElse(0);
        return nowNanos >= Math.max(deadline, workEndNanos + time.toNanos());
    }

    /// Counts the requests that have used up client faults with `times`.
    private long countLimitedHits() {
        return faults.attempts().stream()
                .map(Attempt::injection)
                .filter(each -> isLimited(each.fault()))
                .mapToLong(Injection::hits)
                .sum();
    }

    private static boolean isLimited(Fault fault) {
        return fault instanceof Fault.Client(var rule) && rule.times() != ClientFaultRule.UNLIMITED;
    }

    private boolean isPassing(Vacancy vacancy) {
        int port = Integer.parseInt(vacancy.master());
        return PASSING_CAUSES.contains(vacancy.cause())
                && faults.attempts().stream()
                        .filter(each -> faults.endNanosOf(each) == ShardHistory.OPEN)
                        .map(Attempt::injection)
                        .filter(each -> each.target().ports().contains(port))
                        .map(Injection::fault)
                        .noneMatch(
                                each -> each instanceof Fault.Pause || each instanceof Fault.Busy);
    }

    /// Returns whether the run stops although an outage may still end. A simulated run does so only
    /// late, so that its limits nearly never change its history.
    private boolean givesUp(long nowNanos) {
        long quietNanos = nowNanos - Math.max(changeNanos, faults.lastChangeNanos());
        if (isOverloaded() && quietNanos >= EarlyEnd.RECOVERY_NANOS) return true;
        Duration time = Duration.ofNanos(nowNanos - endNanos);
        // The latest probes have no result yet, and may have been rare.
        Duration proven = time.minus(time.dividedBy(10)).minus(timeout.ofClients());
        Reading outage = Reading.atLeast((double) proven.toMillis(), "it has not ended");
        List<Limit> limits =
                scenario.criteria().limits().stream()
                        .filter(each -> OUTAGES.contains(each.metric()))
                        .toList();
        if (limits.stream().anyMatch(each -> isUndecidedBelow(each, outage))) return false;
        if (time.compareTo(hosts.isEmpty() ? MAX_REAL_TIME : MAX_VIRTUAL_TIME) >= 0) return true;
        if (limits.isEmpty() || !limits.stream().allMatch(Limit::isBrokenByOneRun)) return false;
        return hosts.isEmpty()
                || (faults.hasExpiringFault()
                        && time.compareTo(SettleTime.defaultOf(scenario.world())) > 0);
    }

    private static boolean isUndecidedBelow(Limit limit, Reading outage) {
        return limit.bound().judge(outage) == Judgement.UNDECIDED;
    }

    private boolean isOverloaded() {
        return scenario.world().hasCapacity() && hosts.stream().anyMatch(Host::isSaturated);
    }

    /// Returns whether fewer requests could end an outage, or prolong it.
    private boolean dependsOnLoad() {
        return scenario.world().hasCapacity()
                || scenario.world().hardware().bandwidth() > 0
                || faults.attempts().stream()
                        .filter(each -> faults.endNanosOf(each) > endNanos)
                        .map(each -> each.injection().fault())
                        .anyMatch(each ->
                                each instanceof Fault.Bandwidth
                                        || each instanceof Fault.SlowDisk
                                        || isLimited(each));
    }
}
