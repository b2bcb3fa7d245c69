package hearsay.simulations.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.fault.InternalLinks;
import hearsay.simulations.serve.Conversation.Ending;
import hearsay.tiers.Eventually;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;

/// Plays [Conversation]s, and compares the log's counts with what the server's data and its MONITOR
/// show. Neither of those involves the log.
final class CountOracle implements AutoCloseable {

    /// The number of conversations that run at the same time.
    private static final int ROUND_SIZE = 25;

    /// One round in this many has no faults, and runs a second time without the log.
    private static final int ROUNDS_PER_COMPARISON = 4;

    /// Round trips that let the commands reach the faults before those are removed. Too few would
    /// make faults rarer, but no count wrong.
    private static final int SETTLING_ROUND_TRIPS = 20;

    private static final int TIMEOUT_MILLIS = 60_000;

    /// Matches a client's command in MONITOR's output, and the prefix of its first key.
    private static final Pattern MONITORED = Pattern.compile("\\[0 127\\S+] \"(\\w+)\" \"(c\\d+:)");

    private static final List<String> COUNTERS = List.of("a", "b", "k\377", "k\376", "s");

    /// A server with a command log and client faults.
    interface Subject {

        /// Returns the port for applications.
        int port();

        /// Returns the port of the server itself, which may be the same.
        int serverPort();

        void restartLog();

        void inject(String keyword, Map<String, String> options);

        /// Removes all faults, and returns how often they have hit.
        long heal();

        /// Returns the number of executions, unless the log refuses to count.
        OptionalInt count(String command, String key);
    }

    /// The executions that the data shows: the value of each counter, and the number of pops.
    private record Data(Map<String, Integer> executions) {}

    final List<String> wrongCounts = new ArrayList<>();
    final List<String> changedData = new ArrayList<>();
    int equal;
    int refused;
    int compared;
    long hits;

    private final Subject subject;
    private final Jedis admin;
    private final Jedis throughFront;
    private final Socket monitor;
    private final BufferedReader monitorLines;
    private final String idleClients;

    CountOracle(Subject subject) throws IOException {
        this.subject = subject;
        admin = connectAsTool(subject.serverPort());
        throughFront = connectAsTool(subject.port());
        admin.aclSetUser("limited", Conversation.LIMITED_USER.split(" ", -1));
        admin.functionLoad(Conversation.LIBRARY);
        assertThat(admin.scriptLoad(Conversation.SCRIPT)).isEqualTo(Conversation.SCRIPT_SHA);
        monitor = connect(subject.serverPort());
        monitor.getOutputStream().write("MONITOR\r\n".getBytes(ISO_8859_1));
        monitorLines =
                new BufferedReader(new InputStreamReader(monitor.getInputStream(), ISO_8859_1));
        assertThat(monitorLines.readLine()).isEqualTo("+OK");
        idleClients = connectedClients();
    }

    private static Jedis connectAsTool(int port) {
        var jedis = new Jedis("127.0.0.1", port, TIMEOUT_MILLIS);
        jedis.clientSetname(InternalLinks.CLIENT_NAME);
        return jedis;
    }

    private static Socket connect(int port) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    private String connectedClients() {
        return admin.info("clients")
                .lines()
                .filter(line -> line.startsWith("connected_clients:"))
                .findFirst()
                .orElseThrow();
    }

    /// Plays the conversations with the seeds from 0 to `count`, exclusive.
    ///
    /// @param withoutLog its [Subject#serverPort] is served without a log
    void run(int count, CountOracle withoutLog) throws IOException {
        for (int first = 0; first < count; first += ROUND_SIZE) {
            boolean hasFaults = first / ROUND_SIZE % ROUNDS_PER_COMPARISON != 0;
            var round =
                    LongStream.range(first, Math.min(count, first + ROUND_SIZE))
                            .mapToObj(seed -> new Conversation(seed, hasFaults))
                            .toList();
            subject.restartLog();
            var monitored = play(round, subject.port());
            var data = readData(round);
            for (int i = 0; i < round.size(); i++)
                checkCounts(round.get(i), data.get(i), monitored);
            if (!hasFaults) compare(round, data, withoutLog.playDirectly(round));
        }
    }

    private List<Data> playDirectly(List<Conversation> round) throws IOException {
        play(round, subject.serverPort());
        return readData(round);
    }

    private void compare(List<Conversation> round, List<Data> withLog, List<Data> without) {
        for (int i = 0; i < round.size(); i++, compared++) {
            if (!without.get(i).equals(withLog.get(i)))
                changedData.add(
                        "%s: %s instead of %s"
                                .formatted(round.get(i), withLog.get(i), without.get(i)));
        }
    }

