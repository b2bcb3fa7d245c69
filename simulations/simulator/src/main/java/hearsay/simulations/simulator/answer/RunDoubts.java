package hearsay.simulations.simulator.answer;

import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.invariant.Invariants;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.judge.recovery.Margin;
import hearsay.simulations.simulator.judge.recovery.RecoverySummary;
import hearsay.simulations.simulator.run.RunResult;
import hearsay.simulations.simulator.world.doubt.Doubt;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Collects the doubts about one run: those of its world, and those that its checks leave.
final class RunDoubts {
    private static final Doubt UNANSWERED_ATTEMPTS =
            Kind.HIDDEN_LOSS.of(
                    "Later writes to the same keys may hide lost writes. To count losses exactly, use kind = sets.");

    private RunDoubts() {}

    static List<Doubt> of(RunResult run) {
        List<Doubt> doubts = new ArrayList<>(run.doubts());
        run.unobservedFault().map(RunDoubts::unobservedFault).ifPresent(doubts::add);
        List<Doubt> hiddenLosses = findHiddenLosses(run);
        doubts.addAll(hiddenLosses);
        if (run.load().filter(load -> hasNarrowMargin(load.summary())).isPresent())
            doubts.add(
                    Kind.NARROW_MARGIN.of(
                            "The service is not shown to recover with %s %% less capacity. Choose a setting with more margin."
                                    .formatted(Margin.NARROW_PERCENT)));
        String scale = Integer.toString(run.scale());
        if (run.scale() > 1) doubts.add(Kind.SCALED_LOAD.about(scale, describeScale(scale)));
        doubts.addAll(findUncheckedInvariants(run, !hiddenLosses.isEmpty()));
        return doubts;
    }

    static String describeScale(String scale) {
        return "The load is scaled: each simulated request stands for %s, so counts are estimates."
                .formatted(scale);
    }

    private static boolean hasNarrowMargin(RecoverySummary recovery) {
        return recovery.worst().serves() && recovery.margin().filter(Margin::isNarrow).isPresent();
    }

    private static List<Doubt> findHiddenLosses(RunResult run) {
        List<Doubt> doubts = new ArrayList<>();
        if (isPositive(MetricId.AMBIGUOUS_KEYS, run)
                && isPositive(MetricId.ACKNOWLEDGED_WRITES, run)) doubts.add(UNANSWERED_ATTEMPTS);
        if (isPositive(MetricId.UNREADABLE_KEYS, run)
                && !MetricId.LOST_WRITES.read(run.metrics()).isExact())
            doubts.add(
                    Kind.HIDDEN_LOSS.about(
                            MetricId.UNREADABLE_KEYS.name(),
                            "%s keys could not be read back, so their acknowledged writes may be lost. Let their shard recover before the run ends."
                                    .formatted(
                                            Unit.COUNT.format(
                                                    MetricId.UNREADABLE_KEYS
                                                            .find(run.metrics())
                                                            .orElseThrow()))));
        if (isPositive(MetricId.EVICTED_OR_LOST, run))
            doubts.add(
                    Kind.HIDDEN_LOSS.of(
                            "Evictions may hide lost writes. To count losses exactly, raise maxmemory."));
        return doubts;
    }

    /// @param hidesLoss whether another doubt already covers the acknowledged writes
    private static List<Doubt> findUncheckedInvariants(RunResult run, boolean hidesLoss) {
        Set<String> neverChecked = new LinkedHashSet<>(run.scenario().uncheckedInvariants());
        Map<String, String> namesByReason = new LinkedHashMap<>();
        for (InvariantResult result : run.verdicts()) {
            if (!(result instanceof InvariantResult.NotObservable hidden)) continue;
            String name = hidden.invariant().name();
            if (hidden.inEveryRun() || neverChecked.contains(name)) neverChecked.add(name);
            else if (!hidesLoss || !hidden.invariant().equals(Invariants.ACKNOWLEDGED_WRITES))
                namesByReason.merge(
                        run.eventLog().names().replaceIds(hidden.reason()),
                        name,
                        (first, next) -> first + ", " + next);
        }
        List<Doubt> doubts = new ArrayList<>();
        namesByReason.forEach((reason, names) ->
                doubts.add(
                        Kind.UNCHECKED_INVARIANT.about(
                                names,
                                "A run could not check %s, because %s. If you rely on that check, use a scenario without this cause."
                                        .formatted(names, reason))));
        if (!neverChecked.isEmpty())
            doubts.add(
                    Kind.REAL_SERVERS.of(
                            "Not checked on real servers: "
                                    + String.join(", ", neverChecked)
                                    + "."));
        return doubts;
    }

    private static Doubt unobservedFault(String fault) {
        return Kind.UNOBSERVED_FAULT.about(
                fault,
                "The clients had stopped before the fault '%s', so no outage could be measured for it."
                        .formatted(fault));
    }

    private static boolean isPositive(MetricId metric, RunResult run) {
        return metric.find(run.metrics()).orElse(0) > 0;
    }
}
