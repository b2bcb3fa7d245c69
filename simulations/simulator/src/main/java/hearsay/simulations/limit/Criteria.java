package hearsay.simulations.limit;

import hearsay.simulations.doubt.Doubt.Kind;
import hearsay.simulations.doubt.StrictLevel;
import hearsay.simulations.fault.Quantities;
import hearsay.simulations.syntax.ScenarioSection;
import hearsay.simulations.text.Typography;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// The rules by which the runs of a scenario are judged together. They change no run.
///
/// @param confidence with which the seeds must establish each limit; empty to judge only the runs
///   that were made
/// @param accepted the warnings that fail no strict level
/// @param conclusive empty for the default of the caller
/// @param isReplay whether the run is one seed of a campaign, which cannot speak for the others
public record Criteria(
        List<Limit> limits,
        OptionalDouble confidence,
        StrictLevel strict,
        List<Kind> accepted,
        Optional<Conclusive> conclusive,
        boolean isReplay) {

    public static final Criteria NONE =
            new Criteria(List.of(), OptionalDouble.empty(), false, Optional.empty());

    public static final Criteria STRICT =
            new Criteria(List.of(), OptionalDouble.empty(), true, Optional.empty());

    public static final Criteria ALL_CONCLUSIVE =
            new Criteria(List.of(), OptionalDouble.empty(), false, Optional.of(Conclusive.ALL));

    /// The runs that must be conclusive for the whole to be.
    public enum Conclusive {
        ANY,
        ALL;

        public static Conclusive parse(String text) {
            for (Conclusive value : values())
                if (value.name().equalsIgnoreCase(text.strip())) return value;
            throw new IllegalArgumentException("'%s' is neither all nor any".formatted(text));
        }
    }

    public Criteria {
        limits = List.copyOf(limits);
        accepted = accepted.stream().distinct().sorted().toList();
    }

    public Criteria(
            List<Limit> limits,
            OptionalDouble confidence,
            StrictLevel strict,
            List<Kind> accepted,
            Optional<Conclusive> conclusive) {
        this(limits, confidence, strict, accepted, conclusive, false);
    }

    /// Creates criteria that accept no warning.
    public Criteria(
            List<Limit> limits,
            OptionalDouble confidence,
            boolean isStrict,
            Optional<Conclusive> conclusive) {
        this(
                limits,
                confidence,
                isStrict ? StrictLevel.STRICT : StrictLevel.OFF,
                List.of(),
                conclusive);
    }

    /// Reads the top level of a scenario, and reports mistakes to its errors.
    public static Criteria read(ScenarioSection root) {
        return new Criteria(
                readEach(root, "limits", Limit::parse),
                root.read("confidence", OptionalDouble.empty(), Criteria::parseConfidence),
                root.read("strict", StrictLevel.OFF, StrictLevel::parse),
                readEach(root, "accept", Kind::parseWarning),
                root.read(
                        "conclusive",
                        Optional.empty(),
                        text -> Optional.of(Conclusive.parse(text))));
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
                Quantities.parseNumber(Typography.toAscii(text).strip().replaceFirst("%$", ""));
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
                strict.max(other.strict),
                Stream.concat(accepted.stream(), other.accepted.stream()).toList(),
                other.conclusive.or(() -> conclusive),
                isReplay || other.isReplay);
    }

    public Criteria withLimits(List<Limit> newLimits) {
        return new Criteria(newLimits, confidence, strict, accepted, conclusive, isReplay);
    }

    public Criteria withoutConfidence() {
        return new Criteria(limits, OptionalDouble.empty(), strict, accepted, conclusive, isReplay);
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

    public Criteria atLeast(StrictLevel level) {
        return new Criteria(limits, confidence, strict.max(level), accepted, conclusive, isReplay);
    }

    /// Returns criteria under which no warning changes an outcome.
    public Criteria lenient() {
        return new Criteria(limits, confidence, StrictLevel.OFF, accepted, conclusive, isReplay);
    }

    /// Applies the level of the environment. Strict mode concerns only limits, so criteria without
    /// any stay as they are.
    public Criteria withRequestedLevel() {
        StrictLevel level = StrictLevel.requested();
        return level == StrictLevel.STRICT && limits.isEmpty() ? this : atLeast(level);
    }

    public Criteria forReplay() {
        return new Criteria(limits, confidence, strict, accepted, conclusive, true);
    }

    /// Returns whether a doubt of this kind prevents a pass.
    public boolean rejects(Kind kind) {
        return strict.rejects(kind) && !accepted.contains(kind);
    }

    public boolean needsAllConclusive() {
        return conclusive.equals(Optional.of(Conclusive.ALL));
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
        conclusive.ifPresent(runs -> options.put("conclusive", ScenarioSection.keyword(runs)));
        if (strict != StrictLevel.OFF)
            options.put("strict", strict == StrictLevel.ALL ? "all" : "true");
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