    /// Plays conversations to their end, and returns MONITOR's counts by prefix and command.
    private Map<String, Integer> play(List<Conversation> round, int port) throws IOException {
        try (var setUp = admin.pipelined()) {
            setUp.sendCommand(Protocol.Command.FLUSHALL, "SYNC");
            var elements =
                    Collections.nCopies(Conversation.LIST_LENGTH, "x").toArray(String[]::new);
            for (var conversation : round) setUp.rpush(conversation.prefix + "full", elements);
        }
        var sockets = new ArrayList<Socket>();
        for (var conversation : round) {
            var socket = connect(port);
            sockets.add(socket);
            for (var fault : conversation.faults) {
                var options = new LinkedHashMap<>(fault.options());
                options.put("address", "127.0.0.1:" + socket.getLocalPort());
                subject.inject(fault.keyword(), options);
            }
        }
        for (int i = 0; i < round.size(); i++) send(round.get(i), sockets.get(i));
        for (int i = 0; i < SETTLING_ROUND_TRIPS; i++) throughFront.ping();
        for (var conversation : round)
            if (conversation.needsElement()) admin.rpush(conversation.prefix + "empty", "x");
        for (int i = 0; i < SETTLING_ROUND_TRIPS; i++) throughFront.ping();
        hits += subject.heal();
        for (var socket : sockets) finish(socket);
        // A server accepts connections in order, so it knows all others once it answers this one.
        connectAsTool(port).close();
        Eventually.holds(() -> assertThat(connectedClients()).isEqualTo(idleClients));
        throughFront.ping();
        return readMonitor();
    }

    private static void send(Conversation conversation, Socket socket) throws IOException {
        try {
            for (var bytes : conversation.writes()) socket.getOutputStream().write(bytes);
            if (conversation.ending == Ending.HALF_CLOSES_AT_ONCE) socket.shutdownOutput();
            if (conversation.ending == Ending.RESETS) socket.setSoLinger(true, 0);
        } catch (SocketException _) {
            socket.close();
        }
        if (conversation.ending == Ending.CLOSES_AT_ONCE || conversation.ending == Ending.RESETS)
            socket.close();
    }

    private static void finish(Socket socket) throws IOException {
        try (socket) {
            if (!socket.isOutputShutdown()) socket.shutdownOutput();
            socket.getInputStream().readAllBytes();
        } catch (SocketException _) {
            // The conversation, a fault or the server has closed it.
        }
    }

    private Map<String, Integer> readMonitor() throws IOException {
        admin.echo("end of round");
        var counts = new HashMap<String, Integer>();
        for (var line = monitorLines.readLine();
                !line.endsWith("\"end of round\"");
                line = monitorLines.readLine()) {
            var command = MONITORED.matcher(line);
            if (command.find())
                counts.merge(
                        command.group(2) + command.group(1).toUpperCase(Locale.ROOT),
                        1,
                        Integer::sum);
        }
        return counts;
    }

    private List<Data> readData(List<Conversation> round) {
        var all = new ArrayList<Data>();
        for (var conversation : round) {
            var prefix = conversation.prefix;
            var values =
                    admin.mget(
                            COUNTERS.stream()
                                    .map(name -> (prefix + name).getBytes(ISO_8859_1))
                                    .toArray(byte[][]::new));
            var executions = new LinkedHashMap<String, Integer>();
            for (int i = 0; i < COUNTERS.size(); i++) {
                var value = values.get(i);
                executions.put(
                        COUNTERS.get(i),
                        value == null ? 0 : Integer.parseInt(new String(value, ISO_8859_1)));
            }
            long pushed = Conversation.LIST_LENGTH + (conversation.needsElement() ? 1 : 0);
            executions.put(
                    "popped",
                    (int) (pushed - admin.llen(prefix + "full") - admin.llen(prefix + "empty")));
            all.add(new Data(executions));
        }
        return all;
    }

    /// Checks the counts of those commands that the conversation sends.
    private void checkCounts(Conversation conversation, Data data, Map<String, Integer> monitored) {
        var prefix = conversation.prefix;
        var text = String.join("", conversation.requests);
        var executions = data.executions();
        if (text.contains(prefix + "a")) check(conversation, "INCR", "a", executions.get("a"));
        if (text.contains(prefix + "b")) check(conversation, "INCR", "b", executions.get("b"));
        if (text.contains(prefix + "k")) {
            check(conversation, "INCR", "k\\xff", executions.get("k\377"));
            check(conversation, "INCR", "k?", executions.get("k\377") + executions.get("k\376"));
        }
        if (text.contains(prefix + "s"))
            check(conversation, "@scripting", "s", executions.get("s"));
        if (text.contains("BLPOP")) check(conversation, "BLPOP", "*", executions.get("popped"));
        for (var command : List.of("INCR", "GET", "MSET"))
            if (text.contains("\n" + command))
                check(conversation, command, "*", monitored.getOrDefault(prefix + command, 0));
    }

    private void check(Conversation conversation, String command, String key, int executions) {
        var count = subject.count(command, conversation.prefix + key);
        if (count.isEmpty()) refused++;
        else if (count.getAsInt() == executions) equal++;
        else
            wrongCounts.add(
                    "%s %s counts %s instead of %s in %s"
                            .formatted(command, key, count.getAsInt(), executions, conversation));
    }

    @Override
    public String toString() {
        return "%s counts equal, %s refused, %s wrong; %s hits of faults; data differs without the log in %s of %s conversations"
                .formatted(equal, refused, wrongCounts.size(), hits, changedData.size(), compared);
    }

    @Override
    public void close() throws IOException {
        admin.close();
        throughFront.close();
        monitor.close();
    }
}
