package hearsay.simulations.simulator.judge.limit;

import hearsay.simulations.faults.syntax.SpellingSuggester;
import hearsay.simulations.simulator.judge.invariant.StandardMetrics;
import hearsay.simulations.simulator.judge.metric.MetricId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads a limit in the forms that people type, such as `P99(outage) ≤ 1min`.
public final class LimitSyntax {

    private static final String STATISTIC =
            "(?<statistic>worst(?: case)?|most|max(?:imum)?|longest|highest|least|min(?:imum)?|shortest|lowest|all|sum|total|share|mean|avg|average|median|p100|p9{3,5}|p[1-9][0-9]?(?:\\.[0-9]{1,3})?)";

    private static final List<Pattern> FORMS =
            List.of(
                    Pattern.compile(STATISTIC + " (?:of )?(?<metric>.+)"),
                    Pattern.compile("(?<metric>.+) " + STATISTIC));

    // spotless:off
    private static final Map<String, MetricId> ALIASES = Map.of(
            "downtime",       MetricId.OUTAGE,
            "failover time",  MetricId.FAILOVER,
            "longest failover", MetricId.FAILOVER,
            "lost writes",    MetricId.LOST_WRITES,
            "p99 latency",    MetricId.P99_LATENCY,
            "p50 latency",    MetricId.MEDIAN_LATENCY,
            "median latency", MetricId.MEDIAN_LATENCY);
    // spotless:on

    private static final Map<String, MetricId> METRICS =
            StandardMetrics.all().stream()
                    .distinct()
                    .collect(Collectors.toMap(id -> toWords(id.name()), id -> id));

    private LimitSyntax() {}

    static Limit parse(String text) {
        Bound bound = Bound.parse(text);
        Parts parts = split(bound);
        return create(text, parts.statistic, parseMetric(parts.metric), bound);
    }

    /// The words before the comparison of a limit, in lower case.
    ///
    /// @param statistic "" if there is none
    public record Parts(String statistic, String metric) {}

    public static Parts split(Bound bound) {
        String words =
                toWords(bound.metric())
                        .replaceAll("([0-9.]+)(?:st|nd|rd|th) percentile", "p$1")
                        .replaceAll("\\bp (?=[0-9])", "p")
                        .replaceAll(
                                "^(?:worst (?:case )?)?(?:worst|max|maximum|longest) latency$",
                                "worst latency longest");
        // A metric's own name may start or end like a statistic.
        if (findMetric(words).isEmpty())
            for (Pattern form : FORMS) {
                Matcher parts = form.matcher(words);
                if (parts.matches())
                    return new Parts(parts.group("statistic"), parts.group("metric"));
            }
        return new Parts("", words);
    }

    /// @throws IllegalArgumentException if no standard metric has this name
    public static MetricId parseMetric(String name) {
        return findMetric(toWords(name))
                .orElseThrow(() ->
                        new IllegalArgumentException(
                                "unknown metric '%s'; expected %s"
                                        .formatted(name, suggestionsFor(name))));
    }

    private static String suggestionsFor(String name) {
        return name.contains("latency")
                ? "'latency median', 'latency p99' or 'latency longest'"
                : SpellingSuggester.formatChoices(name, StandardMetrics.names());
    }

    private static Optional<MetricId> findMetric(String words) {
        return Optional.ofNullable(METRICS.get(words))
                .or(() -> Optional.ofNullable(ALIASES.get(words)));
    }

    private static String toWords(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[-_():, ]++|\\.(?![0-9])", " ").strip();
    }

    private static Limit create(String text, String statistic, MetricId metric, Bound bound) {
        Bound onMetric = bound.on(metric);
        // Here the sum is weaker than what most readers would expect.
        if (statistic.equals("all") && onMetric.excludesLowValues() && !isZeroAtMost(onMetric))
            throw new IllegalArgumentException(
                    "'%s' is ambiguous; write sum in place of all, or leave the word out for every run"
                            .formatted(text.strip()));
        return new Limit(
                text.strip(),
                statistic.isEmpty() ? everyRun(onMetric) : aggregateOf(statistic, metric),
                metric,
                onMetric);
    }

    /// Returns the statistic that meets a bound only if every run does.
    private static Aggregate everyRun(Bound bound) {
        if (!bound.excludesLowValues() || isZeroAtMost(bound)) return Aggregate.MAXIMUM;
        return bound.excludesHighValues() ? Aggregate.EVERY_RUN : Aggregate.MINIMUM;
    }

    private static boolean isZeroAtMost(Bound bound) {
        return bound.excludesHighValues() && bound.limit() == 0;
    }

    private static Aggregate aggregateOf(String statistic, MetricId metric) {
        return switch (statistic) {
            case "worst", "worst case" ->
                    metric.isLowWorse() ? Aggregate.MINIMUM : Aggregate.MAXIMUM;
            case "max", "maximum", "longest", "highest", "p100" -> Aggregate.MAXIMUM;
            case "min", "minimum", "shortest", "lowest" -> Aggregate.MINIMUM;
            case "sum", "total" -> Aggregate.SUM;
            case "avg", "average" -> new Aggregate("mean ");
            default -> new Aggregate(statistic.replaceFirst("^p999", "p99.9") + " ");
        };
    }
}
