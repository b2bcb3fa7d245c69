package hearsay.node.command.key;

import hearsay.gossip.model.Slot;
import hearsay.gossip.routing.HashSlot;
import hearsay.gossip.version.Difference;
import hearsay.node.dispatch.Call;
import hearsay.node.dispatch.CommandError;
import hearsay.node.encoding.Listpack;
import hearsay.node.keyspace.Glob;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Option parsing and iteration shared by SCAN, HSCAN, SSCAN and ZSCAN.
///
/// A command parses the cursor first, because an invalid cursor is always an error. If the key is
/// missing, it calls [#replyEmpty] without parsing the options.
///
/// Source: Redis documentation of SCAN.
public final class ScanOptions {

    /// A table that can be scanned: visits the elements at a cursor and returns the next cursor, or
    /// 0 at the end.
    @FunctionalInterface
    public interface Scannable<N> {
        long scan(long cursor, Consumer<N> visitor);
    }

    private static final List<String> TYPES =
            List.of("string", "list", "set", "zset", "hash", "stream");

    private static final String WHITESPACE = " \t\n\u000b\f\r";
    private static final long DEFAULT_COUNT = 10;

    /// Maximum number of buckets visited per requested element, because empty buckets take time
    /// too.
    private static final long BUCKETS_PER_ELEMENT = 10;

    private long count = DEFAULT_COUNT;
    private byte @Nullable [] pattern;
    private @Nullable String type;
    private boolean omitsValues;
    private int slot = -1;

    private ScanOptions() {}

    /// Parses the options of HSCAN, SSCAN or ZSCAN.
    ///
    /// @param from the index of the first option
    public static ScanOptions of(Call call, int from) {
        return parse(call, from, false, false);
    }

    /// Parses the options of a scan over the keyspace, which include TYPE.
    static ScanOptions parseForKeyspace(Call call, int from) {
        return parse(call, from, true, false);
    }

    /// Parses the options of CLUSTERSCAN, which include TYPE and SLOT.
    static ScanOptions parseForCluster(Call call, int from) {
        return parse(call, from, true, true);
    }

    private static ScanOptions parse(Call call, int from, boolean isKeyScan, boolean allowsSlot) {
        var options = new ScanOptions();
        for (int i = from; i < call.argCount(); i++) {
            boolean hasValue = i + 1 < call.argCount();
            if (call.is(i, "COUNT") && hasValue) {
                options.count = call.integer(++i);
                if (options.count < 1) throw CommandError.syntax();
            } else if (call.is(i, "MATCH") && hasValue) {
                i++;
                options.pattern = isMatchAll(call, i) ? null : call.bytes(i);
            } else if (isKeyScan && call.is(i, "TYPE") && hasValue) {
                options.type = call.text(++i);
                if (call.version().has(Difference.SCAN_CHECKS_TYPE) && !isKnownType(options.type)) {
                    throw new CommandError("ERR unknown type name '" + options.type + "'");
                }
            } else if (allowsSlot && call.is(i, "SLOT") && hasValue) {
                if (options.slot >= 0)
                    throw new CommandError("ERR SLOT option can only be specified once");
                options.slot =
                        (int)
                                call.integer(
                                        ++i, 0, Slot.COUNT - 1, "ERR Invalid or out of range slot");
            } else if (call.is(i, "NOVALUES")) {
                options.parseOmitOption(call, i, "HSCAN", Difference.SCAN_KNOWS_NOVALUES);
            } else if (call.is(i, "NOSCORES")) {
                options.parseOmitOption(call, i, "ZSCAN", Difference.SCAN_KNOWS_NOSCORES);
            } else {
                throw CommandError.syntax();
            }
        }
        return options;
    }

    /// @param acceptingCommand the only command that accepts the option; in versions that support
    ///   it, the error for other commands names this one
    private void parseOmitOption(
            Call call, int argIndex, String acceptingCommand, Difference optionSupport) {
        var name = call.text(argIndex).toUpperCase(Locale.ROOT);
        if (call.command().name().equals(acceptingCommand)) {
            if (!call.isSupportedKeyword(argIndex, name)) throw CommandError.syntax();
            omitsValues = true;
        } else if (call.version().has(optionSupport)) {
            throw new CommandError(
                    "ERR " + name + " option can only be used in " + acceptingCommand);
        } else {
            throw CommandError.syntax();
        }
    }

    /// Returns whether only the first of each pair is returned: fields without values, or members
    /// without scores.
    public boolean omitsValues() {
        return omitsValues;
    }

    long count() {
        return count;
    }

    /// Returns the slot of the SLOT option, or -1.
    int slot() {
        return slot;
    }

