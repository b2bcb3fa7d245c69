package hearsay.node.fuzz;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// Generates stream and consumer group commands.
///
/// Stream nodes hold five entries, so that trimming hits node boundaries, and there are few IDs and
/// names. Idle times are either zero or hours, because values in between would depend on the two
/// servers' clocks.
final class StreamsGenerator implements Generator {

    private static final List<String> KEYS = List.of("a", "a", "b", "b", "c", "");

    // spotless:off
    private static final List<String> NEW_IDS = List.of(
            "0-*", "1-*", "1-*", "2-*", "2-*", "3-*", "3-*", "5-*", "5-*", "9-*", "1-1", "1-2", "2-1", "3-3", "4-0", "5-5", "7", "8-8",
            "10-1", "0-0", "0-1", "18446744073709551615-*", "18446744073709551614-1", "-", "+", "1-", "x-*", "-1-*", "1--1", "01-*", "+9-*");
    private static final List<String> IDS = List.of(
            "0", "1", "2", "3", "0-0", "0-1", "1-0", "1-1", "1-2", "1-3", "1-4", "2-0", "2-1", "2-2", "2-3", "3-0", "3-1", "3-2", "3-3",
            "3-4", "4-0", "5-0", "5-1", "5-5", "5-6", "7-0", "8-8", "9-0", "9-1", "10-1");
    private static final List<String> UNUSUAL_IDS = List.of(
            "18446744073709551615-18446744073709551615", "18446744073709551615", "18446744073709551616", "-", "+", "$", ">", "*", "1-*", "x",
            "", "1-", "-1", "1-x", "1--1", " 1-1", "1-+2", "001-01", "1-1-1", "1-18446744073709551615", "(1-1", "9223372036854775808-1");
    private static final List<String> RANGE_BOUNDS = List.of(
            "-", "+", "-", "+", "(1-1", "(2-2", "(3", "(0-0", "(0", "(", "(-", "(+", "(18446744073709551615-18446744073709551615",
            "1-18446744073709551615", "(1-18446744073709551615");
    private static final List<String> COUNTS = List.of("0", "1", "2", "3", "5", "10", "100", "-1", "x", "9223372036854775807");
    private static final List<String> LENGTHS = List.of("0", "1", "2", "3", "4", "5", "6", "8", "10", "15", "20", "-1", "x");
    private static final List<String> IDLE_TIMES = List.of("0", "0", "0", "7200000", "7200000", "-1", "x", "9223372036854775807");
    private static final List<String> COUNTER_VALUES = List.of("0", "1", "2", "3", "7", "100", "-1", "-2", "x", "9223372036854775807");

