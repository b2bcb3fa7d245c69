package hearsay.node.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import hearsay.node.RealRedis;
import hearsay.node.TestNode;
import hearsay.node.version.ServerVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Our node and a real server, which receive the same requests.
///
/// Requests to the real server are pipelined. A batch ends early where the data must be
/// resynchronized before the next request.
public final class ServerPair implements AutoCloseable {

    private static final int BATCH_SIZE = 200;
    private static final Pattern BLOCKING = Pattern.compile("(?i)B[LRZ].*");
    private static final List<String> KEY_TOUCHING_COMMANDS = List.of("SCAN", "RANDOMKEY", "EXEC");

    private final RealRedis redis;
    private final Generator generator;
    private final Generator keysGenerator = new KeysGenerator();
    private final int protocol;
    private final List<KnownDifference> knownDifferences = new ArrayList<>();
    private final Map<String, Integer> knownDifferenceCounts = new LinkedHashMap<>();
    private final List<String[]> queuedCommands = new ArrayList<>();
    private final boolean comparesEvents;
    private boolean eventsDiffered;
    private final List<KnownDifference> knownEventDifferences = new ArrayList<>();
    private @Nullable Connections run;
    private @Nullable NotificationCollector events;

    /// Commands sent to only one of the servers during this script, to resynchronize their data.
    private final Set<String> outOfBand = new TreeSet<>();

    /// Whether an error was accepted as a known difference in this script, so that the statistics
    /// differ.
    private boolean errorsDiffer;

    /// The state for one script: a flushed real server and a fresh Hearsay node.
    private record Connections(
            TestNode.Client actual,
            TestNode node,
            TestNode.Client nodeSideClient,
            FuzzConnection expected,
            FuzzConnection redisSideConnection) {}

    ServerPair(RealRedis redis, Generator generator, int protocol) {
        this(redis, generator, protocol, false);
    }

    /// Returns a server pair that must also emit the same keyspace events after each command.
    ///
    /// @param knownDifferences the accepted differences in events
    static ServerPair withEvents(
            RealRedis redis, Generator generator, List<KnownDifference> knownDifferences) {
        var servers = new ServerPair(redis, generator, 2, true);
        servers.knownEventDifferences.addAll(knownDifferences);
        return servers;
    }

    private ServerPair(RealRedis redis, Generator generator, int protocol, boolean comparesEvents) {
        this.comparesEvents = comparesEvents;
        this.redis = redis;
        this.generator = generator;
        this.protocol = protocol;
        knownDifferences.addAll(keysGenerator.knownDifferences());
        knownDifferences.addAll(generator.knownDifferences());
    }

    /// Runs the script on both servers and returns the first mismatch, or null.
    @Nullable Mismatch run(List<String[]> script) {
        reset();
        for (int index = 0; index < script.size(); ) {
            int end = batchEnd(script, index);
            var mismatch = runBatch(script, index, end);
            if (mismatch != null) return mismatch;
            index = end;
        }
        var log = run().node.log().stream().filter(line -> !isExpectedLogLine(line)).toList();
        if (!log.isEmpty() && !comparesEvents) {
            return new Mismatch(
                    script.size() - 1, new String[] {"(the log)"}, String.join("\n", log), "");
        }
        return null;
    }

    /// Returns whether a log line is expected: RESTORE logs why it rejects the fuzzer's invalid
    /// payloads, and scripts also use features of other versions.
    private static boolean isExpectedLogLine(String line) {
        return isReloadLogLine(line)
                || line.startsWith("Internal error in RDB reading offset ")
                || line.contains(" needs hearsay-version ");
    }

    private static boolean isReloadLogLine(String line) {
        return line.equals("DB saved on disk")
                || line.startsWith("Done loading RDB")
                || line.equals("DB reloaded by DEBUG RELOAD");
    }

    ServerVersion version() {
        return generator.version();
    }

