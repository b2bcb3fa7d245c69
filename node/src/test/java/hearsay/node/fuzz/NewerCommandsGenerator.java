package hearsay.node.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.TestNode;
import hearsay.node.command.Commands;
import hearsay.node.dispatch.CommandTable;
import hearsay.node.version.ServerVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Generates the commands that one version added after Redis 7.2, and the older commands they
/// interact with. Occasionally generates commands that the version lacks, to check those errors
/// too.
///
/// Times are absolute, because the clocks of the two servers differ.
final class NewerCommandsGenerator implements Generator {

    // spotless:off
    private static final List<String> PATTERNS = List.of(
            "HSET k {f v}", "HSET k {f v}", "HSET k {f v} {f v} {f v}", "HSETNX k f v", "HGETALL k", "HKEYS k", "HMGET k {f}", "HLEN k", "HDEL k {f}",
            "HINCRBY k f integer", "HINCRBYFLOAT k f (1|0.5|x)", "HSTRLEN k f", "HEXISTS k f",
            "HPEXPIREAT k AT FIELDS # {f}", "HPEXPIREAT k AT FIELDS # {f}", "HPEXPIREAT k AT [NX|XX|GT|LT] FIELDS # {f}",
            "HEXPIREAT k at FIELDS # {f}", "HEXPIREAT k at [NX|XX|GT|LT] FIELDS # {f}", "HPEXPIREAT k 1 [NX|XX|GT|LT] FIELDS # f",
            "HEXPIRE k oddtime [NX|XX|GT|LT] FIELDS # {f}", "HPEXPIRE k oddtime [NX|XX|GT|LT] FIELDS # {f}",
            "HPERSIST k FIELDS 1 f", "HTTL k FIELDS # {f}", "HPTTL k FIELDS # {f}", "HEXPIRETIME k FIELDS # {f}", "HPEXPIRETIME k FIELDS # {f}",
            "HGETEX k FIELDS # {f}", "HGETEX k (EXAT at|PXAT AT|PERSIST|EX oddtime|PX oddtime) FIELDS # {f}", "HGETEX k PERSIST EXAT at FIELDS # f",
            "HSETEX k FIELDS ## fh v [gi v]", "HSETEX k [FNX|FXX] [EXAT at|PXAT AT|KEEPTTL|EX oddtime|PX oddtime] FIELDS ## fh v [gi v]",
            "HSETEX k PXAT AT FIELDS ## fh v [gi v]", "HSETEX k PXAT 1 FIELDS ## f v", "HGETDEL k FIELDS # {f}",
            "HSETEX k (NX|XX) [FNX|FXX] [PXAT AT|KEEPTTL|EX oddtime] FIELDS ## fh v",
            "HSCAN k 0 COUNT 1000 [MATCH glob] [NOVALUES]", "HRANDFIELD k 1",
            "SET k v", "SET k v IFEQ v", "SET k v IFEQ v [GET] [KEEPTTL|PXAT AT]", "SET k v IFNE v [GET]", "SET k v (IFDEQ|IFDNE) digest", "SET k v (IFDEQ|IFDNE) 0123456789abcdef GET",
            "SET k v [NX] IFEQ v", "GET k", "MGET {k}", "APPEND k v", "DELEX k", "DELEX k (IFEQ|IFNE) v", "DELEX k (IFDEQ|IFDNE) digest", "DIGEST k", "DELIFEQ k v",
            "MSETEX 1 k v", "MSETEX 2 k v k v [NX|XX] [PXAT AT|EXAT at|KEEPTTL|EX oddtime]", "MSETEX (1|2|integer) {k v} [NX|XX]",
            "XADD k new f v", "XADD k new f v", "XADD k new f v", "XADD k [KEEPREF|DELREF|ACKED] MAXLEN small new f v", "XADD k MAXLEN small [KEEPREF|DELREF|ACKED] new f v",
            "XGROUP CREATE k g 0 MKSTREAM", "XREADGROUP GROUP g c [COUNT small] STREAMS k >", "XREADGROUP GROUP g c STREAMS k >", "XACK k g {id}",
            "XREADGROUP GROUP g c CLAIM (7200000|0x|-1) [COUNT small] STREAMS k >", "XCLAIM k g c 0 {id} IDLE 86400000", "XDEL k {id}",
            "XDELEX k [KEEPREF|DELREF|ACKED] IDS # {id}", "XDELEX k [KEEPREF|DELREF|ACKED] IDS # {id}", "XACKDEL k g [KEEPREF|DELREF|ACKED] IDS # {id}",
            "XTRIM k MAXLEN small [KEEPREF|DELREF|ACKED]", "XTRIM k MINID id [KEEPREF|DELREF|ACKED]", "XREAD STREAMS k +", "XREAD [COUNT small] STREAMS k k (+|id) +",
            "XPENDING k g", "XLEN k", "XRANGE k - +", "XRANGE k + +",
            "ZADD k {small v}", "ZSCAN k 0 COUNT 1000 [NOSCORES]", "SETBIT k 7 1",
            "BITCOUNT k [index] [index] [BYTE|BIT|x]", "BITPOS k (0|1|x) [index] [index] [BYTE|BIT|x]",
            "CLIENT KILL MAXAGE (0|-1|x|1000000)", "CLIENT (LIST|KILL) (NAME|LIB-NAME|LIB-VER|IP|ADDR|LADDR) nothing", "CLIENT (LIST|KILL) (FLAGS|CAPA|DB|IDLE|TYPE|USER|ID) x",
            "BITOP (DIFF|DIFF1|ANDOR|ONE) k k k [k]", "BITOP (DIFF|ONE) k k",
            "OBJECT ENCODING k", "DEBUG RELOAD");
    // spotless:on

