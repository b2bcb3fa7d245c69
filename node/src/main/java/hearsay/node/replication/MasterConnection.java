package hearsay.node.replication;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.server.Server;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/// A single connection to a master, from the connect attempt until it closes. A [ReplicaProtocol]
/// runs the protocol on it.
///
/// ```
/// Connecting ──→ Open ──→ Closed
/// ```
///
/// The connection closes permanently when it is refused, lost, silent for `repl-timeout`, or
/// delivers unreadable data. [MasterLink] then creates a new one.
final class MasterConnection implements LinkListener {

    /// Receives the connection's events.
    interface Listener {

        /// Called when the node is in sync and starts following the master's stream.
        void onSynced();

        /// Opens a second connection to the same master.
        void connect(SnapshotConnection second);

        /// Called after all commands received from the master so far have been executed.
        void onCommandsExecuted();

        /// Called when the connection has failed and must be [closed][#close]. The reason has been
        /// logged.
        void onFailed();
    }

    private sealed interface State {
        record Connecting() implements State {}

        record Open(Link link, ReplicaProtocol protocol) implements State {}

        record Closed() implements State {}
    }

    private static final State CLOSED = new State.Closed();
    private static final byte[] NEWLINE = {'\n'};

    private final Server server;
    private final Replicas replicas;
    private final DatasetReplacement replacement;
    private final CoordinatedFailover failover;
    private final MasterLinkStatistics statistics;
    private final Listener listener;

    /// Received bytes that cannot be processed yet.
    private final ByteArrayOutputStream pendingInput = new ByteArrayOutputStream();

    private State state = new State.Connecting();
    private long lastIoMillis;

    /// Whether the link has closed while a snapshot loads. Redis notices only when it has finished.
    private boolean isClosePending;

    private byte[] readBuffer = new byte[4096];

    MasterConnection(
            Server server,
            Replicas replicas,
            DatasetReplacement replacement,
            CoordinatedFailover failover,
            MasterLinkStatistics statistics,
            Listener listener) {
        this.server = server;
        this.replicas = replicas;
        this.replacement = replacement;
        this.failover = failover;
        this.statistics = statistics;
        this.listener = listener;
        lastIoMillis = server.nowMillis();
    }

    /// Returns when data was last received from the master, in Unix milliseconds.
    long lastIoMillis() {
        return lastIoMillis;
    }

    /// Returns the protocol state, or null if the link is not open.
    @Nullable ReplicaProtocol protocol() {
        return state instanceof State.Open open ? open.protocol() : null;
    }

    private @Nullable SnapshotConnection snapshotConnection() {
        return state instanceof State.Open open ? open.protocol().snapshotConnection() : null;
    }

    // ---- Link events. ----

    @Override
    public void opened(Link link) {
        if (state == CLOSED) {
            link.close(true);
            return;
        }
        server.now();
        server.log().notice("Non blocking connect for SYNC fired the event.");
        lastIoMillis = server.nowMillis();
        var protocol =
                new ReplicaProtocol(
                        server,
                        link,
                        replicas,
                        replacement,
                        failover,
                        statistics,
                        new ProtocolListener());
        state = new State.Open(link, protocol);
        protocol.begin();
    }

    @Override
    public void refused(String reason) {
        if (state == CLOSED) return;
        server.now();
        fail("Error condition on socket for SYNC: " + reason);
    }

    @Override
    public void received(Link link, Incoming bytes) {
        if (!(state instanceof State.Open open)) return;
        server.now();
        int length = bytes.length();
        if (readBuffer.length < length) readBuffer = new byte[length];
        bytes.copyTo(readBuffer, 0);
        server.statistics().replicationInputBytes += length;
        lastIoMillis = server.nowMillis();
        if (pendingInput.size() > 0) {
            bufferInput(link, readBuffer, 0, length);
            resume(open);
        } else {
            process(open, readBuffer, length);
        }
        listener.onCommandsExecuted();
        server.flush();
    }

    @Override
    public void closed(Link link) {
        if (!(state instanceof State.Open open)) return;
        server.now();
        var snapshot = open.protocol().snapshot();
        isClosePending = snapshot != null && snapshot.isLoadingTimedFile();
        if (isClosePending) return;
        var session = open.protocol().session();
        if (session != null) {
            // Closing the session notifies all components, including this one.
            server.onClosed(session);
        } else {
            fail("I/O error trying to sync with MASTER: connection lost");
        }
        server.flush();
    }

