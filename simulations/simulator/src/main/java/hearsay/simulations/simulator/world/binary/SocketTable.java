package hearsay.simulations.simulator.world.binary;

import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The open sockets of a real server, and their flow control.
final class SocketTable {

    /// Linux's default maximum of `tcp_wmem`. Beyond it, data stays in the server's output buffers.
    private static final int SEND_BUFFER_BYTES = 4 * 1024 * 1024;

    /// The interval at which a send buffer that is more than half full is examined again.
    private static final long DRAIN_POLL_NANOS = 2_000_000;

    /// The time until a closed peer answers data with a reset.
    private static final long RESET_NANOS = 1_000_000;

    private final EventQueue eventQueue;
    private final TurnRunner server;
    private final Map<Integer, Entry> entries = new HashMap<>(); // never iterated
    private final List<Connection> unflushed = new ArrayList<>();
    private int lastAcceptedId;

    private static final class Entry {
        final Connection connection;

        /// The bytes that each process has written and has not been credited for again. A child
        /// that sends a snapshot starts with a copy of the server's number.
        final Map<TurnRunner, Long> owedBytes = new LinkedHashMap<>();

        boolean isPolling;

        Entry(Connection connection) {
            this.connection = connection;
        }
    }

    SocketTable(EventQueue eventQueue, TurnRunner server) {
        this.eventQueue = eventQueue;
        this.server = server;
    }

    // Events from the network.

    /// Adds an inbound connection and returns its ID.
    int accept(Connection connection, String peer, String local) {
        add(--lastAcceptedId, connection);
        open(MessageKind.ACCEPTED, lastAcceptedId, peer, local);
        return lastAcceptedId;
    }

    /// Adds an outbound connection that is being opened.
    void add(int id, Connection connection) {
        entries.put(id, new Entry(connection));
    }

    void onConnected(int id, String peer, String local) {
        open(MessageKind.CONNECTED, id, peer, local);
    }

    private void open(MessageKind kind, int id, String peer, String local) {
        server.post(
                new Message(
                        kind,
                        id,
                        Message.address(peer),
                        Message.address(local),
                        Message.NO_PAYLOAD));
        server.post(Message.of(MessageKind.CREDIT, id, SEND_BUFFER_BYTES));
    }

    void onReceived(int id, byte[] bytes) {
        server.post(Message.received(id, bytes));
    }

    void onFinished(int id) {
        server.post(Message.of(MessageKind.DISCONNECTED, id, 0));
    }

    /// @param error null if the peer has closed the connection in order
    void onDisconnected(int id, @Nullable Errno error) {
        var entry = entries.remove(id);
        if (entry == null) return;
        var event = Message.of(MessageKind.DISCONNECTED, id, error == null ? 0 : error.number());
        server.post(event);
        for (var process : entry.owedBytes.keySet()) if (process != server) process.post(event);
        if (entry.isPolling) for (var process : entry.owedBytes.keySet()) resetLater(id, process);
    }

    private void resetLater(int id, TurnRunner sender) {
        var reset = Message.of(MessageKind.DISCONNECTED, id, Errno.EPIPE.number());
        var _ = eventQueue.after(RESET_NANOS, () -> sender.post(reset));
    }

    // Effects of the server and its child.

    void send(int id, byte[] bytes, TurnRunner sender) {
        var entry = entries.get(id);
        if (entry == null) {
            resetLater(id, sender);
            return;
        }
        entry.connection.write(bytes);
        if (!unflushed.contains(entry.connection)) unflushed.add(entry.connection);
        entry.owedBytes.putIfAbsent(sender, entry.owedBytes.getOrDefault(server, 0L));
        long owedBytes = entry.owedBytes.merge(sender, (long) bytes.length, Long::sum);
        if (owedBytes >= SEND_BUFFER_BYTES / 2) creditLater(id, entry);
    }

    private void creditLater(int id, Entry entry) {
        if (entry.isPolling) return;
        entry.isPolling = true;
        var _ = eventQueue.after(DRAIN_POLL_NANOS, () -> credit(id, entry));
    }

    private void credit(int id, Entry entry) {
        entry.isPolling = false;
        if (!entries.containsKey(id)) return;
        long unsentBytes = entry.connection.unsentBytes();
        for (var owed : entry.owedBytes.entrySet()) {
            long drainedBytes = owed.getValue() - unsentBytes;
            if (drainedBytes <= 0) continue;
            owed.getKey().post(Message.of(MessageKind.CREDIT, id, drainedBytes));
            owed.setValue(unsentBytes);
        }
        if (unsentBytes >= SEND_BUFFER_BYTES / 2) creditLater(id, entry);
    }

    void close(int id, boolean resets) {
        var entry = entries.remove(id);
        if (entry == null) return;
        if (resets) entry.connection.reset();
        else entry.connection.close();
    }

    Optional<Connection> find(int id) {
        return Optional.ofNullable(entries.get(id)).map(entry -> entry.connection);
    }

    void flush() {
        for (var connection : unflushed) connection.flush();
        unflushed.clear();
    }

    /// Forgets all sockets, because the server has exited.
    void clear() {
        entries.clear();
        unflushed.clear();
    }
}
