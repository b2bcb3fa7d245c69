package hearsay.simulations.serve.http;

import hearsay.simulations.console.JsonObject;
import hearsay.simulations.faults.fault.Quantities;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The members of a request's body, or its query parameters. A handler reads those that it knows
/// and then calls [#rejectUnknown], so that a misspelt field is an error. Null counts as absent.
///
/// Every method throws an [ApiException] that names the field and what was expected.
public final class Fields {

    private static final int MAX_QUOTED_LENGTH = 80;

    private final Map<String, @Nullable Object> values;
    private final Set<String> knownNames = new LinkedHashSet<>();

    /// @param values as from [JsonReader]
    public Fields(Map<String, @Nullable Object> values) {
        this.values = values;
    }

    /// Reads a string, a number or a boolean as text.
    public Optional<String> text(String name) {
        return find(name).map(value -> scalar(name, value, "a string"));
    }

    public String requiredText(String name, String expected) {
        return text(name).orElseThrow(() -> missing(name, expected));
    }

    /// Reads one of the given words.
    public String choice(String name, List<String> words) {
        String expected = "one of " + String.join(", ", words);
        String word = requiredText(name, expected);
        if (!words.contains(word)) throw mismatch(name, expected, word);
        return word;
    }

    public int integer(String name, int defaultValue, int min, int max) {
        return Math.toIntExact(longInteger(name, defaultValue, min, max));
    }

    public long longInteger(String name, long defaultValue, long min, long max) {
        String expected =
                "a whole number from " + min + (max == Long.MAX_VALUE ? " up" : " to " + max);
        var value = find(name);
        if (value.isEmpty()) return defaultValue;
        try {
            long number = Long.parseLong(scalar(name, value.get(), expected));
            if (number >= min && number <= max) return number;
            throw mismatch(name, expected, value.get());
        } catch (NumberFormatException _) {
            throw mismatch(name, expected, value.get());
        }
    }

    public boolean flag(String name, boolean defaultValue) {
        String text = text(name).orElse(Boolean.toString(defaultValue));
        if (!text.equals("true") && !text.equals("false"))
            throw mismatch(name, "true or false", text);
        return text.equals("true");
    }

    /// Reads a duration with a unit, such as `500ms`, from one millisecond to `max`.
    public Optional<Duration> duration(String name, Duration max) {
        return text(name)
                .map(text -> {
                    var duration =
                            ApiException.validate(name, () -> Quantities.parseDuration(text));
                    if (duration.toMillis() >= 1 && duration.compareTo(max) <= 0) return duration;
                    throw mismatch(name, "a duration from 1ms to " + Quantities.of(max), text);
                });
    }

    /// Reads an array of strings or numbers as text; empty if it is absent.
    public List<String> texts(String name) {
        String expected = "an array of strings";
        Object value = find(name).orElse(List.of());
        if (!(value instanceof List<?> items)) throw mismatch(name, expected, value);
        return items.stream().map(item -> scalar(name, item, expected)).toList();
    }

    /// Reads all fields that have not been read yet, as text.
    public Map<String, String> remaining() {
        var remaining = new LinkedHashMap<String, String>();
        for (String name : values.keySet())
            if (!knownNames.contains(name)) text(name).ifPresent(text -> remaining.put(name, text));
        return remaining;
    }

    /// Throws if there is a field that has not been read.
    public void rejectUnknown() {
        for (String name : values.keySet()) {
            if (knownNames.contains(name)) continue;
            String expected =
                    knownNames.isEmpty() ? "none" : "one of " + String.join(", ", knownNames);
            throw ApiException.invalid(name, "unknown field; expected " + expected);
        }
    }

    public static ApiException missing(String name, String expected) {
        return ApiException.invalid(name, "is missing; expected " + expected);
    }

    public static ApiException mismatch(String name, String expected, @Nullable Object value) {
        String actual = value == null ? "null" : JsonObject.format(value);
        if (actual.length() > MAX_QUOTED_LENGTH)
            actual = actual.substring(0, MAX_QUOTED_LENGTH) + "...";
        return ApiException.invalid(name, "expected " + expected + ", but was " + actual);
    }

    private Optional<Object> find(String name) {
        knownNames.add(name);
        return Optional.ofNullable(values.get(name));
    }

    private static String scalar(String name, @Nullable Object value, String expected) {
        if (value == null || value instanceof List || value instanceof Map)
            throw mismatch(name, expected, value);
        return value.toString();
    }
}