    /// No count exceeds two billion: with that many fields, HEXPIRE can crash redis-server 8.6.2.
    private static final List<String> COUNTS = List.of("0", "1", "2", "5", "-1", "x", "1000000");

    private static final Pattern NON_PRINTABLE = Pattern.compile("[^ -~]");
    private static final Pattern ONE_DAY_IDLE_TIME = Pattern.compile(":864\\d{5}\r\n");

    private final Generator hashes = new HashesGenerator();
    private final Generator streams = new StreamsGenerator();
    private final Generator sortedSets = new SortedSetsGenerator();
    private final String version;
    private final CommandTable table;
    private final List<String> digests = digests();

    /// @param version a value of `hearsay-version`
    NewerCommandsGenerator(String version) {
        this.version = version;
        table = Commands.table(ServerVersion.fromId(version).orElseThrow());
    }

    @Override
    public String name() {
        return version;
    }

    @Override
    public ServerVersion version() {
        return ServerVersion.fromId(version).orElseThrow();
    }

    @Override
    public String[] next(Vocabulary vocabulary) {
        vocabulary
                .define("k", List.of("a", "b", "c", "a", "b", "c", ""))
                .define("f", List.of("f", "f", "g", "g", "h", "i", "1", ""))
                // HSETEX with a duplicate field can crash redis-server 8.6.2.
                .define("fh", List.of("f", "h"))
                .define("gi", List.of("g", "i"))
                .define("digest", digests)
                // No times near the maximum, whose result depends on the clock.
                .define("oddtime", List.of("-1", "0", "x", "-9223372036854775808"))
                .define("new", List.of("1-*", "2-*", "3-*", "5-*", "9-*", "1-1", "7", "x"))
                .define("id", List.of("1-0", "1-1", "2-0", "2-1", "3-0", "3-1", "5-0", "7-0", "x"))
                .define("g", List.of("g", "g", "g", "h"))
                .define("c", List.of("alice", "bob"));
        var args = vocabulary.generateCommand(PATTERNS);
        while (table.find(args[0]) == null && !vocabulary.oneIn(10)) {
            args = vocabulary.generateCommand(PATTERNS);
        }
        return counted(args, vocabulary);
    }

    /// Replaces `#` with the number of following arguments and `##` with the number of pairs, or
    /// occasionally with an arbitrary count.
    private static String[] counted(String[] args, Vocabulary vocabulary) {
        for (int i = 0; i < args.length; i++) {
            if (!args[i].matches("##?")) continue;
            int count = (args.length - 1 - i) / args[i].length();
            args[i] = vocabulary.oneIn(20) ? vocabulary.pick(COUNTS) : "" + count;
        }
        return args;
    }

    @Override
    public ReplyComparison comparison(String[] args) {
        var name = args[0].toUpperCase(Locale.ROOT);
        return switch (name) {
            case "HTTL", "HPTTL", "HEXPIRETIME", "HPEXPIRETIME" -> TTLS_WITHIN_TOLERANCE;
            case "HSCAN", "ZSCAN" -> scanComparison(args);
            case "XREADGROUP" -> IGNORING_IDLE_TIMES;
            case "CLIENT" -> SAME_CLIENT_COUNT;
            default ->
                    switch (name.charAt(0)) {
                        case 'H' -> hashes.comparison(args);
                        case 'X' -> streams.comparison(args);
                        case 'Z' -> sortedSets.comparison(args);
                        default -> ReplyComparison.EXACT;
                    };
        };
    }

