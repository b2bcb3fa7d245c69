package hearsay.simulations.simulator.answer;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.State;
import hearsay.simulations.observer.timeline.StateKind;
import hearsay.simulations.observer.timeline.Timeline;
import hearsay.simulations.simulator.run.OperationResult;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.WorldPlan;
import java.util.List;
import java.util.Optional;

/// The outcome of upgrading nodes to another version.
///
/// @param count the nodes that run it at the end
/// @param nanos its duration; 0 if it was stopped
public record UpgradeOutcome(String version, int count, long nanos, Optional<Stop> stop) {

    /// An upgraded node did not work with the others.
    ///
    /// @param line the reason in its log, or ""
    public record Stop(String node, boolean hasStarted, String line, List<String> rolledBack) {}

    static Optional<UpgradeOutcome> of(RunResult result) {
        Timeline timeline = result.service().whole();
        var stopped = timeline.all(State.UpgradeStopped.class).stream().findFirst();
        long endNanos = stopped.map(Span::fromNanos).orElse(Span.OPEN);
        var steps =
                timeline.all(State.Upgraded.class).stream()
                        .filter(step -> step.fromNanos() < endNanos)
                        .toList();
        if (steps.isEmpty()) return Optional.empty();
        String version = steps.getLast().state().version();
        int count = (int) steps.stream().map(Span::subject).distinct().count();
        if (stopped.isEmpty())
            return Optional.of(
                            new UpgradeOutcome(
                                    version, count, durationNanos(timeline), Optional.empty()))
                    .filter(_ ->
                            result.operations().stream().allMatch(OperationResult::isCompleted));
        String node = stopped.get().subject();
        String line =
                timeline.all(node, State.SnapshotRefused.class).stream()
                        .filter(span -> span.beganIn(steps.getLast().fromNanos(), endNanos + 1))
                        .findFirst()
                        .map(span -> span.state().line())
                        .orElse("");
        var stop =
                new Stop(
                        node,
                        !timeline.isAt(endNanos - 1, node, State.Down.class),
                        line,
                        stopped.get().state().rolledBack());
        return Optional.of(
                new UpgradeOutcome(version, count - stop.rolledBack.size(), 0, Optional.of(stop)));
    }

    /// Measures from the first step until the last node is back, and in sync if it has a peer.
    private static long durationNanos(Timeline timeline) {
        long startNanos = Long.MAX_VALUE;
        long endNanos = 0;
        boolean awaitsSync = false;
        for (Span<?> span : timeline.spans()) {
            boolean isStart = span.kind() == StateKind.UP;
            boolean isSynced =
                    span.kind() == StateKind.FULLY_SYNCED
                            || span.kind() == StateKind.PARTIALLY_SYNCED;
            if (span.state() instanceof State.Upgraded || span.kind() == StateKind.DOWN)
                startNanos = Math.min(startNanos, span.fromNanos());
            if (isStart || (awaitsSync && isSynced)) {
                endNanos = span.fromNanos();
                awaitsSync = isStart;
            }
        }
        return endNanos - startNanos;
    }

    boolean aborted() {
        return stop.isPresent();
    }

    /// Returns a sentence that starts in lower case.
    String describe(WorldPlan world) {
        if (stop.isEmpty())
            return "%s%s %s %s now."
                    .formatted(
                            count == world.nodeCount() ? "all " : "",
                            Words.counted(count, "node"),
                            count == 1 ? "runs" : "run",
                            version);
        Stop why = stop.get();
        String problem = why.hasStarted ? "does not follow its master" : "does not start";
        return "the upgrade to %s stops after %s of %s nodes, and %s %s back to %s: %s %s."
                .formatted(
                        version,
                        count,
                        world.nodeCount(),
                        String.join(", ", why.rolledBack),
                        why.rolledBack.size() == 1 ? "goes" : "go",
                        world.directives()
                                .getOrDefault("hearsay-version", ServerVersion.DEFAULT.id()),
                        why.node,
                        why.line.isEmpty() ? problem : "logs \"" + why.line + "\"");
    }
}
