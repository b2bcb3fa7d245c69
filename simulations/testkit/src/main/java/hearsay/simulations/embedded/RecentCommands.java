package hearsay.simulations.embedded;

import hearsay.node.fault.InternalLinks;
import hearsay.node.fault.ReceivedBytes;
import hearsay.node.link.LinkListener.Incoming;
import hearsay.simulations.group.CommandRedactor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// The most recent client commands and the errors they got, including redirections. Only the start
/// of each command is kept, and it is decoded only when a test has failed.
///
/// Traffic from replicas and Sentinels is excluded: they connect to the same port and send
/// something every second, which would soon displace everything else. Clients poll the topology
/// repeatedly (Lettuce does, on each node), so only a few such commands are kept.
final class RecentCommands {

    private static final int MAX_COMMANDS = 40;
    private static final int MAX_ROUTINE_COMMANDS = 10;
    private static final int HEAD_BYTES = 120;
    private static final int MAX_ARGS_SHOWN = 6;

    private static final Set<String> REPLICATION_COMMANDS = Set.of("REPLCONF", "PSYNC", "SYNC");

    /// Prefix of the name that each Sentinel connection sets first, after AUTH if there is one.
    private static final String SENTINEL_NAME_PREFIX = "\r\nsentinel-";

    private static final Set<String> ROUTINE_COMMANDS =
            Set.of("PING", "HELLO", "AUTH", "CLIENT", "CLUSTER", "COMMAND", "INFO", "SENTINEL");

    /// @param error true for an error reply from a node, false for a client's command
    private record Entry(long nanos, ClientRecorder recorder, boolean error, byte[] head) {}

    /// A timestamped line for the event log.
    record Line(long nanos, int port, String text) {}

    private final Deque<Entry> commands = new ArrayDeque<>(MAX_COMMANDS);
    private final Deque<Entry> routineCommands = new ArrayDeque<>(MAX_ROUTINE_COMMANDS);

    /// One connection to a node.
    final class ClientRecorder {

        private final int port;
        private boolean isClient = true;
        private boolean isRoutine;

        private ClientRecorder(int port) {
            this.port = port;
        }

        void onRequest(Incoming bytes) {
            if (!isClient) return;
            var request = InternalLinks.withoutMarker(ReceivedBytes.copyOf(bytes));
            var head = copyHead(request, 0, request.length);
            var name = commandName(text(head));
            isRoutine = ROUTINE_COMMANDS.contains(name);
            if (REPLICATION_COMMANDS.contains(name)
                    || isRoutine && text(head).contains(SENTINEL_NAME_PREFIX)
                    || isRoutine && InternalLinks.isInternalHandshake(request)) {
                isClient = false;
                clear(this);
                return;
            }
            add(new Entry(System.nanoTime(), this, false, head), isRoutine);
        }

        void onErrorReply(byte[] bytes, int offset, int length) {
            if (!isClient) return;
            var head = copyHead(bytes, offset, length);
            add(new Entry(System.nanoTime(), this, true, head), isRoutine);
        }
    }

    ClientRecorder newRecorder(int port) {
        return new ClientRecorder(port);
    }

    private static byte[] copyHead(byte[] bytes, int offset, int length) {
        var head = new byte[Math.min(length, HEAD_BYTES)];
        System.arraycopy(bytes, offset, head, 0, head.length);
        return head;
    }

    private synchronized void add(Entry entry, boolean isRoutine) {
        var queue = isRoutine ? routineCommands : commands;
        if (queue.size() == (isRoutine ? MAX_ROUTINE_COMMANDS : MAX_COMMANDS)) queue.removeFirst();
        queue.add(entry);
    }

    private synchronized void clear(ClientRecorder recorder) {
        commands.removeIf(entry -> entry.recorder == recorder);
        routineCommands.removeIf(entry -> entry.recorder == recorder);
    }

    synchronized void clear() {
        commands.clear();
        routineCommands.clear();
    }

    synchronized List<Line> lines() {
        var lines = new ArrayList<Line>();
        for (var queue : List.of(commands, routineCommands)) {
            for (var entry : queue) {
                var line =
                        entry.error
                                ? "answers " + firstLine(text(entry.head))
                                : "is sent " + formatCommand(entry.head);
                lines.add(new Line(entry.nanos, entry.recorder.port, line));
            }
        }
        return lines;
    }

    private static String text(byte[] head) {
        return new String(head, StandardCharsets.UTF_8);
    }

    private static String firstLine(String text) {
        int end = text.indexOf('\r');
        return end < 0 ? text + "…" : text.substring(0, end);
    }

    /// Returns the command name in upper case from a RESP request, such as `GET`.
    private static String commandName(String text) {
        int start = text.indexOf('\n', text.indexOf('\n') + 1) + 1;
        int end = text.indexOf('\r', start);
        return end < 0 ? "" : text.substring(start, end).toUpperCase(Locale.ROOT);
    }

    /// Formats a request: `*2\r\n$3\r\nGET\r\n$6\r\nbasket\r\n` becomes GET basket.
    private static String formatCommand(byte[] head) {
        var text = text(head);
        if (!text.startsWith("*")) return firstLine(text);
        var parts = text.split("\r\n", -1);
        int argCount = parseCount(parts[0]);
        var command = new StringBuilder();
        for (int i = 0; i < Math.min(argCount, MAX_ARGS_SHOWN); i++) {
            int index = 2 + 2 * i;
            if (index >= parts.length) break;
            command.append(i == 0 ? "" : " ").append(parts[index]);
            if (CommandRedactor.isSecretKeyword(parts[index]) && i + 1 < argCount) {
                return command.append(CommandRedactor.REDACTED).toString();
            }
        }
        boolean truncated = argCount > MAX_ARGS_SHOWN || parts.length < 2 + 2 * argCount;
        return command.append(truncated ? " …" : "").toString();
    }

    private static int parseCount(String header) {
        try {
            return Integer.parseInt(header.substring(1));
        } catch (NumberFormatException e) {
            return 0;
        }
    }
}