    /// Returns how often each known difference was seen.
    Map<String, Integer> knownDifferenceCounts() {
        return knownDifferenceCounts;
    }

    /// Queries our node on a side connection, in the database that the client under test has
    /// selected.
    public String queryNode(String... args) {
        outOfBand.add(args[0].toLowerCase(Locale.ROOT));
        run().nodeSideClient.session().database(run().actual.session().database());
        return execute(run().nodeSideClient, args);
    }

    /// Queries the real server on a side connection, in the database that the client under test has
    /// selected.
    public String queryRedis(String... args) {
        outOfBand.add(args[0].toLowerCase(Locale.ROOT));
        run().redisSideConnection
                .call("SELECT", Integer.toString(run().actual.session().database()));
        return run().redisSideConnection.call(args);
    }

    /// Returns the lower-case names of the commands sent to only one of the servers.
    Set<String> outOfBandCommands() {
        return outOfBand;
    }

    /// Returns our node's replies to queries in the given database.
    List<String> queryNodeDb(int db, List<String[]> queries) {
        run().nodeSideClient.session().database(db);
        return queries.stream().map(args -> execute(run().nodeSideClient, args)).toList();
    }

    /// Returns the real server's replies to queries in the given database.
    List<String> queryRedisDb(int db, List<String[]> queries) {
        var outOfBand = run().redisSideConnection;
        outOfBand.write("SELECT", Integer.toString(db));
        queries.forEach(outOfBand::write);
        outOfBand.flush();
        outOfBand.read();
        return queries.stream().map(_ -> outOfBand.read()).toList();
    }

    /// Copies a key from the real server to our node. If our node rejects the value, the key is
    /// deleted on both.
    public void copyKey(String key) {
        var expected = queryRedis("DEBUG", "DIGEST-VALUE", key);
        // Leave an identical value untouched, because a client may be watching it.
        if (expected.equals(queryNode("DEBUG", "DIGEST-VALUE", key))) return;
        var dump = queryRedis("DUMP", key);
        if (dump.startsWith("$-1") || dump.startsWith("_")) {
            queryNode("DEL", key);
            return;
        }
        var pttl = queryRedis("PTTL", key).substring(1).strip();
        var ttl = pttl.equals("-1") ? "0" : pttl;
        if (queryNode("RESTORE", key, ttl, RawReply.bulkContent(dump), "REPLACE").equals("+OK\r\n"))
            return;
        queryNode("DEL", key);
        queryRedis("DEL", key);
    }

    @Override
    public void close() {
        if (run == null) return;
        if (events != null) events.close();
        run.expected.close();
        run.redisSideConnection.close();
        run = null;
    }

    private Connections run() {
        return Objects.requireNonNull(run);
    }

    private void reset() {
        close();
        queuedCommands.clear();
        errorsDiffer = false;
        outOfBand.clear();
        var expected = new FuzzConnection(redis.port());
        var outOfBand = new FuzzConnection(redis.port());
        outOfBand.call("FLUSHALL");
        outOfBand.call("SCRIPT", "FLUSH");
        for (var user : RawReply.items(outOfBand.call("ACL", "USERS"))) {
            outOfBand.call("ACL", "DELUSER", RawReply.bulkContent(user));
        }
        outOfBand.call("ACL", "LOG", "RESET");
        outOfBand.call("DEBUG", "SET-ACTIVE-EXPIRE", "0");
        restoreConfig(outOfBand);
        expected.call("HELLO", Integer.toString(protocol));
        // Read the real server's clock once, because both servers must agree on the date.
        long seconds =
                Long.parseLong(
                        RawReply.bulkContent(RawReply.items(outOfBand.call("TIME")).getFirst()));
        var node = new TestNode(seconds * 1000, FuzzCommands.nodeArguments(generator));
        node.log().clear();
        var actual = node.connect();
        actual.session().replies().protocol(protocol);
        var nodeSideClient = node.connect();
        execute(nodeSideClient, "DEBUG", "SET-ACTIVE-EXPIRE", "0");
        execute(nodeSideClient, "CONFIG", "RESETSTAT");
        outOfBand.call("CONFIG", "RESETSTAT");
        run = new Connections(actual, node, nodeSideClient, expected, outOfBand);
        if (comparesEvents) events = new NotificationCollector(node, redis.port());
    }

