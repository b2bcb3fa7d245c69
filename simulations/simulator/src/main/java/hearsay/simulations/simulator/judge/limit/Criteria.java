package hearsay.simulations.simulator.judge.limit;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.faults.syntax.ScenarioSection;
import hearsay.simulations.faults.text.TextFileReader;
import hearsay.simulations.simulator.world.doubt.Doubt.Kind;
import hearsay.simulations.simulator.world.doubt.Doubt.Level;
import hearsay.simulations.simulator.world.doubt.StrictMode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// The rules by which the runs of a scenario are judged together. They change no run.
///
/// @param confidence with which the seeds must establish each limit; empty to judge only the runs
///   that were made
/// @param isStrict whether a warning makes the answer undecided
/// @param accepted the warnings that strict mode allows
/// @param isReplay whether the run is one seed of a campaign, which cannot speak for the others
public record Criteria(
        List<Limit> limits,
        OptionalDouble confidence,
        boolean isStrict,
        List<Kind> accepted,
        boolean isReplay) {

    public static final Criteria NONE =
            new Criteria(List.of(), OptionalDouble.empty(), false, List.of());

    public Criteria {
        limits = List.copyOf(limits);
        accepted = accepted.stream().distinct().sorted().toList();
    }

    public Criteria(
            List<Limit> limits, OptionalDouble confidence, boolean isStrict, List<Kind> accepted) {
        this(limits, confidence, isStrict, accepted, false);
    }

    /// Reads the top level of a scenario, and reports mistakes to its errors.
    public static Criteria read(ScenarioSection root) {
        return new Criteria(
                readEach(root, "limits", Limit::parse),
                root.read("confidence", OptionalDouble.empty(), Criteria::parseConfidence),
                root.flag("strict", false),
                readEach(root, "accept", Kind::parseWarning));
    }

    private static <T> List<T> readEach(
            ScenarioSection root, String key, Function<String, T> parser) {
        List<T> values = new ArrayList<>();
        for (String text : root.lines(key)) {
            try {
                values.add(parser.apply(text));
            } catch (IllegalArgumentException e) {
                root.errors().add(root.originOf(key), key + ": " + e.getMessage());
            }
        }
        return values;
    }

    /// Parses `95%`, `95` or `0.95`.
    public static OptionalDouble parseConfidence(String text) {
        double number =
                Quantities.parseNumber(
                        TextFileReader.withPlainSpaces(text).strip().replaceFirst("%$", ""));
        double level =
                text.contains("%") || number > 1
                        ? BigDecimal.valueOf(number).movePointLeft(2).doubleValue()
                        : number;
        if (level > 0.5 && level < 1) return OptionalDouble.of(level);
        throw new IllegalArgumentException(
                "'%s' is not a confidence; expected more than 50%% and less than 100%%, as in 95%%"
                        .formatted(text));
    }

    /// Adds the limits of other criteria, whose options take precedence.
    public Criteria with(Criteria other) {
        return new Criteria(
                Stream.concat(limits.stream(), other.limits.stream()).distinct().toList(),
                other.confidence.isPresent() ? other.confidence : confidence,
                isStrict || other.isStrict,
                Stream.concat(accepted.stream(), other.accepted.stream()).toList(),
                isReplay || other.isReplay);
    }

    public Criteria withLimits(List<Limit> newLimits) {
        return new Criteria(newLimits, confidence, isStrict, accepted, isReplay);
    }

    public Criteria withoutConfidence() {
        return new Criteria(limits, OptionalDouble.empty(), isStrict, accepted, isReplay);
    }

    /// Returns each default, unless one of these limits bounds the same side of its metric.
    public List<Limit> withoutReplaced(List<Limit> defaults) {
        return defaults.stream().filter(limit -> !replaces(limit)).toList();
    }

    private boolean replaces(Limit other) {
        return limits.stream()
                .anyMatch(limit ->
                        limit.metric().equals(other.metric())
                                && limit.bound().excludesHighValues()
                                        == other.bound().excludesHighValues());
    }

    /// Returns criteria under which no warning changes an outcome.
    public Criteria lenient() {
        return new Criteria(limits, confidence, false, accepted, isReplay);
    }

    /// Applies the strict mode of the environment.
    public Criteria withRequestedStrictness() {
        return new Criteria(
                limits, confidence, isStrict || StrictMode.isRequested(), accepted, isReplay);
    }

    public Criteria forReplay() {
        return new Criteria(limits, confidence, isStrict, accepted, true);
    }

    /// Returns whether a doubt of this kind prevents a pass.
    public boolean rejects(Kind kind) {
        return isStrict && kind.level() == Level.WARNING && !accepted.contains(kind);
    }

    /// Returns the options that are set, as a scenario writes them.
    public SortedMap<String, String> options() {
        SortedMap<String, String> options = singleValuedOptions();
        if (!accepted.isEmpty())
            options.put("accept", accepted.stream().map(Kind::keyword).toList().toString());
        return options;
    }

    private SortedMap<String, String> singleValuedOptions() {
        SortedMap<String, String> options = new TreeMap<>();
        confidence.ifPresent(level -> options.put("confidence", Double.toString(level)));
        if (isStrict) options.put("strict", "true");
        return options;
    }

    public List<String> toArguments() {
        List<String> arguments = new ArrayList<>();
        limits.forEach(limit -> arguments.addAll(List.of("--limit", limit.text())));
        accepted.forEach(kind -> arguments.add("--accept=" + kind.keyword()));
        singleValuedOptions().forEach((name, value) -> arguments.add("--" + name + "=" + value));
        return arguments;
    }
}
