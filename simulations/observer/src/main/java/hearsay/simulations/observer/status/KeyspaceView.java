package hearsay.simulations.observer.status;

import hearsay.node.keyspace.Keyspace;
import hearsay.node.keyspace.ListValue;
import hearsay.node.keyspace.SetValue;
import hearsay.node.keyspace.StreamValue;
import hearsay.node.keyspace.StringValue;
import hearsay.node.keyspace.Value;
import hearsay.node.stream.StreamId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A read-only view of the values that workloads have stored in one process. After the process has
/// terminated, the view shows what it held at that moment.
public final class KeyspaceView {

    private final Keyspace keyspace;

    public KeyspaceView(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    public boolean exists(String key) {
        return value(key) != null;
    }

    /// Returns the number that a string value starts with, or null if there is none.
    public @Nullable Long numericValue(String key) {
        return numberIn(value(key));
    }

    /// Returns the number that a string starts with, or null for any other value.
    public static @Nullable Long numberIn(@Nullable Value value) {
        // This runs twice for each write, and the JVM is slow to run a type switch.
        if (value instanceof StringValue.Int integer) return integer.number();
        return value instanceof StringValue string ? parseNumber(string.bytes()) : null;
    }

    /// Returns whether a list or set contains this element.
    public boolean contains(String key, long element) {
        return switch (value(key)) {
            case SetValue set -> setContains(set, element);
            case ListValue list -> listContains(list, element);
            case null, default -> false;
        };
    }

    /// Returns the number in a string, or the numbers in a list, set or stream; empty for any other
    /// type.
    public static Optional<List<Long>> numbersIn(Value value) {
        List<Long> numbers = new ArrayList<>();
        Consumer<byte[]> collector =
                text -> Optional.ofNullable(parseNumber(text)).ifPresent(numbers::add);
        switch (value) {
            case StringValue string -> collector.accept(string.bytes());
            case SetValue set ->
                    set.forEach((bytes, offset, length) -> {
                        collector.accept(Arrays.copyOfRange(bytes, offset, offset + length));
                        return true;
                    });
            case ListValue list -> {
                for (var cursor = list.cursorFromEnd(false); cursor.isOnElement(); cursor.advance())
                    collector.accept(cursor.pack().text(cursor.position()));
            }
            case StreamValue stream -> {
                for (var entries = stream.entries().forward(StreamId.MIN, StreamId.MAX);
                        entries.next(); )
                    entries.visit((pack, position) -> collector.accept(pack.text(position)));
            }
            default -> {
                return Optional.empty();
            }
        }
        return Optional.of(numbers);
    }

    private @Nullable Value value(String key) {
        var entry = keyspace.find(key.getBytes(StandardCharsets.UTF_8));
        return entry == null ? null : entry.value();
    }

    private static boolean setContains(SetValue set, long element) {
        var encoded = Long.toString(element).getBytes(StandardCharsets.US_ASCII);
        if (set.contains(encoded, 0, encoded.length)) return true;
        var found = new boolean[1];
        set.forEach((bytes, offset, length) -> {
            found[0] = isNumber(element, Arrays.copyOfRange(bytes, offset, offset + length));
            return !found[0];
        });
        return found[0];
    }

    /// Searches from the tail, because the element sought is usually recent.
    private static boolean listContains(ListValue list, long element) {
        for (var cursor = list.cursorFromEnd(false); cursor.isOnElement(); cursor.advance()) {
            if (isNumber(element, cursor.pack().text(cursor.position()))) return true;
        }
        return false;
    }

    private static boolean isNumber(long expected, byte[] text) {
        var number = parseNumber(text);
        return number != null && number == expected;
    }

    /// Parses a value, which is a number padded with dots to the configured size.
    private static @Nullable Long parseNumber(byte[] text) {
        int end = text.length > 0 && text[0] == '-' ? 1 : 0;
        while (end < text.length && text[end] >= '0' && text[end] <= '9') end++;
        if (end == 0) return null;
        try {
            return Long.valueOf(new String(text, 0, end, StandardCharsets.US_ASCII));
        } catch (NumberFormatException _) {
            return null;
        }
    }
}
