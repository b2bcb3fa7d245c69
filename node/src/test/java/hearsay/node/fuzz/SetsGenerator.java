package hearsay.node.fuzz;

import java.util.List;
import java.util.Locale;

/// Generates set commands, covering integer-only, small and large sets.
final class SetsGenerator implements Generator {

    private static final List<String> PATTERNS =
            List.of(
                    "SADD k {m}",
                    "SADD k {m} {m}",
                    "SADD k {n} {n}",
                    "SADD k {m} {m} {m} {m} {m}",
                    "SREM k {m}",
                    "SREM k {m} {m} {m}",
                    "SISMEMBER k m",
                    "SMISMEMBER k {m}",
                    "SCARD k",
                    "SMEMBERS k",
                    "SMOVE k k m",
                    "SPOP k",
                    "SPOP k count",
                    "SRANDMEMBER k",
                    "SRANDMEMBER k count",
                    "SINTER {k}",
                    "SINTERCARD (1 k|2 k k|3 k k k|integer {k}) [LIMIT small]",
                    "SINTERSTORE k {k}",
                    "SUNION {k}",
                    "SUNIONSTORE k {k}",
                    "SDIFF {k}",
                    "SDIFFSTORE k {k}",
                    "SSCAN k 0 COUNT 1000 [MATCH glob]",
                    "SSCAN k cursor [MATCH glob] [COUNT small]",
                    "CONFIG SET set-max-intset-entries entries");

    private static final List<String> NUMBERS =
            List.of(
                    "0",
                    "1",
                    "2",
                    "3",
                    "5",
                    "8",
                    "-1",
                    "-5",
                    "127",
                    "40000",
                    "-70000",
                    "3000000000",
                    "9223372036854775807",
                    "-9223372036854775808");

    private static final List<String> MEMBERS =
            List.of(
                    "0",
                    "1",
                    "2",
                    "3",
                    "-5",
                    "127",
                    "40000",
                    "-70000",
                    "3000000000",
                    "9223372036854775807",
                    "9223372036854775808",
                    "-0",
                    "007",
                    "+3",
                    " 1",
                    "1.5",
                    "",
                    "a",
                    "ab",
                    "b",
                    "c",
                    "d",
                    "\u00ff\u0000",
                    "m".repeat(20),
                    "m".repeat(21),
                    "m".repeat(70));

    /// Count arguments. Large negative counts are omitted, because Redis would actually return that
    /// many members.
    private static final List<String> COUNTS =
            List.of(
                    "0",
                    "1",
                    "2",
                    "3",
                    "7",
                    "12",
                    "-1",
                    "-2",
                    "-9",
                    "100",
                    "-100",
                    "x",
                    "",
                    "9223372036854775807",
                    "-9223372036854775808",
                    "9223372036854775808");

    private static final List<String> MAX_ENTRIES = List.of("0", "1", "4", "8", "512");

    /// Comparison for SPOP: both servers must remove the same number of members. Members left only
    /// on our node are then swapped one by one for those left only on the real server, which
    /// preserves the set's encoding.
    private static final ReplyComparison SPOP_COMPARISON =
            new ReplyComparison() {
                @Override
                public boolean isEquivalent(String[] args, String actual, String expected) {
                    return ReplyComparison.SHAPE.isEquivalent(args, actual, expected);
                }

                @Override
                public boolean mayDiverge() {
                    return true;
                }

                @Override
                public void resynchronize(String[] args, ServerPair servers) {
                    if (args.length < 2) return;
                    var actual = RawReply.items(servers.queryNode("SMEMBERS", args[1]));
                    var expected = RawReply.items(servers.queryRedis("SMEMBERS", args[1]));
                    var extra = actual.stream().filter(m -> !expected.contains(m)).toList();
                    var missing = expected.stream().filter(m -> !actual.contains(m)).toList();
                    // Add before removing the last member, because removing it would delete the
                    // key.
                    boolean singleMember = actual.size() == 1;
                    for (int i = 0; i < Math.min(extra.size(), missing.size()); i++) {
                        if (singleMember)
                            servers.queryNode(
                                    "SADD", args[1], RawReply.bulkContent(missing.get(i)));
                        servers.queryNode("SREM", args[1], RawReply.bulkContent(extra.get(i)));
                        if (!singleMember)
                            servers.queryNode(
                                    "SADD", args[1], RawReply.bulkContent(missing.get(i)));
                    }
                }
            };

    @Override
    public String name() {
        return "set";
    }

    @Override
    public String[] next(Vocabulary vocabulary) {
        return vocabulary
                .define("m", MEMBERS)
                .define("n", NUMBERS)
                .define("count", COUNTS)
                .define("entries", MAX_ENTRIES)
                .generateCommand(PATTERNS);
    }

    @Override
    public ReplyComparison comparison(String[] args) {
        return switch (args[0].toUpperCase(Locale.ROOT)) {
            case "SMEMBERS", "SINTER", "SUNION", "SDIFF" -> ReplyComparison.UNORDERED;
            case "SRANDMEMBER" -> ReplyComparison.SHAPE;
            case "SPOP" -> SPOP_COMPARISON;
            case "SSCAN" -> ReplyComparison.scan(2, ReplyComparison.UNORDERED);
            default -> ReplyComparison.EXACT;
        };
    }

    @Override
    public boolean canMutate(String[] args) {
        return !args[0].equalsIgnoreCase("CONFIG");
    }

    @Override
    public List<String> serverArguments() {
        return List.of("--set-max-intset-entries", "6");
    }

    @Override
    public List<KnownDifference> knownDifferences() {
        return List.of(
                new KnownDifference(
                        "SPOP removes other members, and copying the rest changes the encoding",
                        (args, actual, _) ->
                                args[0].equalsIgnoreCase("OBJECT")
                                        && actual.matches(
                                                "(?s)\\$\\d+\r\n(intset|listpack|hashtable)\r\n")));
    }
}