    private void fail(String reason) {
        server.log().warning(reason);
        listener.onFailed();
    }

    // ---- Backpressure. ----

    private void process(State.Open open, byte[] bytes, int length) {
        var protocol = open.protocol();
        int pos = 0;
        while (pos < length && state == open) {
            if (!protocol.acceptsInput()) {
                bufferInput(open.link(), bytes, pos, length - pos);
                return;
            }
            pos += protocol.feed(bytes, pos, length);
        }
    }

    /// Buffers the bytes already received and stops reading, so that the rest waits at the master.
    private void bufferInput(Link link, byte[] bytes, int from, int length) {
        pendingInput.write(bytes, from, length);
        link.read(false);
    }

    /// Resumes reading and processes the buffered bytes, if the protocol accepts input again.
    private void resume(State.Open open) {
        if (pendingInput.size() == 0 || !open.protocol().acceptsInput()) return;
        var bytes = pendingInput.toByteArray();
        pendingInput.reset();
        open.link().read(true);
        process(open, bytes, bytes.length);
    }

    private final class ProtocolListener implements ReplicaProtocol.Listener {

        @Override
        public void onSynced() {
            lastIoMillis = server.nowMillis();
            listener.onSynced();
        }

        @Override
        public void connect(SnapshotConnection second) {
            listener.connect(second);
        }

        @Override
        public void acceptsInput() {
            if (state instanceof State.Open open) resume(open);
        }

        @Override
        public void onFailed() {
            listener.onFailed();
        }
    }

    // ---- Timers. ----

    void everyTick() {
        var second = snapshotConnection();
        if (second != null) second.everyTick();
        if (isClosePending && state instanceof State.Open lost) closed(lost.link());
        if (pendingInput.size() == 0 || !(state instanceof State.Open open)) return;
        lastIoMillis = server.nowMillis();
        resume(open);
    }

    /// Returns the time since the last input. During a dual-channel sync, only the snapshot counts.
    long silenceMillis() {
        var second = snapshotConnection();
        return server.nowMillis() - (second == null ? lastIoMillis : second.lastIoMillis());
    }

    void everySecond() {
        long timeoutMillis = server.settings().replication().timeoutSeconds() * 1000L;
        boolean timedOut = silenceMillis() > timeoutMillis;
        switch (state) {
            case State.Connecting _ -> {
                if (timedOut) fail("Timeout connecting to the MASTER...");
            }
            case State.Open(Link link, ReplicaProtocol protocol) ->
                    everySecond(link, protocol, timedOut);
            case State.Closed _ -> {}
        }
    }

    private void everySecond(Link link, ReplicaProtocol protocol, boolean timedOut) {
        var snapshot = protocol.snapshot();
        var session = protocol.session();
        if (snapshot != null) {
            // The master cannot time out while we are not reading from it.
            boolean isReading = snapshot.acceptsInput();
            if (snapshot.isLoading() || !isReading) sendKeepAlive(link);
            if (timedOut && isReading) {
                fail(
                        "Timeout receiving bulk data from MASTER... If the problem persists try to set the 'repl-timeout' parameter in redis.conf to a larger value.");
            } else {
                snapshot.everySecond();
            }
        } else if (session == null) {
            if (timedOut) fail("Timeout connecting to the MASTER...");
        } else if (timedOut) {
            server.log().warning("MASTER timeout: no data nor PING received...");
            server.close(session, true);
        } else {
            protocol.scheduleAck();
        }
    }

    /// Sends a newline keepalive to a master that is waiting for this replica to finish loading.
    private static void sendKeepAlive(Link link) {
        link.write(NEWLINE, 0, 1);
        link.flush();
    }

    // ---- Shutdown. ----

    /// Closes the connection.
    void close() {
        var previous = state;
        state = CLOSED;
        if (!(previous instanceof State.Open(Link link, ReplicaProtocol protocol))) return;
        protocol.close();
        var session = server.sessions().of(link);
        if (session != null) {
            server.close(session, true);
        } else {
            link.close(true);
        }
    }
}
