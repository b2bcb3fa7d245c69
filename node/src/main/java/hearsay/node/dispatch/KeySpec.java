package hearsay.node.dispatch;

import hearsay.node.resp.Arguments;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/// A key specification: which arguments of a command are keys, and how they are accessed. Routing
/// depends on nothing else. A command may have several.
///
/// The command tables write them as text, `begin..last/step flags`:
///
/// ```
/// 1 RO ACCESS            the first argument after the name
/// 1..-1 RM DELETE        from the first to the last argument
/// 1..-1/2 OW UPDATE      every second one of them
/// 2#0,1,1 RO ACCESS      argument 2 is the key count; the keys start at the next argument
/// KEYS@-2..-1 RW         after the keyword KEYS, searching backwards from the second last argument
/// ?                      known only to the command itself
/// ?STORE OW UPDATE       likewise; for SORT, whose key follows STORE
/// ```
///
/// Source: Redis documentation, "Command key specifications".
public record KeySpec(Begin begin, Find find, List<String> flags) {

    public sealed interface Begin {
        record Index(int position) implements Begin {}

        record Keyword(String keyword, int startFrom) implements Begin {}

        record Unknown() implements Begin {}
    }

    public sealed interface Find {
        /// @param last index of the last key relative to the first; negative counts from the end of
        ///   the request
        /// @param limit if `last` is -1, use only the first `1/limit` of the remaining arguments
        record Range(int last, int step, int limit) implements Find {}

        record KeyCount(int numberIndex, int firstKey, int step) implements Find {}

        record Unknown() implements Find {}

        /// SORT's STORE key, which the node can find although clients see it as unknown: see
        /// [#forEachSortStoreKey].
        record SortStore() implements Find {}
    }

    /// Parses the specifications of a table row, separated by `;`.
    static List<KeySpec> parseAll(String text) {
        if (text.isBlank()) return List.of();
        return Arrays.stream(text.split(";")).map(part -> parse(part.strip())).toList();
    }

    private static KeySpec parse(String text) {
        var tokens = text.split(" +");
        var flags = List.of(tokens).subList(1, tokens.length);
        var position = tokens[0];
        if (position.equals("?"))
            return new KeySpec(new Begin.Unknown(), new Find.Unknown(), flags);
        if (position.equals("?STORE")) {
            return new KeySpec(new Begin.Unknown(), new Find.SortStore(), flags);
        }
        int number = position.indexOf('#');
        int range = position.indexOf("..");
        int end = number >= 0 ? number : range >= 0 ? range : position.length();
        var begin = begin(position.substring(0, end));
        if (number >= 0)
            return new KeySpec(begin, parseKeyCount(position.substring(number + 1)), flags);
        return new KeySpec(
                begin,
                range >= 0 ? parseRange(position.substring(range + 2)) : parseRange("0"),
                flags);
    }

    private static Begin begin(String text) {
        int index = text.indexOf('@');
        if (index < 0) return new Begin.Index(Integer.parseInt(text));
        return new Begin.Keyword(
                text.substring(0, index), Integer.parseInt(text.substring(index + 1)));
    }

    private static Find parseRange(String text) {
        var fields = text.split("/");
        return new Find.Range(
                Integer.parseInt(fields[0]),
                fields.length > 1 ? Integer.parseInt(fields[1]) : 1,
                fields.length > 2 ? Integer.parseInt(fields[2]) : 0);
    }

    private static Find parseKeyCount(String text) {
        var fields = text.split(",");
        return new Find.KeyCount(
                Integer.parseInt(fields[0]),
                Integer.parseInt(fields[1]),
                Integer.parseInt(fields[2]));
    }

    public boolean has(String flag) {
        return flags.contains(flag);
    }

    /// Returns whether the matched arguments are keys. Shard channels are only routed like keys.
    public boolean isKey() {
        return !has("NOT_KEY");
    }

    /// Visits the index of each key in the request.
    ///
    /// @return false if the request does not match the specification, because of too few arguments
    ///   or an invalid key count
    public boolean forEachKey(Arguments request, IntConsumer visitor) {
        if (find instanceof Find.SortStore) return forEachSortStoreKey(request, visitor);
        int first = firstKey(request);
        if (first < 0) return false;
        return switch (find) {
            case Find.Range range -> forEachInRange(request, first, range, visitor);
            case Find.KeyCount number -> forEachCountedKey(request, first, number, visitor);
            case Find.Unknown _ -> false;
            case Find.SortStore _ -> false;
        };
    }

    /// Returns all key positions of a request according to the given specifications.
    public static List<Integer> positions(List<KeySpec> specs, Arguments request) {
        var positions = new ArrayList<Integer>();
        for (var spec : specs) spec.forEachKey(request, positions::add);
        return positions;
    }

    private int firstKey(Arguments request) {
        return switch (begin) {
            case Begin.Index index -> index.position() < request.count() ? index.position() : -1;
            case Begin.Keyword keyword -> indexAfterKeyword(request, keyword);
            case Begin.Unknown _ -> -1;
        };
    }

    private static int indexAfterKeyword(Arguments request, Begin.Keyword keyword) {
        int count = request.count();
        boolean forward = keyword.startFrom() > 0;
        int start = forward ? keyword.startFrom() : count + keyword.startFrom();
        int step = forward ? 1 : -1;
        for (int i = start; i > 0 && i < count; i += step) {
            if (request.equalsIgnoreCase(i, keyword.keyword())) return i + 1;
        }
        return -1;
    }

    private static boolean forEachInRange(
            Arguments request, int first, Find.Range range, IntConsumer visitor) {
        int count = request.count();
        int last;
        if (range.last() >= 0) {
            last = first + range.last();
        } else if (range.limit() == 0) {
            last = count + range.last();
        } else {
            last = first + (count - first) / range.limit() + range.last();
        }
        if (last >= count) return false;
        for (int i = first; i <= last; i += range.step()) visitor.accept(i);
        return last >= first;
    }

    private static boolean forEachCountedKey(
            Arguments request, int begin, Find.KeyCount number, IntConsumer visitor) {
        int index = begin + number.numberIndex();
        if (index >= request.count()) return false;
        long keyCount = IntegerArguments.parseOr(request, index, -1);
        int first = begin + number.firstKey();
        if (keyCount <= 0 || keyCount > (request.count() - first) / number.step()) return false;
        for (int i = 0; i < keyCount; i++) visitor.accept(first + i * number.step());
        return true;
    }

    /// Visits the position of SORT's destination key. Values of other options are skipped, and the
    /// last STORE wins.
    private static boolean forEachSortStoreKey(Arguments request, IntConsumer visitor) {
        int storeIndex = -1;
        for (int i = 2; i < request.count(); i++) {
            if (request.equalsIgnoreCase(i, "LIMIT")) {
                i += 2;
            } else if (request.equalsIgnoreCase(i, "GET") || request.equalsIgnoreCase(i, "BY")) {
                i++;
            } else if (request.equalsIgnoreCase(i, "STORE") && i + 1 < request.count()) {
                storeIndex = i + 1;
            }
        }
        if (storeIndex >= 0) visitor.accept(storeIndex);
        return storeIndex >= 0;
    }
}
