package hearsay.node.replication;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.node.server.Server;
import java.io.ByteArrayOutputStream;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A replica's second connection to its master, which carries only the snapshot of a
/// [DualChannelSync].
///
/// ```
/// AUTH …, REPLCONF capa eof rdb-only 1 rdb-channel 1 listening-port …   +OK each
/// SYNC                             $ENDOFF:<offset> <id> <database> <client ID>, the snapshot
/// ```
final class SnapshotConnection implements LinkListener {

    /// Receives the connection's events.
    interface Listener {

        /// Called when the master has begun the snapshot. Returns its receiver.
        ///
        /// @param clientId the master's ID for this connection
        IncomingSnapshot onSnapshotBegun(String id, long offset, String clientId);

        /// Passes bytes to the snapshot, and returns the number consumed.
        int feed(IncomingSnapshot snapshot, byte[] bytes, int from, int to);

        void onFailed(String reason);
    }

    private static final Pattern END_OFFSET =
            Pattern.compile("\\$ENDOFF:(\\d{1,18}) ([0-9a-fA-F]{40}) -?\\d+ (\\d{1,19})");

    private final Server server;
    private final Handshake.HandshakeParameters parameters;
    private final Listener listener;
    private final LineReader lines = new LineReader();

    /// Received bytes that the snapshot does not accept yet.
    private final ByteArrayOutputStream pendingInput = new ByteArrayOutputStream();

    private @Nullable Link link;
    private @Nullable IncomingSnapshot snapshot;
    private int expectedReplies;
    private long lastIoMillis;
    private boolean isLost;
    private boolean isClosed;

    SnapshotConnection(Server server, Handshake.HandshakeParameters parameters, Listener listener) {
        this.server = server;
        this.parameters = parameters;
        this.listener = listener;
        lastIoMillis = server.nowMillis();
    }

    /// Returns when the transfer or the load last made progress, in Unix milliseconds.
    long lastIoMillis() {
        return lastIoMillis;
    }

    @Override
    public void opened(Link newLink) {
        link = newLink;
        if (isClosed) {
            newLink.close(true);
            return;
        }
        server.now();
        if (!parameters.password().isEmpty()) request(parameters.authRequest());
        request(
                Handshake.encodeCommand(
                        "REPLCONF",
                        "capa",
                        "eof",
                        "rdb-only",
                        "1",
                        "rdb-channel",
                        "1",
                        "listening-port",
                        Integer.toString(parameters.port())));
        if (!parameters.announcedAddress().isEmpty())
            request(
                    Handshake.encodeCommand(
                            "REPLCONF", "ip-address", parameters.announcedAddress()));
    }

    private void request(byte[] command) {
        expectedReplies++;
        send(command);
    }

    private void send(byte[] bytes) {
        if (link == null) return;
        link.write(bytes, 0, bytes.length);
        link.flush();
    }

    @Override
    public void refused(String reason) {
        if (isClosed) return;
        server.now();
        listener.onFailed("Error condition on socket for dual channel replication: " + reason);
    }

    @Override
    public void received(Link source, Incoming incoming) {
        if (isClosed) return;
        server.now();
        var bytes = new byte[incoming.length()];
        incoming.copyTo(bytes, 0);
        server.statistics().replicationInputBytes += bytes.length;
        lastIoMillis = server.nowMillis();
        if (pendingInput.size() > 0) {
            pendingInput.writeBytes(bytes);
            resume();
        } else {
            process(bytes);
        }
        server.flush();
    }

    private void process(byte[] bytes) {
        int pos = 0;
        while (pos < bytes.length && !isClosed) {
            if (snapshot == null) {
                pos += lines.feed(bytes, pos, bytes.length, this::onLine);
            } else if (snapshot.acceptsInput()) {
                pos += listener.feed(snapshot, bytes, pos, bytes.length);
            } else {
                pendingInput.write(bytes, pos, bytes.length - pos);
                if (link != null) link.read(false);
                return;
            }
        }
    }

    private void resume() {
        if (pendingInput.size() == 0 || snapshot == null || !snapshot.acceptsInput()) return;
        var bytes = pendingInput.toByteArray();
        pendingInput.reset();
        if (link != null) link.read(true);
        process(bytes);
    }

    private void onLine(String line) {
        // The master sends empty lines until it can begin the snapshot.
        if (line.isEmpty()) return;
        if (expectedReplies > 0 && !line.startsWith("-")) {
            if (--expectedReplies == 0) send(Handshake.encodeCommand("SYNC"));
            return;
        }
        var endOffset = END_OFFSET.matcher(line);
        if (!endOffset.matches()) {
            listener.onFailed("Dual channel sync failed with error " + line);
            return;
        }
        snapshot =
                listener.onSnapshotBegun(
                        endOffset.group(2), Long.parseLong(endOffset.group(1)), endOffset.group(3));
    }

    @Override
    public void closed(Link source) {
        if (isClosed) return;
        server.now();
        isLost = true;
        failIfIncomplete();
        server.flush();
    }

    /// The master closes the connection after the snapshot, which may still be loading.
    private void failIfIncomplete() {
        if (!isLost || isClosed || pendingInput.size() > 0) return;
        if (snapshot == null || !snapshot.isFileComplete())
            listener.onFailed("I/O error trying to sync with MASTER: connection lost");
    }

    void everyTick() {
        if (isClosed) return;
        // The master cannot time out while we are not reading from it.
        if (snapshot != null && (pendingInput.size() > 0 || !snapshot.acceptsInput()))
            lastIoMillis = server.nowMillis();
        resume();
        failIfIncomplete();
    }

    void close() {
        isClosed = true;
        if (link != null) link.close(true);
    }
}