    private static final List<String> PATTERNS = List.of(
            "XADD sk new f v", "XADD sk new f v", "XADD sk new f v", "XADD sk new f v f v", "XADD sk new f v f v", "XADD sk new {f v}",
            "XADD sk new ff", "XADD sk [NOMKSTREAM] new f v", "XADD sk [NOMKSTREAM] (MAXLEN|MINID) id new f v",
            "XADD sk MAXLEN [=|~] length new f v", "XADD sk MINID [=|~] id new {f v}", "XADD sk MAXLEN ~ length LIMIT count new f v",
            "XADD sk MINID ~ id LIMIT count [NOMKSTREAM] new f v", "XADD sk [LIMIT count] new f v", "XADD sk MAXLEN length MINID id new f v",
            "XLEN sk", "XRANGE sk edge edge", "XRANGE sk id edge [COUNT count]", "XRANGE sk (id|odd) (id|odd|edge)", "XRANGE sk - +",
            "XREVRANGE sk edge edge", "XREVRANGE sk edge id [COUNT count]", "XREVRANGE sk (id|odd) (id|odd|edge)", "XREVRANGE sk + -",
            "XDEL sk {id}", "XDEL sk {id}", "XDEL sk {id} odd", "XDEL sk {id} {id} {id}",
            "XTRIM sk MAXLEN [=|~] length", "XTRIM sk MINID [=|~] id", "XTRIM sk MAXLEN ~ length LIMIT count", "XTRIM sk MINID ~ (id|odd) LIMIT count",
            "XTRIM sk MAXLEN length LIMIT count", "XTRIM sk LIMIT count", "XTRIM sk [MAXLEN length] [MINID id] [LIMIT count]",
            "XREAD STREAMS sk id", "XREAD [COUNT count] STREAMS sk sk id id", "XREAD STREAMS sk (odd|id)", "XREAD STREAMS sk sk id",
            "XREAD [COUNT count] [NOACK] [GROUP g c] STREAMS sk id", "XREAD BLOCK soon [COUNT count] STREAMS sk id", "XREAD BLOCK soon STREAMS sk $",
            "XREADGROUP GROUP g c STREAMS sk >", "XREADGROUP GROUP g c COUNT count STREAMS sk >", "XREADGROUP GROUP g c COUNT count STREAMS sk >",
            "XREADGROUP GROUP g c COUNT count NOACK STREAMS sk >", "XREADGROUP GROUP g c [COUNT count] [NOACK] STREAMS sk sk > >",
            "XREADGROUP GROUP g c [COUNT count] STREAMS sk id", "XREADGROUP GROUP g c [COUNT count] STREAMS sk (odd|id)",
            "XREADGROUP [COUNT count] [NOACK] GROUP g c STREAMS sk sk (>|id) (>|id)", "XREADGROUP GROUP g c BLOCK soon STREAMS sk >",
            "XREADGROUP COUNT count NOACK STREAMS sk >",
            "XGROUP CREATE sk g (id|0|0|$) MKSTREAM", "XGROUP CREATE sk g (id|0|0|$) MKSTREAM", "XGROUP CREATE sk g (id|0|0|$|odd) [MKSTREAM]",
            "XGROUP CREATE sk g (id|$) [MKSTREAM] [ENTRIESREAD many] [MKSTREAM]", "XGROUP SETID sk g (id|odd|0|$)", "XGROUP SETID sk g (id|$|0) [ENTRIESREAD many]",
            "XGROUP DESTROY sk g", "XGROUP CREATECONSUMER sk g c", "XGROUP DELCONSUMER sk g c", "XGROUP (CREATE|SETID) sk g id nonsense",
            "XACK sk g {id}", "XACK sk g {id}", "XACK sk g {id} odd", "XACK sk g {id} {id}",
            "XPENDING sk g", "XPENDING sk g - + count", "XPENDING sk g (id|edge|odd) (id|edge|odd) count [c]", "XPENDING sk g IDLE idle - + count [c]",
            "XPENDING sk g [IDLE idle] (id|edge) (id|edge) count [c]", "XPENDING sk g IDLE idle", "XPENDING sk g - +",
            "XCLAIM sk g c idle {id}", "XCLAIM sk g c idle {id} [JUSTID] [FORCE]", "XCLAIM sk g c 0 {id} FORCE", "XCLAIM sk g c 0 {id} IDLE 86400000",
            "XCLAIM sk g c idle {id} [IDLE age] [RETRYCOUNT many] [FORCE] [JUSTID] [LASTID id]", "XCLAIM sk g c idle {id} TIME (1000|0|-1|x) [FORCE]",
            "XCLAIM sk g c idle {id} odd", "XCLAIM sk g c 0 {id} {id} FORCE IDLE 86400000",
            "XAUTOCLAIM sk g c idle (id|edge|odd|0|0)", "XAUTOCLAIM sk g c idle (0|id) [COUNT count] [JUSTID]", "XAUTOCLAIM sk g c 0 0 COUNT count",
            "XINFO STREAM sk", "XINFO STREAM sk", "XINFO STREAM sk FULL", "XINFO STREAM sk FULL COUNT count", "XINFO STREAM sk nonsense", "XINFO GROUPS sk",
            "XINFO GROUPS sk", "XINFO CONSUMERS sk g", "XINFO nonsense sk",
            "XSETID sk id", "XSETID sk id [ENTRIESADDED many] [MAXDELETEDID id]", "XSETID sk (id|odd) [MAXDELETEDID (id|odd)]");
    // spotless:on

