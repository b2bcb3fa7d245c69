package hearsay.simulations.simulator.judge.limit;

import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import hearsay.simulations.simulator.judge.metric.Unit;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A condition on a metric, such as `p99 outage < 8s`.
///
/// @param metric the metric's name, after the prefix of an [Aggregate]
/// @param comparison `>`, `<`, `>=`, `<=` or `=`
/// @param number the limit as it was written, without its suffix
/// @param limit in the unit that the suffix suggests, until [#on] names the metric
public record Bound(String metric, String comparison, String number, String suffix, double limit) {

    private static final Pattern SYNTAX =
            Pattern.compile(
                    "([^<>=!]+?) ?([<>]=?|=) ?(-?[0-9]*\\.?[0-9]+|[0-9]+\\.) ?([a-zA-Zµ]*|%)");

    /// @throws IllegalArgumentException if the text is not a bound
    public static Bound parse(String text) {
        String plain =
                TextFileReader.withPlainSpaces(text)
                        .strip()
                        .replaceAll("\\s+", " ")
                        .replace("==", "=")
                        .replaceAll("≤|=<", "<=")
                        .replaceAll("≥|=>", ">=");
        Matcher matcher = SYNTAX.matcher(plain);
        if (!matcher.matches())
            throw new IllegalArgumentException(
                    "'%s' is not a comparison; expected a metric and a bound, as in 'failover < 5000'"
                            .formatted(text));
        String number = matcher.group(3);
        String suffix = matcher.group(4).toLowerCase(Locale.ROOT);
        for (Unit unit : Unit.values())
            if (unit.parse(number, suffix).isPresent())
                return new Bound(
                        matcher.group(1),
                        matcher.group(2),
                        number,
                        suffix,
                        unit.parse(number, suffix).getAsDouble());
        throw new IllegalArgumentException(
                "'%s' is not a duration, a size or a percentage; expected an amount such as 5s, 4gb or 99%%"
                        .formatted(number + matcher.group(4)));
    }

    /// Reads the limit in the unit of a metric, which decides what `0.9` or `5m` means.
    ///
    /// @throws IllegalArgumentException if it has another unit
    public Bound on(MetricId id) {
        OptionalDouble value = id.unit().parse(number, suffix);
        if (value.isEmpty())
            throw new IllegalArgumentException(
                    "'%s %s %s%s' has the wrong unit for %s"
                            .formatted(metric, comparison, number, suffix, id.title()));
        return new Bound(metric, comparison, number, suffix, value.getAsDouble());
    }

    /// Compares a reading with this bound. Limits, claims, exhibits and Java all decide by this.
    public Judgement judge(Reading reading) {
        boolean holdsAtLow = holds(reading.low());
        boolean holdsAtHigh = holds(reading.high());
        if (holdsAtLow && holdsAtHigh) return Judgement.HOLDS;
        boolean spansLimit = reading.low() < limit && limit < reading.high();
        return holdsAtLow || holdsAtHigh || spansLimit ? Judgement.UNDECIDED : Judgement.FAILS;
    }

    private boolean holds(double value) {
        return switch (comparison) {
            case ">" -> value > limit;
            case "<" -> value < limit;
            case ">=" -> value >= limit;
            case "<=" -> value <= limit;
            default -> value == limit;
        };
    }

    public boolean excludesHighValues() {
        return !comparison.startsWith(">");
    }

    public boolean excludesLowValues() {
        return !comparison.startsWith("<");
    }
}
