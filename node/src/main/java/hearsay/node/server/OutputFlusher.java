package hearsay.node.server;

import hearsay.node.link.Link;
import hearsay.node.port.Log;
import hearsay.node.resp.Replies;
import java.util.ArrayList;
import java.util.List;

/// Sends the sessions' pending output at the end of each event loop turn.
///
/// All sessions are queued first and then all are flushed, which measured faster than doing both
/// per session.
final class OutputFlusher {

    /// Reply buffer size in bytes at which it is passed to the link before more replies are
    /// written.
    private static final int EARLY_FLUSH_BYTES = 64 * 1024;

    private static final byte[] CRLF = {'\r', '\n'};

    private final Sessions sessions;
    private final Connections connections;
    private final ClientLimits limits;
    private final MemoryUsage memory;
    private final Statistics statistics;
    private final ClientListFormatter formatter;
    private final Log log;
    private final List<Session> flushing = new ArrayList<>();

    OutputFlusher(
            Sessions sessions,
            Connections connections,
            ClientLimits limits,
            MemoryUsage memory,
            Statistics statistics,
            ClientListFormatter formatter,
            Log log) {
        this.sessions = sessions;
        this.connections = connections;
        this.limits = limits;
        this.memory = memory;
        this.statistics = statistics;
        this.formatter = formatter;
        this.log = log;
    }

    /// Passes all pending output to the links, which buffer it.
    void enqueue() {
        sessions.drainUnflushed(flushing);
        for (int i = 0; i < flushing.size(); i++) enqueue(flushing.get(i));
    }

    /// Flushes the links, and closes those marked to close after their reply.
    void send() {
        for (int i = 0; i < flushing.size(); i++) send(flushing.get(i));
        flushing.clear();
    }

    /// Passes a large reply buffer to the link early, between two requests.
    void flushEarly(Session session) {
        var replies = session.replies();
        if (replies.length() < EARLY_FLUSH_BYTES || replies.isLimited()) return;
        if (!session.isFastPathEligible() || session.areRepliesSuspended()) return;
        enqueue(session);
        sessions.markForFlush(session);
    }

    private void enqueue(Session session) {
        if (session.isClosed()) return;
        if (session.isCloseAsap() || !limits.checkOutputBuffer(session)) {
            connections.close(session, true);
            return;
        }
        var replies = session.replies();
        int length = replies.length();
        if (length == 0) return;
        if (length > session.replyPeak) session.replyPeak = length;
        if (session.isReplica()) {
            disconnectReplyingReplica(session);
            return;
        }
        try {
            writeTo(replies, session.link());
        } catch (OutOfMemoryError _) {
            log.warning(
                    "Closing client: not enough memory for its replies: " + formatter.of(session));
            replies.clear();
            sessions.closeAsap(session);
            return;
        }
        statistics.writes++;
        statistics.outputBytes += length;
        session.recordOutput(length);
        replies.clear();
    }

    private static void writeTo(Replies replies, Link link) {
        var noCopyString = replies.takeNoCopyString();
        int length = replies.length();
        link.write(replies.bytes(), 0, length);
        if (noCopyString == null) return;
        link.lend(noCopyString.bytes(), noCopyString.offset(), noCopyString.length());
        link.write(CRLF, 0, CRLF.length);
    }

    /// Disconnects a replica that caused a reply, because it would parse the reply as part of the
    /// replication stream.
    private void disconnectReplyingReplica(Session session) {
        log.warning(
                "Replica generated a reply to command '%s', disconnecting it: %s"
                        .formatted(session.lastCommand(), formatter.of(session)));
        connections.close(session, true);
    }

    private void send(Session session) {
        if (session.isClosed()) return;
        if (session.isCloseAsap()) {
            connections.close(session, true);
            return;
        }
        session.link().flush();
        if (session.link().unsent() > 0 && !limits.checkOutputBuffer(session)) {
            connections.close(session, true);
            return;
        }
        memory.track(session);
        if (session.shouldClose()) connections.close(session, false);
    }
}