    private ReplyComparison scanComparison(String[] args) {
        boolean omitsValues = args[args.length - 1].toUpperCase(Locale.ROOT).matches("NO.*S");
        return ReplyComparison.scan(
                2, omitsValues ? ReplyComparison.UNORDERED : ReplyComparison.UNORDERED_PAIRS);
    }

    /// Compares field TTLs with a tolerance of 60,000, which is one minute for TTLs in
    /// milliseconds.
    private static final ReplyComparison TTLS_WITHIN_TOLERANCE =
            (args, actual, expected) -> {
                if (!RawReply.isAggregate(actual) || !RawReply.isAggregate(expected)) return false;
                var actualItems = RawReply.items(actual);
                var expectedItems = RawReply.items(expected);
                if (actualItems.size() != expectedItems.size()) return false;
                var tolerant = ReplyComparison.near(60_000);
                for (int i = 0; i < actualItems.size(); i++) {
                    boolean same = actualItems.get(i).equals(expectedItems.get(i));
                    if (!same
                            && !tolerant.isEquivalent(
                                    args, actualItems.get(i), expectedItems.get(i))) return false;
                }
                return true;
            };

    /// Compares only the number of clients in CLIENT LIST, since their details differ between
    /// servers.
    private static final ReplyComparison SAME_CLIENT_COUNT =
            (_, actual, expected) ->
                    actual.contains("id=")
                            && expected.contains("id=")
                            && actual.lines().count() == expected.lines().count();

    /// Ignores the idle times of entries that were claimed with an idle time of one day.
    private static final ReplyComparison IGNORING_IDLE_TIMES =
            (_, actual, expected) ->
                    ONE_DAY_IDLE_TIME
                            .matcher(actual)
                            .replaceAll("")
                            .equals(ONE_DAY_IDLE_TIME.matcher(expected).replaceAll(""));

    @Override
    public boolean canMutate(String[] args) {
        // redis-server 8.6.2 replies twice to an invalid digest with GET.
        boolean hasDigest = Stream.of(args).anyMatch(arg -> arg.matches("(?i)ifd(eq|ne)"));
        return !hasDigest
                && !args[0].toUpperCase(Locale.ROOT).matches("CLIENT|DEBUG|OBJECT|HPERSIST");
    }

    /// Returns the digests of the string values used here, plus a few that are invalid or match
    /// nothing.
    private static List<String> digests() {
        var digests = new ArrayList<>(List.of("0", "x", "0123456789abcdef"));
        var client = new TestNode("--hearsay-version", "redis-8.4").connect();
        for (var value : List.of("", "0", "7", "abc", "3.14")) {
            client.request("SET", "k", value);
            client.take();
            client.request("DIGEST", "k");
            digests.add(RawReply.bulkContent(new String(client.take(), ISO_8859_1)));
        }
        return digests;
    }

    @Override
    public List<KnownDifference> knownDifferences() {
        return List.of(
                new KnownDifference(
                        "errors show words that are no text otherwise",
                        (args, actual, expected) ->
                                RawReply.isError(actual)
                                        && RawReply.isError(expected)
                                        && Stream.of(args).anyMatch(NON_PRINTABLE.asPredicate())),
                new KnownDifference(
                        "a hash is a listpackex only if one of its fields had a time",
                        (args, actual, expected) ->
                                args[0].equalsIgnoreCase("OBJECT")
                                        && actual.contains("listpack")
                                        && expected.contains("listpackex")),
                new KnownDifference(
                        "Redis 8 and Valkey 9 embed shorter strings with their keys",
                        (args, actual, expected) ->
                                args[0].equalsIgnoreCase("OBJECT")
                                        && actual.contains("embstr")
                                        && expected.contains("raw")),
                new KnownDifference(
                        "Valkey 9.1 embeds strings in up to 128 bytes, not 64",
                        (args, actual, expected) ->
                                version() == ServerVersion.VALKEY_9_1_0
                                        && args[0].equalsIgnoreCase("OBJECT")
                                        && actual.contains("raw")
                                        && expected.contains("embstr")),
                new KnownDifference(
                        "Valkey puts HPERSIST's error about the type into an array",
                        (args, actual, expected) ->
                                args[0].equalsIgnoreCase("HPERSIST")
                                        && expected.equals("*1\r\n" + actual)));
    }
}
