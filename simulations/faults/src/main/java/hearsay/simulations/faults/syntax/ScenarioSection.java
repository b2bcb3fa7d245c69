package hearsay.simulations.faults.syntax;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import hearsay.simulations.faults.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// An object in braces in a scenario file. The parser requests keys one by one; keys that were
/// never requested are reported as unknown on close. Errors are collected, and parsing continues
/// with a default value.
public final class ScenarioSection {

    private static final int NOT_STARTED = -1;

    private final ConfigObject root;
    private final ConfigObject object;
    private final ScenarioErrors errors;
    private final TreeSet<String> knownKeys = new TreeSet<>();
    private int errorsBefore = NOT_STARTED;

    public ScenarioSection(ConfigObject object, ScenarioErrors errors) {
        this(object, object, errors);
    }

    private ScenarioSection(ConfigObject root, ConfigObject object, ScenarioErrors errors) {
        this.root = root;
        this.object = object;
        this.errors = errors;
    }

    /// Returns the outermost section, for looking ahead. Its errors are discarded, because the
    /// parser reports them when it gets there.
    public ScenarioSection peekAtRoot() {
        return new ScenarioSection(root, new ScenarioErrors());
    }

    /// Returns this section with a fault's keyword in place of its alias, such as `kill`.
    public ScenarioSection withoutAliases() {
        return new ScenarioSection(root, KeywordAliases.resolve(object, errors), errors);
    }

    public ConfigOrigin origin() {
        return object.origin();
    }

    public ScenarioErrors errors() {
        return errors;
    }

    public boolean has(String key) {
        begin();
        knownKeys.add(key);
        return object.containsKey(key);
    }

    /// Marks additional keys as valid.
    public void allowKeys(Collection<String> keys) {
        knownKeys.addAll(keys);
    }

    /// Returns those of the given keys that are present.
    public List<String> presentKeys(Collection<String> keys) {
        begin();
        return keys.stream().filter(object::containsKey).toList();
    }

    /// @param parse throws IllegalArgumentException with the error message
    public <T> T read(String key, T defaultValue, Function<String, T> parse) {
        ConfigValue value = value(key);
        return value == null ? defaultValue : parseValue(key, value, defaultValue, parse);
    }

    /// Like [#read], but also accepts a list, whose elements it joins with spaces.
    public <T> T readWords(String key, T defaultValue, Function<String, T> parse) {
        if (!(value(key) instanceof ConfigList list)) return read(key, defaultValue, parse);
        if (list.isEmpty()) return defaultValue;
        ConfigValue words = ConfigValueFactory.fromAnyRef(String.join(" ", lines(key)));
        return parseValue(key, words.withOrigin(list.origin()), defaultValue, parse);
    }

    /// Like [#read], for a single value or a list of them.
    public <T> T readAll(String key, T defaultValue, Function<List<String>, T> parse) {
        return readWords(key, defaultValue, _ -> parse.apply(lines(key)));
    }

    public <T> T required(String key, T defaultValue, Function<String, T> parse) {
        if (!has(key)) errors.add(origin(), "'" + key + "' is missing");
        return read(key, defaultValue, parse);
    }

    public String text(String key, String defaultValue) {
        return read(key, defaultValue, Function.identity());
    }

    /// Returns the value of a required key as it is written, so that 5.10 does not become 5.1.
    public String verbatim(String key) {
        String text = required(key, "", Function.identity());
        ConfigValue value = value(key);
        return value != null && value.valueType() == ConfigValueType.NUMBER
                ? value.atKey("number").getString("number")
                : text;
    }

    /// Returns the values of those of the given keys that are present, in the order of the keys.
    public Map<String, String> texts(List<String> keys) {
        Map<String, String> texts = new LinkedHashMap<>();
        for (String key : keys) if (has(key)) texts.put(key, text(key, ""));
        return texts;
    }

    /// Returns whether the key is present, and its value is neither an object nor a list.
    public boolean hasSingleValue(String key) {
        ConfigValue value = value(key);
        return value != null && !(value instanceof ConfigObject || value instanceof ConfigList);
    }

    public boolean hasSection(String key) {
        return value(key) instanceof ConfigObject;
    }

    public Duration duration(String key, Duration defaultValue) {
        return read(key, defaultValue, Quantities::parseDuration);
    }

    public Optional<Duration> duration(String key) {
        return has(key) ? Optional.of(duration(key, Duration.ofNanos(1))) : Optional.empty();
    }

    public double fraction(String key, double defaultValue) {
        return read(key, defaultValue, Quantities::parseFraction);
    }

    public double number(String key, double defaultValue) {
        return read(key, defaultValue, Quantities::parseNumber);
    }

    public int integer(String key, int defaultValue) {
        return read(key, defaultValue, ScenarioSection::integer);
    }

    public boolean flag(String key, boolean defaultValue) {
        return read(key, defaultValue, ScenarioSection::flag);
    }

    public static boolean flag(String text) {
        return switch (text) {
            case "yes", "true", "on" -> true;
            case "no", "false", "off" -> false;
            default ->
                    throw new IllegalArgumentException(
                            "'" + text + "' is neither yes nor no; expected yes, no, on or off");
        };
    }

    /// Reads an enum constant, written in lower case with hyphens.
    public <E extends Enum<E>> E enumValue(String key, E defaultValue) {
        E[] choices = defaultValue.getDeclaringClass().getEnumConstants();
        return read(
                key,
                defaultValue,
                text -> parseChoice(text, "word", choices, ScenarioSection::keyword));
    }

