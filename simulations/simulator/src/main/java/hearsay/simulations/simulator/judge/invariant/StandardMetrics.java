package hearsay.simulations.simulator.judge.invariant;

import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The metrics that any scenario can have, as opposed to those that its workers define.
public final class StandardMetrics {

    private StandardMetrics() {}

    /// Resolves a name from a user's file. Empty if no standard metric has that name.
    public static Optional<MetricId> parse(String name) {
        return all().stream().filter(id -> id.name().equals(name)).findFirst();
    }

    public static List<MetricId> all() {
        List<MetricId> all = new ArrayList<>(MetricId.constants());
        all.addAll(lossDetails());
        Invariants.all().forEach(invariant -> all.add(MetricId.violationsOf(invariant.name())));
        return all;
    }

    public static List<String> names() {
        return MetricId.constants().stream().map(MetricId::name).toList();
    }

    /// Returns the counts that accompany [MetricId#LOST_WRITES] only if they are not zero.
    public static List<MetricId> lossDetails() {
        return Stream.concat(
                        Stream.of(
                                MetricId.STALE_MASTER_WRITES,
                                MetricId.LOST_CONFIRMED_WRITES,
                                MetricId.UNREADABLE_KEYS,
                                MetricId.EVICTED_KEYS,
                                MetricId.EVICTED_OR_LOST,
                                MetricId.AMBIGUOUS_KEYS),
                        Incidents.LOSS_CAUSES.stream().map(MetricId::lostBy))
                .toList();
    }
}
