package hearsay.simulations.simulator.run;

import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.nemesis.FaultScheduler;
import hearsay.simulations.faults.nemesis.FaultScheduler.Attempt;
import hearsay.simulations.faults.testbed.OperationState;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.run.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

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

    private final Scenario scenario;
    private final FaultScheduler faults;
    private final RecoveryTimeout timeout;
    private final Supplier<Timeline> timeline;
    private Progress progress = new Progress(List.of(), 0);
    private long progressNanos;
    private long nextLookNanos;

    /// Under a capacity, the service needs some time after an operation to show that it recovers.
    private long minEndNanos;

    /// @param timeline returns the history so far
    public WindowExtension(Scenario scenario, FaultScheduler faults, Supplier<Timeline> timeline) {
        this.scenario = scenario;
        this.faults = faults;
        this.timeline = timeline;
        timeout = new RecoveryTimeout(scenario, faults);
    }

    public boolean goesOn(long nowNanos) {
        List<Map.Entry<Attempt, OperationState>> unfinished =
                faults.operations().entrySet().stream()
                        .filter(each -> isAwaited(each.getKey(), each.getValue()))
                        .toList();
        if (unfinished.isEmpty()) return nowNanos < minEndNanos;
        if (scenario.world().hasCapacity()) minEndNanos = nowNanos + EarlyEnd.RECOVERY_NANOS;
        if (nowNanos < nextLookNanos) return true;
        nextLookNanos = nowNanos + LOOK_NANOS;
        Timeline history = timeline.get();
        var latest =
                new Progress(
                        unfinished.stream().map(Map.Entry::getValue).toList(),
                        history.all(State.Deleted.class).size());
        if (!latest.equals(progress) || faults.hasExpiringFault()) progressNanos = nowNanos;
        progress = latest;
        return unfinished.stream()
                .map(each -> longestStepOf(each.getKey().injection().fault(), history))
                .anyMatch(time -> nowNanos - progressNanos < time.toNanos());
    }

    /// Operations that random faults begin may come at any time, so no run waits for them.
    private static boolean isAwaited(Attempt attempt, OperationState state) {
        return state.status() == OperationState.Status.UNFINISHED
                && !(attempt.scheduled().fault() instanceof Fault.Random);
    }

    private Duration longestStepOf(Fault operation, Timeline history) {
        // While all pods are ready, an operation on them waits for no node.
        if (operation instanceof Fault.OnPods && areAllPodsReady(history))
            return timeout.ofReadyPods();
        return timeout.ofNodes(history).plus(pausesOf(operation));
    }

    private static boolean areAllPodsReady(Timeline history) {
        return Stream.of(State.Unready.class, State.Deleted.class)
                .flatMap(type -> history.all(type).stream())
                .allMatch(span -> span.untilNanos() != Span.OPEN);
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
