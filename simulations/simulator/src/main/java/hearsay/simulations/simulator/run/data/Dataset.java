package hearsay.simulations.simulator.run.data;

import hearsay.node.config.ConfigTokenizer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The data of a node as clients can read it, whatever its encoding. Unlike DEBUG DIGEST, it has
/// the times of expiry, the consumer groups and the functions, and it can name what differs.
public final class Dataset {
    private static final int MAX_LISTED = 8;
    private static final int EXCERPT_LENGTH = 60;

    /// The kinds of properties, which not every transfer keeps alike.
    public enum Kind {
        /// The type of a key, which each existing key has.
        TYPE,
        CONTENT,
        /// MIGRATE sends a relative TTL, so its duration delays the expiry.
        KEY_EXPIRY,
        /// The last activity of a consumer. A replica takes it from its own clock, and does not
        /// hear of every read, so it can also be earlier.
        CONSUMER_TIME,
        /// Includes keys and fields that have expired, but have not been deleted yet.
        COUNT,
        /// Functions do not move with a slot.
        FUNCTION
    }

    /// @param subject a key, a database or a library
    private record Property(Kind kind, String subject, String name) {}

    private final Map<Property, String> values = new LinkedHashMap<>();

    void put(Kind kind, String subject, String name, String value) {
        values.put(new Property(kind, subject, name), value);
    }

    public void addAll(Dataset other) {
        values.putAll(other.values);
    }

    /// Describes how this copy differs from its original, in one line for each key.
    ///
    /// @param delaysMillis the kinds to compare, and how much later a time of each may be
    public Optional<String> describeDifferences(Dataset original, Map<Kind, Long> delaysMillis) {
        Set<Property> properties = new LinkedHashSet<>(original.values.keySet());
        properties.addAll(values.keySet());
        Map<String, String> differences = new LinkedHashMap<>();
        for (Property property : properties) {
            Long delayMillis = delaysMillis.get(property.kind);
            String expected = original.values.get(property);
            String actual = values.get(property);
            if (delayMillis != null && !matches(property.kind, expected, actual, delayMillis))
                differences.computeIfAbsent(
                        property.subject, _ -> describe(property, expected, actual));
        }
        if (differences.isEmpty()) return Optional.empty();
        List<String> lines =
                new ArrayList<>(differences.values().stream().limit(MAX_LISTED).toList());
        if (differences.size() > MAX_LISTED)
            lines.add("  and %s more".formatted(differences.size() - MAX_LISTED));
        return Optional.of(String.join("\n", lines));
    }

    private static boolean matches(
            Kind kind, @Nullable String expected, @Nullable String actual, long maxDelayMillis) {
        if (expected == null || actual == null) return false;
        if (maxDelayMillis == 0) return expected.equals(actual);
        long delayMillis = Long.parseLong(actual) - Long.parseLong(expected);
        return delayMillis >= (kind == Kind.CONSUMER_TIME ? -maxDelayMillis : 0)
                && delayMillis <= maxDelayMillis;
    }

    private static String describe(
            Property property, @Nullable String expected, @Nullable String actual) {
        if (property.kind == Kind.TYPE && actual == null)
            return "  %s: this %s is missing".formatted(escape(property.subject), expected);
        if (property.kind == Kind.TYPE && expected == null)
            return "  %s: this %s should not exist".formatted(escape(property.subject), actual);
        int position =
                expected == null || actual == null
                        ? 0
                        : Arrays.mismatch(expected.toCharArray(), actual.toCharArray());
        return "  %s: %s is %s, but should be %s"
                .formatted(
                        escape(property.subject),
                        escape(property.name),
                        excerpt(actual, position),
                        excerpt(expected, position));
    }

    /// Quotes the part of a byte string around a position.
    static String excerpt(@Nullable String value, int position) {
        if (value == null) return "absent";
        int from = position < EXCERPT_LENGTH ? 0 : position - EXCERPT_LENGTH / 2;
        int to = Math.min(value.length(), from + EXCERPT_LENGTH);
        return (from > 0 ? "..." : "")
                + ConfigTokenizer.quote(value.substring(from, to))
                + (to < value.length() ? "..." : "");
    }

    private static String escape(String bytes) {
        String quoted = ConfigTokenizer.quote(bytes);
        return quoted.substring(1, quoted.length() - 1);
    }
}
