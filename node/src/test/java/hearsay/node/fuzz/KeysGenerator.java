package hearsay.node.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.TestNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Generates commands that work on keys of any type. Mixed into the other generators' scripts.
final class KeysGenerator implements Generator {

    private static final List<String> PATTERNS =
            List.of(
                    "COPY k k",
                    "COPY k k REPLACE",
                    "COPY k k DB db [REPLACE]",
                    "DEL {k}",
                    "UNLINK {k}",
                    "EXISTS {k}",
                    "EXPIRE k s [NX|XX|GT|LT|nonsense]",
                    "EXPIRE k s [NX|XX|GT|LT|nonsense] [NX|XX|GT|LT]",
                    "EXPIREAT k at [NX|XX|GT|LT]",
                    "PEXPIRE k ms [NX|XX|GT|LT]",
                    "PEXPIREAT k AT [NX|XX|GT|LT]",
                    "EXPIRETIME k",
                    "PEXPIRETIME k",
                    "TTL k",
                    "PTTL k",
                    "PERSIST k",
                    "KEYS glob",
                    "MOVE k db",
                    "OBJECT ENCODING k",
                    "OBJECT FREQ k",
                    "OBJECT IDLETIME k",
                    "OBJECT nonsense k",
                    "RANDOMKEY",
                    "RESTORE k 0 payload",
                    "RESTORE k ms payload REPLACE",
                    "RESTORE k AT payload [ABSTTL] [REPLACE]",
                    "RESTORE k 0 payload [REPLACE] [IDLETIME idle] [FREQ integer]",
                    "RENAME k k",
                    "RENAMENX k k",
                    "SCAN 0 COUNT 1000",
                    "SCAN 0 [MATCH glob] COUNT 1000 [TYPE type]",
                    "SCAN cursor",
                    "TOUCH {k}",
                    "TYPE k",
                    "DBSIZE",
                    "SELECT 0",
                    "SELECT 1",
                    "SWAPDB db db");

    /// Excludes idle times over 194 days, because Redis stores them in 24 bits and we use 31.
    private static final List<String> IDLE_TIMES = List.of("0", "300", "-300", "x");

    private static final List<String> PAYLOADS = payloads();

    /// RANDOMKEY removes the expired keys it encounters, so afterwards both servers are made to
    /// remove all of them.
    private static final ReplyComparison RANDOMKEY_COMPARISON =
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
                    servers.queryNode("SCAN", "0", "COUNT", "10000");
                    servers.queryRedis("SCAN", "0", "COUNT", "10000");
                }
            };

    @Override
    public String name() {
        return "keys";
    }

    @Override
    public String[] next(Vocabulary vocabulary) {
        return vocabulary
                .define("payload", PAYLOADS)
                .define("idle", IDLE_TIMES)
                .generateCommand(PATTERNS);
    }

    /// SELECT is covered by another test, and OBJECT would echo a key's binary bytes in its error.
    @Override
    public boolean canMutate(String[] args) {
        return !args[0].toUpperCase(Locale.ROOT).matches("SELECT|OBJECT");
    }

    @Override
    public List<KnownDifference> knownDifferences() {
        return List.of(
                new KnownDifference(
                        "Rounding the last moment of all to seconds overflows, or does not: as the"
                                + " C compiler likes.",
                        (args, _, expectedReply) ->
                                args[0].equalsIgnoreCase("EXPIRETIME")
                                        && expectedReply.startsWith(":-9223372036854775")));
    }

    @Override
    public ReplyComparison comparison(String[] args) {
        return switch (args[0].toUpperCase(Locale.ROOT)) {
            case "KEYS" -> ReplyComparison.UNORDERED;
            case "SCAN" -> ReplyComparison.KEYSPACE_SCAN;
            case "RANDOMKEY" -> RANDOMKEY_COMPARISON;
            case "TTL", "EXPIRETIME" -> ReplyComparison.near(60);
            case "PTTL", "PEXPIRETIME" -> ReplyComparison.near(60_000);
            case "OBJECT" -> ReplyComparison.near(60);
            default -> ReplyComparison.EXACT;
        };
    }

    /// Returns valid and invalid DUMP payloads. Avoids integers from 0 to 9999, for which Redis
    /// shares one object, and thus one idle time, among all keys.
    private static List<String> payloads() {
        var payloads = new ArrayList<String>();
        var client = new TestNode().connect();
        for (var value : List.of("abc", "12345", "-70000", "3000000000", "a".repeat(1000), "")) {
            client.request("SET", "key", value);
            client.take();
            client.request("DUMP", "key");
            payloads.add(RawReply.bulkContent(new String(client.take(), ISO_8859_1)));
        }
        payloads.add("");
        payloads.add("nonsense");
        payloads.add(payloads.getFirst().replace('b', 'x'));
        return payloads;
    }
}