    /// Returns the slot of all keys that match the pattern, or -1 if they can be in several.
    int patternSlot() {
        if (pattern == null) return -1;
        int open = -1;
        for (int i = 0; i < pattern.length; i++) {
            if ("*?[\\".indexOf(pattern[i]) >= 0) return -1;
            if (open == -1 && pattern[i] == '{') open = i;
            // An empty tag does not count, so the whole key is hashed.
            else if (open >= 0 && pattern[i] == '}' && i == open + 1) open = -2;
            else if (open >= 0 && pattern[i] == '}') break;
        }
        return HashSlot.of(pattern);
    }

    /// Returns whether an element matches the MATCH pattern.
    public boolean matches(byte[] element) {
        return matches(element, 0, element.length);
    }

    public boolean matches(byte[] bytes, int offset, int length) {
        if (pattern == null) return true;
        return Glob.matches(pattern, 0, pattern.length, bytes, offset, length, false);
    }

    private boolean matches(Listpack pack, int pos) {
        return pattern == null || matches(pack.text(pos));
    }

    boolean isOfType(String name) {
        return type == null || type.equalsIgnoreCase(name);
    }

    /// Scans from `cursor` until COUNT elements have been visited, whether or not they match.
    /// Returns the next cursor, or 0 at the end.
    public <N> long scan(long cursor, Scannable<N> table, Consumer<N> visitor) {
        long remainingBuckets =
                count > Long.MAX_VALUE / BUCKETS_PER_ELEMENT
                        ? Long.MAX_VALUE
                        : count * BUCKETS_PER_ELEMENT;
        var total = new long[1];
        long next = cursor;
        do {
            next =
                    table.scan(
                            next,
                            element -> {
                                total[0]++;
                                visitor.accept(element);
                            });
        } while (next != 0 && remainingBuckets-- > 0 && total[0] < count);
        return next;
    }

    /// Replies with all matches in a listpack at once, since it is too small to scan incrementally.
    ///
    /// @param step 1 for single elements, 2 for pairs, whose first element is matched against the
    ///   pattern
    public void replyAll(Call call, Listpack pack, int step) {
        var reply = call.reply();
        reply.array(2);
        reply.bulk(0);
        int mark = reply.mark();
        int total = 0;
        for (int pos = pack.first(); pos >= 0; ) {
            boolean matches = matches(pack, pos);
            int replyCount = !matches ? 0 : omitsValues ? 1 : step;
            for (int i = 0; i < step; i++, pos = pack.next(pos)) {
                if (i < replyCount) pack.reply(pos, reply);
            }
            total += replyCount;
        }
        reply.finishArray(mark, total);
    }

    /// Sends the reply for a missing key: cursor 0 and no elements.
    public static void replyEmpty(Call call) {
        call.reply().array(2);
        call.reply().bulk(0);
        call.reply().array(0);
    }

    /// Parses a cursor as C's `strtoul` does: a sign is allowed, the empty string is 0, and a NUL
    /// byte ends it.
    ///
    /// @throws CommandError if it is not a 64-bit number
    public static long parseCursor(Call call, int index) {
        var text = call.bytes(index);
        int end = 0;
        while (end < text.length && text[end] != 0) end++;
        boolean isStrict = call.version().has(Difference.SCAN_CHECKS_CURSOR);
        int start = 0;
        while (isStrict && start < end && WHITESPACE.indexOf(text[start]) >= 0) start++;
        boolean isNegative = start < end && text[start] == '-';
        int pos = isNegative || start < end && text[start] == '+' ? start + 1 : start;
        if (pos == end) {
            if (end == 0 && !isStrict) return 0;
            throw invalidCursor();
        }
        // Strict versions reject a negative cursor, unless a zero follows the minus sign.
        if (isStrict && text[0] == '-' && text[1] != '0') throw invalidCursor();
        long cursor = 0;
        for (int i = pos; i < end; i++) {
            int digit = text[i] - '0';
            if (digit < 0 || digit > 9) throw invalidCursor();
            boolean overflows =
                    Long.compareUnsigned(cursor, Long.divideUnsigned(-1 - digit, 10)) > 0;
            if (overflows) throw invalidCursor();
            cursor = cursor * 10 + digit;
        }
        return isNegative ? -cursor : cursor;
    }

    private static boolean isKnownType(String name) {
        return TYPES.stream().anyMatch(name::equalsIgnoreCase);
    }

    private static CommandError invalidCursor() {
        return new CommandError("ERR invalid cursor");
    }

    private static boolean isMatchAll(Call call, int index) {
        return call.length(index) == 1 && call.args().buffer()[call.args().offset(index)] == '*';
    }
}
