package hearsay.simulations.dev.experiment.compare;

import hearsay.simulations.observer.timeline.Span;
import hearsay.simulations.observer.timeline.StateKind;
import hearsay.simulations.simulator.answer.Harm;
import hearsay.simulations.simulator.experiment.runner.SeedResult;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.RunResult;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// A run, with the symptoms that the model and a binary should have equally often.
///
/// @param states see [#statesOf]
record ComparedRun(SeedResult result, List<String> states) {
    static final String LOST_WRITES = "writes are lost";

    /// The symptoms that a real server's log shows as reliably as the model's events.
    private static final Set<StateKind> REACHED =
            EnumSet.of(
                    StateKind.SYNCING,
                    StateKind.REFUSING,
                    StateKind.SAVE_FAILING,
                    StateKind.CONVICTS,
                    StateKind.TILT);

    private static final Set<StateKind> LASTING =
            EnumSet.of(StateKind.DOWN, StateKind.LINK_DOWN, StateKind.REFUSING);

    /// A state that is younger at the end may be about to pass.
    private static final long LASTING_NANOS = 1_500_000_000;

    /// Names the states that the timeline has reached, and those in which it ends.
    static List<String> statesOf(RunResult run) {
        long end = run.shards().healedNanos() - 1;
        List<String> states = new ArrayList<>();
        for (Span<?> change : run.service().changes()) {
            // A server that exits at once may log its failed write or not.
            if (REACHED.contains(change.kind()) && change.untilNanos() > change.fromNanos())
                states.add(change.kind().keyword());
            if (LASTING.contains(change.kind())
                    && change.isActiveAt(end)
                    && change.fromNanos() < end - LASTING_NANOS)
                states.add(change.kind().keyword() + " at the end");
        }
        return states.stream().distinct().toList();
    }

    List<String> traits() {
        List<String> traits = new ArrayList<>(states);
        for (var verdict : result.failedVerdicts())
            traits.add(
                    verdict.invariant().name()
                            + (verdict instanceof InvariantResult.Violated
                                    ? " is violated"
                                    : " is undecided"));
        if (result.hasGap()) traits.add("undecided");
        if (MetricId.LOST_WRITES.find(result.metrics()).orElse(0) > 0) traits.add(LOST_WRITES);
        result.runSummary().stream()
                .flatMap(summary -> summary.harms().stream())
                .map(Harm::kind)
                .filter(kind -> kind.isSerious() && kind != Harm.Kind.LOST_WRITES)
                .forEach(kind -> traits.add(kind.label().toLowerCase(Locale.ROOT)));
        for (int count = 1; count <= MetricId.FAILOVERS.find(result.metrics()).orElse(0); count++)
            traits.add(count == 1 ? "a failover" : count + " or more failovers");
        return traits;
    }
}
