package hearsay.simulations.claims.claim.metric;

import hearsay.simulations.simulator.judge.invariant.StandardMetrics;
import hearsay.simulations.simulator.judge.limit.Aggregate;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Unit;
import hearsay.simulations.simulator.run.syntax.OldWords;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Resolves the metric names in a claim file.
///
/// Standard metrics and those of collectors are known in advance. Workers and measurements name
/// their own metrics, which are known once a run has reported them.
public final class MetricResolver {

    /// Matches the name of an error count, such as `MOVED errors`. Such a name is valid even if no
    /// run had that error.
    private static final Pattern ERROR_COUNT = Pattern.compile("[A-Z]+ errors");

    private final Map<String, MetricId> idsByName = new LinkedHashMap<>();
    private final Set<String> tallyNames = new HashSet<>();

    /// @param runs the runs of all trials so far
    public MetricResolver(List<MetricCollector> collectors, List<RunMetrics> runs) {
        for (MetricCollector collector : collectors) collector.ids().forEach(this::add);
        for (RunMetrics run : runs) {
            run.measurements().forEach(metric -> add(metric.id()));
            run.tallies().forEach(metric -> add(metric.id()));
            run.tallies().forEach(metric -> tallyNames.add(metric.name()));
        }
    }

    private void add(MetricId id) {
        idsByName.merge(
                id.name(), id, (first, second) -> second.unit() == Unit.COUNT ? first : second);
    }

    /// Resolves a name with an optional prefix. A metric whose own name starts like a prefix, such
    /// as `most keys of a slot`, takes precedence.
    public Optional<MetricQuery> resolve(String text) {
        for (Aggregate aggregate : Aggregate.candidatesFor(text)) {

            String name = OldWords.renameMetric(text.substring(aggregate.prefix().length()));
            if (idsByName.containsKey(name))
                return Optional.of(
                        new MetricQuery(aggregate, idsByName.get(name), tallyNames.contains(name)));
            Optional<MetricId> standard = StandardMetrics.parse(name);
            if (standard.isPresent())
                return standard.map(id -> new MetricQuery(aggregate, id, false));
            if (ERROR_COUNT.matcher(name).matches())
                return Optional.of(new MetricQuery(aggregate, MetricId.count(name), true));
        }
        return Optional.empty();
    }

    /// Returns the names that collectors and runs have added to the standard ones.
    public List<String> additionalNames() {
        return idsByName.keySet().stream()
                .filter(name -> StandardMetrics.parse(name).isEmpty())
                .toList();
    }
}
