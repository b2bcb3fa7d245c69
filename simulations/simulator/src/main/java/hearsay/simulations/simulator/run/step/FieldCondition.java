package hearsay.simulations.simulator.run.step;

import hearsay.gossip.model.SlotSet;
import hearsay.node.keyspace.Glob;
import hearsay.simulations.faults.fault.Fault;
import hearsay.simulations.faults.syntax.SpellingSuggester;
import hearsay.simulations.observer.protocol.FieldType;
import hearsay.simulations.observer.protocol.Occurrence;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// A condition on one field, from `with { … }`.
///
/// ```
/// epoch = "> old"             numbers: <, <=, >, >=, and a saved name with + or -
/// flags = "pfail, not fail"   sets: each part must hold
/// master = "7003 or 7004"
/// slots = 0-99                the set contains these; with 'not', none of them
/// reason = "*already voted*"  text: a glob pattern
/// ```
public record FieldCondition(String field, String text) {

    private static final String NOT = "not ";
    private static final Pattern COMPARISON =
            Pattern.compile("([<>]?=?)\\s*(-?\\d{1,18}|[a-z][\\w-]*)(?:\\s+([+-])\\s*(\\d{1,9}))?");

    private record Clause(boolean isNegated, List<String> alternatives) {}

    private List<Clause> clauses() {
        boolean isText = FieldType.of(field) == FieldType.TEXT;
        return (isText ? Stream.of(text) : Stream.of(text.split(",", -1)).map(String::strip))
                .map(part -> {
                    String rest =
                            part.startsWith(NOT) ? part.substring(NOT.length()).strip() : part;
                    return new Clause(
                            part.startsWith(NOT),
                            isText ? List.of(rest) : List.of(rest.split("\\s+or\\s+")));
                })
                .toList();
    }

    /// Rejects a condition that could never hold, which would make a `never` pass.
    ///
    /// @param saved the type of each value that earlier steps save
    /// @param words the words that the field can have in this world
    public void validate(Map<String, FieldType> saved, List<String> nodes, List<String> words) {
        FieldType type = FieldType.of(field);
        List<String> names =
                saved.keySet().stream().filter(name -> saved.get(name) == type).toList();
        for (Clause clause : clauses())
            for (String term : clause.alternatives) {
                if (names.contains(term)) continue;
                switch (type) {
                    case NUMBER -> {
                        Matcher comparison = COMPARISON.matcher(term);
                        if (!comparison.matches()
                                || !(comparison.group(2).matches("-?\\d+")
                                        || names.contains(comparison.group(2))))
                            throw new IllegalArgumentException(
                                    "'%s' is not a comparison; expected a number or a saved one, as in 7, \"> 7\" or \"old + 1\""
                                            .formatted(term));
                    }
                    case NODES ->
                            requireOneOf(
                                    term, Stream.concat(nodes.stream(), names.stream()).toList());
                    case WORDS -> requireOneOf(term, words);
                    case SLOTS -> {
                        var _ = parseSlots(term);
                    }
                    case TEXT -> {}
                }
            }
    }

    private static void requireOneOf(String term, List<String> choices) {
        if (!choices.contains(term))
            throw new IllegalArgumentException(
                    "unknown value '%s'; expected %s"
                            .formatted(term, SpellingSuggester.formatChoices(term, choices)));
    }

    /// A field that is absent, as for a node that is unknown, meets no condition.
    boolean holdsFor(Occurrence occurrence, Map<String, String> saved) {
        String actual = occurrence.fields().get(field);
        return actual != null && holdsFor(actual, saved);
    }

    /// Returns the values and comparisons that the condition has.
    public List<String> terms() {
        return clauses().stream()
                .flatMap(clause -> clause.alternatives.stream())
                .distinct()
                .toList();
    }

