package hearsay.client.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.link.LinkListener;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Incremental parser that turns the bytes of a connection into [Reply]s, however they are
/// fragmented.
///
/// No byte is scanned twice, because incomplete aggregates are kept on a stack. Memory use grows
/// with the bytes received, never with a declared length.
///
/// RESP3 attributes are parsed and discarded. Streamed strings and aggregates are rejected, because
/// Redis never sends them.
///
/// Source: Redis serialization protocol specification.
public final class ReplyParser {

    /// Maximum bulk length. Whatever `proto-max-bulk-len` is, a string must fit in a JVM array.
    private static final long MAX_BULK_BYTES = Integer.MAX_VALUE - 1024;

    /// Maximum length in bytes of an unterminated line, such as an error text or a big number.
    private static final int MAX_LINE_BYTES = 1 << 20;

    /// Maximum nesting depth: deeper than any Redis reply, and shallow enough for recursive
    /// traversal.
    private static final int MAX_DEPTH = 256;

    private static final String TYPE_MARKERS = "+-:$*_#,(=~%>|!";
    private static final Reply OK = new Reply.Status("OK");

    /// Maximum buffer capacity in bytes that is retained between replies.
    private static final int MAX_RETAINED_BYTES = 1 << 16;

    private byte[] buffer = new byte[1024];
    private int start;
    private int end;
    private int scanOffset;
    private char bulkMarker;
    private int bulkLength = -1;
    private final Deque<Aggregate> openAggregates = new ArrayDeque<>();

    /// An array, set, map, push or attribute that is still missing items.
    private record Aggregate(char marker, long size, List<Reply> items) {}

    /// Consumes the next bytes and emits each reply that they complete.
    ///
    /// @throws MalformedReply if the bytes are not valid RESP; the parser must not be used
    ///   afterwards
    public void feed(byte[] bytes, int offset, int length, Consumer<Reply> replies) {
        reserve(length);
        System.arraycopy(bytes, offset, buffer, end, length);
        end += length;
        parse(replies);
    }

    /// Consumes bytes directly from a link and emits each reply that they complete.
    ///
    /// @throws MalformedReply if the bytes are not valid RESP; the parser must not be used
    ///   afterwards
    public void feed(LinkListener.Incoming bytes, Consumer<Reply> replies) {
        int length = bytes.length();
        reserve(length);
        bytes.copyTo(buffer, end);
        end += length;
        parse(replies);
    }

    /// Returns whether the parser is in the middle of a reply.
    public boolean isInside() {
        return start < end || bulkLength >= 0 || !openAggregates.isEmpty();
    }

    private void parse(Consumer<Reply> replies) {
        while (true) {
            var value = bulkLength >= 0 ? parseBulk() : parseLine();
            if (value == null) break;
            if (value != PENDING) completeValue(value, replies);
        }
    }

    /// Sentinel value for a header whose content has not been parsed yet.
    private static final Reply PENDING = new Reply.Status("pending");

    private @Nullable Reply parseLine() {
        if (start == end) return null;
        char marker = (char) (buffer[start] & 0xff);
        if (TYPE_MARKERS.indexOf(marker) < 0)
            throw new MalformedReply("a reply cannot begin with " + quote(buffer[start]));
        int newline = findNewline();
        if (newline < 0) return null;
        int from = start + 1;
        int to = newline - 1;
        start = newline + 1;
        scanOffset = start;
        return switch (marker) {
            case '+' -> parseStatus(from, to);
            case '-' -> new Reply.Failure(text(from, to));
            case ':' -> new Reply.Int(parseLong(from, to));
            case '_' -> parseNil(text(from, to));
            case '#' -> parseBoolean(text(from, to));
            case ',' -> new Reply.Real(parseDouble(text(from, to)));
            case '(' -> new Reply.BigNumber(requireDigits(text(from, to)));
            case '$', '=', '!' -> beginBulk(marker, parseLong(from, to));
            default -> beginAggregate(marker, parseLong(from, to));
        };
    }

    private String text(int from, int to) {
        return new String(buffer, from, to - from, UTF_8);
    }

    /// Parses a status, reusing one instance for `OK`, which is by far the most common.
    private Reply parseStatus(int from, int to) {
        boolean ok = to - from == 2 && buffer[from] == 'O' && buffer[from + 1] == 'K';
        return ok ? OK : new Reply.Status(text(from, to));
    }

    /// Parses an integer in place. Falls back to the JDK for long or unusual input.
    private long parseLong(int from, int to) {
        boolean negative = to > from && buffer[from] == '-';
        int first = negative ? from + 1 : from;
        if (to == first || to - first > 18) return parseLong(text(from, to));
        long value = 0;
        for (int i = first; i < to; i++) {
            int digit = buffer[i] - '0';
            if (digit < 0 || digit > 9) return parseLong(text(from, to));
            value = value * 10 + digit;
        }
        return negative ? -value : value;
    }

    /// Returns the index of the `\n` that ends the line, or -1 if it has not arrived yet.
    private int findNewline() {
        for (int i = Math.max(scanOffset, start); i < end; i++) {
            if (buffer[i] != '\n') continue;
            if (buffer[i - 1] != '\r') throw new MalformedReply("a line ends without \\r");
            return i;
        }
        scanOffset = end;
        if (end - start > MAX_LINE_BYTES) throw new MalformedReply("a line is too long");
        return -1;
    }