    @Override
    public String name() {
        return "stream";
    }

    @Override
    public List<String> serverArguments() {
        return List.of("--stream-node-max-entries", "5", "--stream-node-max-bytes", "300");
    }

    @Override
    public String[] next(Vocabulary vocabulary) {
        return vocabulary
                .define("sk", KEYS)
                .define("new", NEW_IDS)
                .define("id", IDS)
                .define("odd", UNUSUAL_IDS)
                .define("edge", RANGE_BOUNDS)
                .define("f", List.of("f", "f", "f", "g", "12", ""))
                .define("g", List.of("g", "g", "h", "G", ""))
                .define("c", List.of("alice", "alice", "bob", "bob", "carol", ""))
                .define("count", COUNTS)
                .define("length", LENGTHS)
                .define("idle", IDLE_TIMES)
                .define("age", List.of("0", "86400000", "-1", "x", "9223372036854775807"))
                .define("many", COUNTER_VALUES)
                .define("soon", List.of("1", "1", "-1", "x", "9223372036854775807x", ""))
                .generateCommand(PATTERNS);
    }

    /// Blocking commands are never mutated, so that none can block forever.
    @Override
    public boolean canMutate(String[] args) {
        return List.of(args).stream().noneMatch(arg -> arg.equalsIgnoreCase("BLOCK"));
    }

    @Override
    public ReplyComparison comparison(String[] args) {
        return switch (args[0].toUpperCase(Locale.ROOT)) {
            case "XPENDING" ->
                    (_, actual, expected) -> maskIdleTimes(actual).equals(maskIdleTimes(expected));
            case "XINFO" ->
                    (_, actual, expected) ->
                            maskTimestamps(actual).equals(maskTimestamps(expected));
            case "XADD" ->
                    List.of(args).contains("*") ? GENERATED_ID_COMPARISON : ReplyComparison.EXACT;
            default -> ReplyComparison.EXACT;
        };
    }

    @Override
    public List<KnownDifference> knownDifferences() {
        return List.of(
                KnownDifference.of("XINFO HELP", "the words are ours"),
                KnownDifference.of("XGROUP HELP", "the words are ours"));
    }

    /// Comparison for an auto-generated ID, which depends on each server's clock.
    private static final ReplyComparison GENERATED_ID_COMPARISON =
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
                    if (servers.queryRedis("TYPE", args[1]).equals("+stream\r\n")) {
                        servers.copyKey(args[1]);
                    }
                }
            };

    private static final Pattern IDLE_TIME = Pattern.compile(":\\d+\r\n(:\\d+\r\n)");
    private static final Pattern TIMESTAMP =
            Pattern.compile(
                    "(\r\n:)(1[6-9]\\d{11}|2\\d{12})(?=\r\n)|((?:idle|inactive)\r\n:)(?!-1\r)-?\\d+");

    private static String maskIdleTimes(String reply) {
        return IDLE_TIME.matcher(reply).replaceAll(":idle\r\n$1");
    }

    private static String maskTimestamps(String reply) {
        return TIMESTAMP.matcher(reply).replaceAll("$1$3now");
    }

    private static final String CONSUMER_PREFIX =
            "(\\*[68]|%[34])\r\n\\$4\r\nname\r\n\\$\\d+\r\n[^\r]*\r\n";
    private static final String IDLE_CONSUMER =
            CONSUMER_PREFIX + "\\$7\r\npending\r\n:0\r\n\\$4\r\nidle\r\n:now\r\n";
    private static final String IDLE_CONSUMER_IN_FULL =
            CONSUMER_PREFIX
                    + "\\$9\r\nseen-time\r\n:\\w+\r\n\\$9\r\npel-count\r\n:0\r\n"
                    + "\\$7\r\npending\r\n\\*0\r\n";
}
