package hearsay.simulations.scenario;

import hearsay.simulations.eventlog.EventLogEntry;
import hearsay.simulations.eventlog.PlatformEvents;
import hearsay.simulations.fault.Fault;
import hearsay.simulations.nemesis.FaultScheduler;
import hearsay.simulations.nemesis.FaultScheduler.Attempt;
import hearsay.simulations.testbed.OperationState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// Decides for how long the window goes on after `lasts`, in any runtime: until every operation has
/// ended, or has stopped making progress. The clients keep their rate, and their requests count.
public final class WindowExtension {
    private static final long LOOK_NANOS = 1_000_000_000;

    /// A step of a rolling restart waits for a handover, an exit and a sync, by default for 60 s
    /// each.
    private static final int WAITS_PER_RESTART = 3;

    private static final Duration RESTART_TIMEOUT = Duration.ofSeconds(60);

    /// The things that change while an operation advances.
    private record Progress(List<OperationState> states, long deletedPodCount) {}

    private final FaultScheduler faults;
    private final RecoveryTimeout timeout;
    private final Supplier<List<EventLogEntry>> entries;
    private Progress progress = new Progress(List.of(), 0);
    private long progressNanos;
    private long nextLookNanos;

    /// @param entries returns the event log so far
    public WindowExtension(
            Scenario scenario, FaultScheduler faults, Supplier<List<EventLogEntry>> entries) {
        this.faults = faults;
        this.entries = entries;
        timeout = new RecoveryTimeout(scenario, faults);
    }

    /// Operations that random faults begin may come at any time, so no run waits for them.
    public boolean goesOn(long nowNanos) {
        List<Map.Entry<Attempt, OperationState>> unfinished =
                faults.operations().entrySet().stream()
                        .filter(each -> !(each.getKey().scheduled().fault() instanceof Fault.Random))
                        .filter(each -> each.getValue().status() == OperationState.Status.UNFINISHED)
                        .toList();
        if (unfinished.isEmpty()) return false;
        if (nowNanos < nextLookNanos) return true;
        nextLookNanos = nowNanos + LOOK_NANOS;
        List<EventLogEntry> log = entries.get();
        var latest =
                new Progress(
                        unfinished.stream().map(Map.Entry::getValue).toList(),
                        log.stream().filter(each -> each.is(PlatformEvents.POD_DELETED)).count());
        if (!latest.equals(progress) || faults.hasExpiringFault()) progressNanos = nowNanos;
        progress = latest;
        Duration allowed =
                unfinished.stream()
                        .map(each -> pausesOf(each.getKey().injection().fault()))
                        .reduce(timeout.ofNodes(log), Duration::plus);
        return nowNanos - progressNanos < allowed.toNanos();
    }

    /// Returns the time for which an operation may wait on purpose between two of its steps.
    private static Duration pausesOf(Fault operation) {
        return switch (operation) {
            case Fault.RollingRestart restart ->
                    restart.runbook()
                            .timeout()
                            .orElse(RESTART_TIMEOUT)
                            .plus(restart.gap())
                            .multipliedBy(WAITS_PER_RESTART)
                            .plus(restart.down());
            case Fault.Reshard reshard ->
                    reshard.hold().map(Fault.Reshard.MigrationHold::length).orElse(Duration.ZERO);
            default -> Duration.ZERO;
        };
    }
}