    /// Returns whether some value meets the condition. It is enough to try those near its terms.
    public boolean canHold(Map<String, String> saved) {
        Stream<String> values =
                switch (FieldType.of(field)) {
                    case NUMBER ->
                            terms().stream()
                                    .mapToLong(term -> boundOf(parseComparison(term), saved))
                                    .flatMap(bound -> LongStream.of(0, bound - 1, bound, bound + 1))
                                    .filter(number -> number >= 0 || field.equals("offset"))
                                    .mapToObj(Long::toString);
                    case NODES, WORDS -> elementsToTry(saved);
                    case SLOTS -> Stream.of(FieldType.NONE, allowedSlots(saved));
                    case TEXT -> Stream.empty();
                };
        return FieldType.of(field) == FieldType.TEXT
                ? !text.equals(NOT + "*")
                : values.anyMatch(value -> holdsFor(value, saved));
    }

    private Stream<String> elementsToTry(Map<String, String> saved) {
        List<String> elements =
                new ArrayList<>(
                        FieldType.of(field) == FieldType.WORDS
                                ? FieldType.wordsOf(field)
                                : List.of("another-node"));
        terms().forEach(term ->
                elements.addAll(List.of(saved.getOrDefault(term, term).split(" "))));
        if (!FieldType.hasSeveralValues(field)) return elements.stream();
        elements.removeAll(negatedTerms(saved));
        elements.removeIf(FieldType.NONE::equals);
        return Stream.of(FieldType.NONE, String.join(" ", elements));
    }

    private String allowedSlots(Map<String, String> saved) {
        SlotSet allowed = SlotSet.ALL;
        for (String term : negatedTerms(saved)) allowed = allowed.minus(parseSlots(term));
        return FieldType.format(allowed);
    }

    private List<String> negatedTerms(Map<String, String> saved) {
        return clauses().stream()
                .filter(Clause::isNegated)
                .flatMap(clause -> clause.alternatives.stream())
                .map(term -> saved.getOrDefault(term, term))
                .toList();
    }

    private boolean holdsFor(String actual, Map<String, String> saved) {
        return clauses().stream()
                .allMatch(clause ->
                        clause.isNegated
                                != clause.alternatives.stream()
                                        .anyMatch(term ->
                                                matches(term, actual, saved, clause.isNegated)));
    }

    private boolean matches(
            String term, String actual, Map<String, String> saved, boolean isOverlapEnough) {
        String expected = saved.getOrDefault(term, term);
        return switch (FieldType.of(field)) {
            case NUMBER -> compare(Long.parseLong(actual), term, saved);
            case NODES, WORDS ->
                    List.of(actual.split(" ")).containsAll(List.of(expected.split(" ")));
            case SLOTS -> {
                SlotSet wanted = parseSlots(expected);
                SlotSet common = wanted.intersection(parseSlots(actual));
                if (wanted.isEmpty()) yield actual.equals(FieldType.NONE);
                yield isOverlapEnough ? !common.isEmpty() : common.equals(wanted);
            }
            case TEXT ->
                    saved.containsKey(term) ? expected.equals(actual) : matchesGlob(term, actual);
        };
    }

    public static boolean matchesGlob(String pattern, String actual) {
        return pattern.equals("*")
                || Glob.matches(
                        pattern.getBytes(StandardCharsets.UTF_8),
                        actual.getBytes(StandardCharsets.UTF_8));
    }

    private static MatchResult parseComparison(String term) {
        return COMPARISON.matcher(term).results().findFirst().orElseThrow();
    }

    private static long boundOf(MatchResult comparison, Map<String, String> saved) {
        long base = Long.parseLong(saved.getOrDefault(comparison.group(2), comparison.group(2)));
        return comparison.group(3) == null
                ? base
                : base + Long.parseLong(comparison.group(3) + comparison.group(4));
    }

    private static boolean compare(long actual, String term, Map<String, String> saved) {
        MatchResult parts = parseComparison(term);
        long expected = boundOf(parts, saved);
        String operator = parts.group(1);
        if (actual == expected) return operator.isEmpty() || operator.endsWith("=");
        return operator.startsWith(actual < expected ? "<" : ">");
    }

    private static SlotSet parseSlots(String ranges) {
        SlotSet slots = SlotSet.EMPTY;
        if (ranges.equals(FieldType.NONE)) return slots;
        for (String each : ranges.split(" +", -1)) {
            var range = Fault.Reshard.parse(each);
            slots = slots.withRange(range.first(), range.last());
        }
        return slots;
    }
}