    /// Returns the choice whose keyword is the text.
    ///
    /// @param kind what the choices are, for the error message
    public static <T> T parseChoice(
            String text, String kind, T[] choices, Function<T, String> keyword) {
        List<String> keywords = Stream.of(choices).map(keyword).toList();
        if (keywords.contains(text)) return choices[keywords.indexOf(text)];
        throw new IllegalArgumentException(
                "unknown %s '%s'; expected %s"
                        .formatted(kind, text, SpellingSuggester.formatChoices(text, keywords)));
    }

    public static String keyword(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Returns all keys in alphabetical order.
    public List<String> keys() {
        return List.copyOf(new TreeSet<>(object.keySet()));
    }

    /// Returns the nested section under a key, or an empty section if it is absent.
    public ScenarioSection section(String key) {
        ConfigValue value = value(key);
        if (value instanceof ConfigObject inner) return new ScenarioSection(root, inner, errors);
        if (value != null) reportExpected(key, value, "an object in braces");
        return new ScenarioSection(root, ConfigFactory.empty().root(), errors);
    }

    /// Returns the list of sections under a key. A single section counts as a list of one.
    public List<ScenarioSection> sections(String key) {
        ConfigValue value = value(key);
        List<ScenarioSection> sections = new ArrayList<>();
        if (value instanceof ConfigObject single) {
            sections.add(new ScenarioSection(root, single, errors));
        } else if (value instanceof ConfigList list) {
            for (ConfigValue element : list) {
                if (element instanceof ConfigObject inner)
                    sections.add(new ScenarioSection(root, inner, errors));
                else reportExpected(key, element, "an object in braces");
            }
        } else if (value != null) {
            reportExpected(key, value, "a list of objects");
        }
        return sections;
    }

    /// Reads a single value, or a list of them.
    public List<String> lines(String key) {
        ConfigValue value = value(key);
        if (value == null) return List.of();
        List<ConfigValue> elements = value instanceof ConfigList list ? list : List.of(value);
        return elements.stream().map(element -> scalarText(key, element)).toList();
    }

    /// Reads one duration, or a range of two in brackets.
    public List<Duration> range(String key, Function<String, Duration> parser) {
        ConfigValue value = value(key);
        if (value == null) return List.of();
        if (!(value instanceof ConfigList list))
            return List.of(parseValue(key, value, Duration.ZERO, parser));
        if (list.size() == 2)
            return list.stream()
                    .map(element -> parseValue(key, element, Duration.ZERO, parser))
                    .toList();
        reportExpected(key, value, "two durations, as in [5s, 30s]");
        return List.of();
    }

    /// Returns all entries and marks their keys as valid.
    public List<Entry> entries() {
        knownKeys.addAll(object.keySet());
        List<Entry> entries = new ArrayList<>();
        for (String key : new TreeSet<>(object.keySet())) {
            ConfigValue value = object.get(key);
            if (value != null) entries.add(new Entry(key, scalarText(key, value), value.origin()));
        }
        return entries;
    }

    /// A key and the text of its value.
    public record Entry(String key, String text, ConfigOrigin origin) {}

    /// Builds the object that the section describes, or returns empty if it is invalid.
    ///
    /// @param factory throws IllegalArgumentException with the error message
    public <T> Optional<T> build(Supplier<T> factory) {
        begin();
        try {
            return Optional.of(factory.get());
        } catch (IllegalArgumentException e) {
            // Suppress errors that follow from one already reported.
            if (errors.count() == errorsBefore) errors.add(origin(), text(e));
            return Optional.empty();
        }
    }

    /// Reports every key that was not requested as unknown.
    public void close() {
        for (String key : new TreeSet<>(object.keySet())) {
            ConfigValue value = object.get(key);
            if (value != null && !knownKeys.contains(key))
                errors.addUnknown(value.origin(), "word", key, knownKeys);
        }
    }

    public ConfigOrigin originOf(String key) {
        ConfigValue value = object.get(key);
        return value == null ? origin() : value.origin();
    }

    private void begin() {
        if (errorsBefore == NOT_STARTED) errorsBefore = errors.count();
    }

    private @Nullable ConfigValue value(String key) {
        return has(key) ? object.get(key) : null;
    }

    private <T> T parseValue(
            String key, ConfigValue value, T defaultValue, Function<String, T> parse) {
        int errorCount = errors.count();
        String text = scalarText(key, value);
        if (errors.count() > errorCount) return defaultValue;
        try {
            return parse.apply(text);
        } catch (IllegalArgumentException e) {
            errors.add(value.origin(), key + ": " + text(e));
            return defaultValue;
        }
    }

    private String scalarText(String key, ConfigValue value) {
        return switch (value.valueType()) {
            case STRING, NUMBER, BOOLEAN -> String.valueOf(value.unwrapped());
            case LIST, OBJECT, NULL -> {
                reportExpected(key, value, "a single value");
                yield "";
            }
        };
    }

    private void reportExpected(String key, ConfigValue value, String expectation) {
        String actual =
                value.valueType() == ConfigValueType.OBJECT ? "braces" : describeType(value);
        errors.add(value.origin(), key + ": expected " + expectation + ", not " + actual);
    }

    private static String describeType(ConfigValue value) {
        return switch (value.valueType()) {
            case LIST -> "a list";
            case NULL -> "null";
            case OBJECT -> "braces";
            case STRING, NUMBER, BOOLEAN -> "'" + value.unwrapped() + "'";
        };
    }

    public static int integer(String text) {
        try {
            return Quantities.parseDecimal(text).intValueExact();
        } catch (ArithmeticException _) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a whole number, or too large; expected one as in 3");
        }
    }

    public static String text(IllegalArgumentException e) {
        return String.valueOf(e.getMessage());
    }
}
