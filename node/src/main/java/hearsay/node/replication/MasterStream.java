package hearsay.node.replication;

import hearsay.node.resp.Arguments;
import hearsay.node.resp.ProtocolException;
import hearsay.node.server.RequestRunner;
import hearsay.node.server.Session;
import hearsay.node.server.TurnClock;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/// Executes the master's command stream and forwards it.
///
/// Each command is executed, then its exact bytes are appended to this node's own stream. A
/// transaction is appended only after it has executed, so if the link breaks midway, all of it is
/// requested again. A client pause applies to the master like any other client.
final class MasterStream {

    private final RequestRunner runner;
    private final TurnClock clock;
    private final ReplicationStream stream;
    private final Session session;
    private final boolean supportsAcks;
    private final ByteArrayOutputStream transactionBuffer = new ByteArrayOutputStream();

    /// The bytes of a command postponed by a pause. They are appended to the stream once it has
    /// run.
    private byte[] postponedBytes = {};

    /// @param stream this node's own replication stream
    /// @param session the session that executes the master's commands
    /// @param supportsAcks true if the master supports offset acknowledgements
    MasterStream(
            RequestRunner runner,
            TurnClock clock,
            ReplicationStream stream,
            Session session,
            boolean supportsAcks) {
        this.runner = runner;
        this.clock = clock;
        this.stream = stream;
        this.session = session;
        this.supportsAcks = supportsAcks;
    }

    Session session() {
        return session;
    }

    /// Returns the number of bytes that have arrived, but are not yet part of this node's offset.
    long unappliedBytes() {
        return (long) session.requests().unparsedBytes()
                + transactionBuffer.size()
                + postponedBytes.length;
    }

    /// Buffers the given bytes and executes all complete commands.
    ///
    /// @throws ProtocolException if the input is not a valid command stream
    void feed(byte[] bytes, int from, int length) {
        session.requests().add(bytes, from, length);
        session.lastInteractionMillis(clock.nowMillis());
        executeBuffered();
    }

    /// Executes the command postponed by a pause, and all commands buffered after it.
    ///
    /// @throws ProtocolException as in [#feed]
    void resume() {
        var postponed = session.postponedRequest();
        if (session.isBlocked() || postponed == null) return;
        session.postponedRequest(null);
        var bytes = postponedBytes;
        postponedBytes = new byte[0];
        execute(postponed, bytes, 0, bytes.length);
        executeBuffered();
    }

    private void executeBuffered() {
        try {
            while (!session.isClosed() && !session.isClosing() && !session.isBlocked()) {
                var request = session.requests().next();
                if (request == null) break;
                if (request.isInline()) {
                    throw new ProtocolException("inline command '" + request.text(0) + "'");
                }
                int length = request.end() - request.start();
                execute(request, request.buffer(), request.start(), length);
            }
        } finally {
            if (!session.isClosed()) session.requests().release();
        }
    }

    private void execute(Arguments request, byte[] bytes, int from, int length) {
        runner.execute(session, request);
        session.replies().clear();
        if (session.isBlocked()) {
            postponedBytes = Arrays.copyOfRange(bytes, from, from + length);
            return;
        }
        if (session.transaction() != null) {
            transactionBuffer.write(bytes, from, length);
            return;
        }
        if (transactionBuffer.size() > 0) {
            var transactionBytes = transactionBuffer.toByteArray();
            transactionBuffer.reset();
            stream.append(transactionBytes, 0, transactionBytes.length);
        }
        stream.append(bytes, from, length);
    }

    /// Sends REPLCONF ACK with this node's offset.
    ///
    /// @param aofOffset the offset that the AOF has reached, or -1 without an AOF
    void sendAck(long ackOffset, long aofOffset) {
        if (!supportsAcks) return;
        var offset = Long.toString(ackOffset);
        var bytes =
                aofOffset < 0
                        ? Handshake.encodeCommand("REPLCONF", "ACK", offset)
                        : Handshake.encodeCommand(
                                "REPLCONF", "ACK", offset, "FACK", Long.toString(aofOffset));
        session.link().write(bytes, 0, bytes.length);
        session.link().flush();
    }
}