    /// Restores the generator's configuration, which an earlier script may have changed.
    private void restoreConfig(FuzzConnection outOfBand) {
        var arguments = generator.serverArguments();
        for (int i = 0; i + 1 < arguments.size(); i += 2) {
            outOfBand.call("CONFIG", "SET", arguments.get(i).substring(2), arguments.get(i + 1));
        }
    }

    private int batchEnd(List<String[]> script, int from) {
        for (int i = from; i < script.size() && i < from + BATCH_SIZE; i++) {
            var args = script.get(i);
            // Redis 7.2 replies to a failed login only if it has sent all earlier replies.
            if (i > from && FuzzScript.isFallibleLogin(args)) return i;
            if (comparesEvents) return i + 1;
            // Valkey 9 can stall on a pipeline that continues behind a command that has blocked.
            if (version().isValkey() && BLOCKING.matcher(args[0]).matches()) return i + 1;
            if (args[0].equals(FuzzScript.COMPARE_DATASETS)
                    || args[0].equals(FuzzScript.COMPARE_STATISTICS)
                    || comparison(args).mayDiverge()) return i + 1;
            if (args[0].equalsIgnoreCase("EXEC")
                    && !divergentCommandsInTransaction(script, i).isEmpty()) return i + 1;
        }
        return Math.min(script.size(), from + BATCH_SIZE);
    }

    /// Returns the nondeterministic commands since the previous transaction ended.
    private List<String[]> divergentCommandsInTransaction(List<String[]> script, int exec) {
        var divergent = new ArrayList<String[]>();
        for (int i = exec - 1; i >= 0 && !endsTransaction(script.get(i)); i--) {
            if (comparison(script.get(i)).mayDiverge()) divergent.add(script.get(i));
        }
        return divergent;
    }

    /// Returns whether a command ends a transaction. The start of a transaction is found from the
    /// end of the previous one, because a MULTI may be nested and start nothing.
    private static boolean endsTransaction(String[] args) {
        return args[0].equalsIgnoreCase("EXEC") || args[0].equalsIgnoreCase("DISCARD");
    }

    private @Nullable Mismatch runBatch(List<String[]> script, int from, int end) {
        for (int i = from; i < end; i++) {
            for (var args : FuzzCommands.toRequests(script.get(i))) run().expected.write(args);
        }
        run().expected.flush();
        for (int i = from; i < end; i++) {
            var step = script.get(i);
            if (step[0].equals(FuzzScript.COMPARE_STATISTICS) && !errorsDiffer && !comparesEvents) {
                var difference = new Counts(this).findMismatch(i);
                if (difference != null) return difference;
            }
            if (step[0].equals(FuzzScript.COMPARE_DATASETS) && !comparesEvents) {
                var difference = new DatasetComparator(this).findMismatch(i);
                if (difference != null) return difference;
            }
            for (var args : FuzzCommands.toRequests(step)) {
                var actual = execute(run().actual, args);
                var expected = run().expected.read();
                var eventMismatch = findEventMismatch(i, args);
                boolean matched = repliesMatch(args, actual, expected);
                if (eventMismatch != null) return eventMismatch;
                if (!matched && !comparesEvents) return new Mismatch(i, args, actual, expected);
                if (comparesEvents) discardEvents(args);
            }
        }
        return null;
    }

    private @Nullable Mismatch findEventMismatch(int index, String[] args) {
        if (events == null) return null;
        var actual = events.drainNode();
        var expected = events.drainRedis();
        if (actual.equals(expected)) return null;
        for (var difference : knownEventDifferences) {
            if (difference.matcher().of(args, actual, expected)) {
                eventsDiffered = true;
                return null;
            }
        }
        return new Mismatch(index, args, actual, expected);
    }