    private Reply beginBulk(char marker, long length) {
        if (length == -1 && marker == '$') return Reply.Nil.NIL;
        if (length < 0 || length > MAX_BULK_BYTES)
            throw new MalformedReply("invalid string length " + length);
        bulkMarker = marker;
        bulkLength = (int) length;
        return PENDING;
    }

    private @Nullable Reply parseBulk() {
        if (end - start < bulkLength + 2) return null;
        int bulkEnd = start + bulkLength;
        if (buffer[bulkEnd] != '\r' || buffer[bulkEnd + 1] != '\n')
            throw new MalformedReply("a string is longer than its declared length " + bulkLength);
        var bytes = Arrays.copyOfRange(buffer, start, bulkEnd);
        start = bulkEnd + 2;
        scanOffset = start;
        bulkLength = -1;
        return switch (bulkMarker) {
            case '$' -> new Reply.Bulk(bytes);
            case '!' -> new Reply.Failure(new String(bytes, UTF_8));
            default -> parseVerbatim(bytes);
        };
    }

    private static Reply parseVerbatim(byte[] bytes) {
        if (bytes.length < 4 || bytes[3] != ':')
            throw new MalformedReply("a verbatim string has no format");
        return new Reply.Verbatim(
                new String(bytes, 0, 3, UTF_8), new String(bytes, 4, bytes.length - 4, UTF_8));
    }

    private Reply beginAggregate(char marker, long size) {
        if (size == -1 && marker == '*') return Reply.Nil.NIL;
        if (size < 0 || size > Integer.MAX_VALUE)
            throw new MalformedReply("invalid aggregate size: " + size + " items");
        if (size == 0 && marker == '|') return PENDING;
        if (size == 0) return toAggregate(marker, List.of());
        if (openAggregates.size() == MAX_DEPTH)
            throw new MalformedReply("replies are nested too deeply");
        boolean pairs = marker == '%' || marker == '|';
        openAggregates.push(new Aggregate(marker, pairs ? 2 * size : size, new ArrayList<>()));
        return PENDING;
    }

    /// Adds the value to the innermost open aggregate, and closes every aggregate that this
    /// completes.
    private void completeValue(Reply value, Consumer<Reply> replies) {
        var completed = value;
        while (!openAggregates.isEmpty()) {
            var innermost = openAggregates.peek();
            innermost.items().add(completed);
            if (innermost.items().size() < innermost.size()) return;
            openAggregates.pop();
            // An attribute does not count as an item: the value that it describes follows and takes
            // its place.
            if (innermost.marker() == '|') return;
            completed = toAggregate(innermost.marker(), innermost.items());
        }
        replies.accept(completed);
    }

    private static Reply toAggregate(char marker, List<Reply> items) {
        return switch (marker) {
            case '*' -> new Reply.Array(items);
            case '~' -> new Reply.Set(items);
            case '>' -> new Reply.Push(items);
            default -> toMap(items);
        };
    }

    private static Reply toMap(List<Reply> items) {
        var pairs = new ArrayList<Reply.Map.Pair>(items.size() / 2);
        for (int i = 0; i < items.size(); i += 2)
            pairs.add(new Reply.Map.Pair(items.get(i), items.get(i + 1)));
        return new Reply.Map(pairs);
    }

    private static Reply parseNil(String text) {
        if (!text.isEmpty()) throw new MalformedReply("invalid null: " + text);
        return Reply.Nil.NIL;
    }

    private static Reply parseBoolean(String text) {
        return switch (text) {
            case "t" -> new Reply.Bool(true);
            case "f" -> new Reply.Bool(false);
            default -> throw new MalformedReply("invalid boolean: " + text);
        };
    }

    private static long parseLong(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException _) {
            throw new MalformedReply("invalid integer: " + text);
        }
    }

    private static double parseDouble(String text) {
        return switch (text) {
            case "inf" -> Double.POSITIVE_INFINITY;
            case "-inf" -> Double.NEGATIVE_INFINITY;
            case "nan", "-nan" -> Double.NaN;
            default -> {
                try {
                    yield Double.parseDouble(text);
                } catch (NumberFormatException _) {
                    throw new MalformedReply("invalid double: " + text);
                }
            }
        };
    }

    private static String requireDigits(String text) {
        int from = text.startsWith("-") || text.startsWith("+") ? 1 : 0;
        boolean valid = text.length() > from;
        for (int i = from; i < text.length(); i++)
            valid &= text.charAt(i) >= '0' && text.charAt(i) <= '9';
        if (!valid) throw new MalformedReply("invalid big number: " + text);
        return text;
    }

    private void reserve(int length) {
        if (start == end) reset();
        if (buffer.length - end < length) compactOrGrow(length);
    }

    private void reset() {
        start = 0;
        end = 0;
        scanOffset = 0;
        if (buffer.length > MAX_RETAINED_BYTES) buffer = new byte[MAX_RETAINED_BYTES];
    }

    private void compactOrGrow(int length) {
        int buffered = end - start;
        long required = (long) buffered + length;
        if (required > Integer.MAX_VALUE - 8) throw new MalformedReply("the reply is too large");
        long size = buffer.length;
        while (size < required) size *= 2;
        var target =
                size == buffer.length
                        ? buffer
                        : new byte[(int) Math.min(size, Integer.MAX_VALUE - 8)];
        System.arraycopy(buffer, start, target, 0, buffered);
        buffer = target;
        scanOffset = Math.max(0, scanOffset - start);
        start = 0;
        end = buffered;
    }

    private static String quote(byte b) {
        return Pretty.quote(new byte[] {b});
    }
}
