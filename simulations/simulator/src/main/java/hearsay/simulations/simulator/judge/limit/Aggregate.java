package hearsay.simulations.simulator.judge.limit;

import hearsay.simulations.console.statistics.Sample;
import hearsay.simulations.simulator.judge.metric.Reading;
import java.util.List;
import java.util.OptionalDouble;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Combines the values of a metric in several runs. The word before the metric's name selects it:
/// `most`, `least`, `all` for the sum, `mean` or `share`, `median`, or a percentile such as `p99`.
///
/// @param prefix that word and a space; "" for the median
public record Aggregate(String prefix) {

    /// Stands for each run by itself, which only a [Limit] can judge.
    static final Aggregate EVERY_RUN = new Aggregate("every run ");

    public static final Aggregate MAXIMUM = new Aggregate("most ");
    public static final Aggregate MINIMUM = new Aggregate("least ");
    static final Aggregate SUM = new Aggregate("all ");

    private static final Pattern PREFIX =
            Pattern.compile("^(most|least|all|share|mean|median|p[1-9][0-9]?(\\.[0-9]{1,3})?) ");

    /// Returns the ways to read a text. The one without a prefix is first, because a metric's own
    /// name may start like one.
    public static List<Aggregate> candidatesFor(String text) {
        return Stream.concat(Stream.of(""), PREFIX.matcher(text).results().map(MatchResult::group))
                .map(Aggregate::new)
                .toList();
    }

    /// Combines at least one reading. No statistic falls when a value rises, so the ends of its
    /// range are the statistics of the ends.
    public Reading of(List<Reading> readings) {
        double[] seen =
                readings.stream()
                        .filter(Reading::isMeasured)
                        .mapToDouble(
                                reading -> reading.hasValue() ? reading.value() : reading.low())
                        .toArray();
        double low = of(Sample.of(readings, Reading::low));
        return Reading.between(
                seen.length == 0 ? Double.NaN : of(Sample.of(seen)),
                // The sum of an unknown time and an endless one is endless.
                Double.isNaN(low) ? Double.POSITIVE_INFINITY : low,
                of(Sample.of(readings, Reading::high)),
                readings.stream()
                        .map(Reading::why)
                        .filter(why -> !why.isEmpty())
                        .findFirst()
                        .orElse(""));
    }

    private double of(Sample sample) {
        return switch (prefix.strip()) {
            case "most" -> sample.max();
            case "least" -> sample.min();
            case "all" -> sample.sum();
            case "share", "mean" -> sample.mean();
            case "", "median" -> sample.median();
            default -> sample.percentile(percent());
        };
    }

    /// Returns the share of runs that lie below the result; empty unless it is the median or a
    /// percentile.
    public OptionalDouble quantile() {
        if (prefix.startsWith("p")) return OptionalDouble.of(percent() / 100);
        return name().equals("median") ? OptionalDouble.of(0.5) : OptionalDouble.empty();
    }

    /// Returns the usual name of the statistic.
    public String name() {
        return switch (prefix.strip()) {
            case "most" -> "maximum";
            case "least" -> "minimum";
            case "all" -> "sum";
            case "every run" -> "worst value";
            case "share" -> "mean";
            case "" -> "median";
            default -> prefix.strip();
        };
    }

    /// Returns the number of runs among which one is expected beyond the percentile.
    public int minRunCount() {
        return prefix.startsWith("p")
                ? (int) Math.ceil((float) (100 / Math.min(percent(), 100 - percent())))
                : 1;
    }

    private double percent() {
        return Double.parseDouble(prefix.substring(1));
    }
}