    /// Discards the events caused by resynchronization. A command with known differences may or may
    /// not have touched an expired key, so all keys are touched on both servers first.
    private void discardEvents(String[] args) {
        if (eventsDiffered || KEY_TOUCHING_COMMANDS.contains(args[0].toUpperCase(Locale.ROOT))) {
            eventsDiffered = false;
            touchAllKeys();
        }
        Objects.requireNonNull(events).drainNode();
        Objects.requireNonNull(events).drainRedis();
    }

    /// Touches all keys on both servers. Which keys a partial scan visits depends on the hash
    /// table, and visiting an expired key deletes it.
    void touchAllKeys() {
        var exists = new ArrayList<>(Vocabulary.KEYS);
        exists.addFirst("EXISTS");
        var query = List.<String[]>of(exists.toArray(new String[0]));
        for (int db = 0; db < 2; db++) {
            queryNodeDb(db, query);
            queryRedisDb(db, query);
        }
    }

    /// Returns whether the replies agree, comparing a transaction's replies one by one.
    private boolean repliesMatch(String[] args, String actual, String expected) {
        if (expected.equals("+QUEUED\r\n")) queuedCommands.add(args);
        boolean exec = args[0].equalsIgnoreCase("EXEC");
        var replies = exec ? RawReply.items(expected) : List.<String>of();
        boolean matched = true;
        if (exec && RawReply.isAggregate(expected) && replies.size() == queuedCommands.size()) {
            var actualItems = RawReply.items(actual);
            matched =
                    actualItems.size() == replies.size()
                            && RawReply.isAggregate(actual) == RawReply.isAggregate(expected);
            if (matched && replies.isEmpty()) matched = actual.equals(expected);
            for (int i = 0; matched && i < actualItems.size(); i++) {
                matched =
                        singleReplyMatches(
                                queuedCommands.get(i), actualItems.get(i), replies.get(i));
            }
        } else {
            matched = singleReplyMatches(args, actual, expected);
        }
        boolean transactionEnded = exec || args[0].equalsIgnoreCase("RESET");
        if (transactionEnded || (args[0].equalsIgnoreCase("DISCARD") && expected.equals("+OK\r\n")))
            queuedCommands.clear();
        return matched;
    }

    boolean singleReplyMatches(String[] args, String actual, String expected) {
        if (!actual.equals(expected) && !isToleratedDifference(args, actual, expected))
            return false;
        var comparison = comparison(args);
        if (comparison.mayDiverge() && !expected.equals("+QUEUED\r\n"))
            comparison.resynchronize(args, this);
        return true;
    }

    private boolean isToleratedDifference(String[] args, String actual, String expected) {
        if (comparison(args).isEquivalent(args, actual, expected)) return true;
        for (var difference : knownDifferences) {
            if (!difference.matcher().of(args, actual, expected)) continue;
            knownDifferenceCounts.merge(difference.reason(), 1, Integer::sum);
            errorsDiffer |= RawReply.isError(actual) || RawReply.isError(expected);
            return true;
        }
        return false;
    }

    private ReplyComparison comparison(String[] args) {
        var specific = generator.comparison(args);
        return specific == ReplyComparison.EXACT ? keysGenerator.comparison(args) : specific;
    }

    /// Sends a command to our node and returns the reply, advancing time if the command blocks.
    private String execute(TestNode.Client client, String... args) {
        client.send(FuzzConnection.encode(args));
        var reply = client.take();
        for (int i = 0; reply.length == 0 && i < 100 && run != null; i++) {
            run.node.advance(100);
            reply = client.take();
        }
        return reply.length == 0 ? FuzzConnection.NO_REPLY : new String(reply, ISO_8859_1);
    }
}
