package hearsay.node.fuzz;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// Decides whether two replies to the same command are equivalent when they need not be
/// byte-identical.
public interface ReplyComparison {

    /// @param actual our node's reply, which is known to differ from `expected`
    boolean isEquivalent(String[] args, String actual, String expected);

    /// Returns whether the servers' data may have diverged even though the replies are equivalent.
    /// If so, [#resynchronize] is called before the next command.
    default boolean mayDiverge() {
        return false;
    }

    /// Makes both servers' data identical again.
    default void resynchronize(String[] args, ServerPair servers) {}

    /// Requires identical bytes.
    ReplyComparison EXACT = (_, _, _) -> false;

    /// Requires the same elements in any order, as for the members of a hash table.
    ReplyComparison UNORDERED =
            (_, actual, expected) ->
                    sameHeader(actual, expected)
                            && sorted(RawReply.items(actual))
                                    .equals(sorted(RawReply.items(expected)));

    /// Requires the same pairs in any order, as for the fields and values of a hash table.
    ReplyComparison UNORDERED_PAIRS =
            (_, actual, expected) ->
                    sameHeader(actual, expected)
                            && sorted(pairs(RawReply.items(actual)))
                                    .equals(sorted(pairs(RawReply.items(expected))));

    /// Requires the same reply type and element count, for randomly chosen results.
    ReplyComparison SHAPE = (_, actual, expected) -> shape(actual).equals(shape(expected));

    /// Requires that both replies are errors, or neither is.
    ReplyComparison SAME_OUTCOME =
            (_, actual, expected) -> RawReply.isError(actual) == RawReply.isError(expected);

    /// Compares a scan of the keyspace; see [#scan].
    ReplyComparison KEYSPACE_SCAN = touchingKeys(scan(1, UNORDERED));

    /// Wraps the comparison for a command that touches an arbitrary subset of keys, and so may
    /// expire different ones on each server.
    static ReplyComparison touchingKeys(ReplyComparison comparison) {
        return new ReplyComparison() {
            @Override
            public boolean isEquivalent(String[] args, String actual, String expected) {
                return comparison.isEquivalent(args, actual, expected);
            }

            @Override
            public boolean mayDiverge() {
                return true;
            }

            @Override
            public void resynchronize(String[] args, ServerPair servers) {
                servers.touchAllKeys();
            }
        };
    }

    /// Compares a scan step; `cursorIndex` is the index of the cursor argument. Order and batch
    /// size depend on the hash table, so the elements are compared only if both servers complete
    /// the whole scan in one call.
    static ReplyComparison scan(int cursorIndex, ReplyComparison elements) {
        return (args, actual, expected) -> {
            var actualItems = RawReply.items(actual);
            var expectedItems = RawReply.items(expected);
            if (actualItems.size() != 2 || expectedItems.size() != 2) return false;
            boolean complete =
                    isScanComplete(actualItems)
                            && isScanComplete(expectedItems)
                            && args[cursorIndex].equals("0");
            return !complete
                    || elements.isEquivalent(args, actualItems.get(1), expectedItems.get(1));
        };
    }

    /// Accepts integers that differ by at most `tolerance`, for clock-dependent results.
    static ReplyComparison near(long tolerance) {
        return (_, actual, expected) ->
                actual.matches(":\\d+\r\n")
                        && expected.matches(":\\d+\r\n")
                        && Math.abs(parseInteger(actual) - parseInteger(expected)) <= tolerance;
    }

    /// Wraps the comparison for a command that makes random changes. Afterwards, the real server's
    /// values of the given keys are copied to our node.
    ///
    /// @param keyIndexes the argument indexes of the keys
    static ReplyComparison divergent(ReplyComparison comparison, int... keyIndexes) {
        return new ReplyComparison() {
            @Override
            public boolean isEquivalent(String[] args, String actual, String expected) {
                return comparison.isEquivalent(args, actual, expected);
            }

            @Override
            public boolean mayDiverge() {
                return true;
            }

            @Override
            public void resynchronize(String[] args, ServerPair servers) {
                for (int position : keyIndexes) {
                    if (position < args.length) servers.copyKey(args[position]);
                }
            }
        };
    }

    private static boolean isScanComplete(List<String> scanReply) {
        return scanReply.getFirst().equals("$1\r\n0\r\n");
    }

    private static boolean sameHeader(String actual, String expected) {
        if (!RawReply.isAggregate(actual) || !RawReply.isAggregate(expected)) return false;
        return actual.substring(0, actual.indexOf('\n'))
                .equals(expected.substring(0, expected.indexOf('\n')));
    }

    private static String shape(String reply) {
        if (reply.isEmpty() || RawReply.isError(reply)) return reply;
        if (RawReply.isAggregate(reply)) return reply.substring(0, reply.indexOf('\n'));
        return reply.startsWith("$-1") ? reply : reply.substring(0, 1);
    }

    private static List<String> sorted(List<String> items) {
        var sorted = new ArrayList<>(items);
        Collections.sort(sorted);
        return sorted;
    }

    private static List<String> pairs(List<String> items) {
        var pairs = new ArrayList<String>();
        for (int i = 0; i + 1 < items.size(); i += 2) pairs.add(items.get(i) + items.get(i + 1));
        return pairs;
    }

    private static long parseInteger(String reply) {
        return Long.parseLong(reply.substring(1, reply.length() - 2));
    }
}
