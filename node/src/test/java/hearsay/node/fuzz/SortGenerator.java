package hearsay.node.fuzz;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// Generates SORT on lists, with other keys as BY and GET targets.
final class SortGenerator implements Generator {

    private static final List<String> PATTERNS =
            List.of(
                    "SORT k",
                    "SORT k [ASC|DESC] [ALPHA] [LIMIT part part]",
                    "SORT k BY pat [ASC|DESC] [ALPHA] [LIMIT part part]",
                    "SORT k BY pat ALPHA [DESC] LIMIT part part GET #",
                    "SORT k [BY pat] {GET pat} [ALPHA] [DESC]",
                    "SORT k [ALPHA|DESC] STORE k",
                    "SORT k BY pat [ALPHA] [LIMIT part part] STORE k",
                    "SORT k [BY pat] {GET pat} [ALPHA] STORE k",
                    "SORT k {(ASC|DESC|ALPHA|LIMIT part part|BY pat|GET pat|STORE k|nonsense)}",
                    "SORT_RO k [BY pat] [LIMIT part part] [GET pat] [ALPHA] [DESC]",
                    "SORT_RO k STORE k",
                    "RPUSH k {name}",
                    "RPUSH k {name name name}",
                    "RPUSH k {number}",
                    "RPUSH k {number number number number}",
                    "LPUSH k {number} {name}",
                    "SET k number",
                    "SET k number",
                    "SET k name",
                    "HSET k field number",
                    "HSET k field name",
                    "LRANGE k 0 -1",
                    "LTRIM k 0 30",
                    "DEL {k}");

    @Override
    public String name() {
        return "sort";
    }

    // spotless:off
    private static final List<String> NAMES =
            List.of("a", "b", "c", "counter", "float", "", "d", "\u00ff\u0000\r\n", "B", "a\u0000x", "\u00e9");

    private static final List<String> NUMBERS =
            List.of("1", "2", "3", "10", "-5", "2.5", "1e2", "0", "9223372036854775807", "0x10", " 7", "", "-0");

    private static final List<String> KEY_PATTERNS =
            List.of("*", "*->f", "*->g", "nosort", "", "#", "c*", "*r", "*->", "->*", "a*->f", "\u0000*", "**");
    // spotless:on

    @Override
    public String[] next(Vocabulary vocabulary) {
        return vocabulary
                .define("name", NAMES)
                .define("number", NUMBERS)
                .define("field", List.of("f", "g", "*"))
                .define("part", List.of("0", "1", "2", "3", "100", "-1", "-100", "x"))
                .define("pat", KEY_PATTERNS)
                .generateCommand(PATTERNS);
    }

    /// Handles STORE specially: Redis may reject sortable input (see [#knownDifferences]) and then
    /// stores nothing.
    @Override
    public ReplyComparison comparison(String[] args) {
        for (int i = args.length - 1; i > 2; i--) {
            if (!args[i - 1].equalsIgnoreCase("STORE")) continue;
            return new StoreComparison(args[i]);
        }
        return ReplyComparison.EXACT;
    }

    /// Comparison for a STORE that one server may have rejected. Deletes the destination on both if
    /// it differs.
    private record StoreComparison(String key) implements ReplyComparison {

        @Override
        public boolean isEquivalent(String[] args, String actual, String expected) {
            return actual.equals(expected);
        }

        @Override
        public boolean mayDiverge() {
            return true;
        }

        @Override
        public void resynchronize(String[] args, ServerPair servers) {
            boolean same =
                    servers.queryNode("TYPE", key).equals(servers.queryRedis("TYPE", key))
                            && servers.queryNode("LRANGE", key, "0", "-1")
                                    .equals(servers.queryRedis("LRANGE", key, "0", "-1"));
            if (same) return;
            servers.queryNode("DEL", key);
            servers.queryRedis("DEL", key);
        }
    }

    @Override
    public List<KnownDifference> knownDifferences() {
        return List.of(
                new KnownDifference(
                        "SORT takes an ERANGE that an earlier command has left in errno for its own",
                        (_, actual, expected) -> isRejectedOnlyByRedis(actual, expected)),
                new KnownDifference(
                        "what has the same weight, or none, comes in the order of a hash table",
                        (args, actual, expected) ->
                                hasOption(args, "BY")
                                        && RawReply.isAggregate(actual)
                                        && RawReply.isAggregate(expected)
                                        && RawReply.items(actual).size()
                                                == RawReply.items(expected).size()));
    }

    private static boolean hasOption(String[] args, String option) {
        return args[0].toUpperCase(Locale.ROOT).startsWith("SORT")
                && Arrays.stream(args).anyMatch(option::equalsIgnoreCase);
    }

    private static boolean isRejectedOnlyByRedis(String actual, String expected) {
        return expected.startsWith("-ERR One or more scores can't be converted")
                && !RawReply.isError(actual);
    }
}
