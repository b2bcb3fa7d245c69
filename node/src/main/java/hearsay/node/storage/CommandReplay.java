package hearsay.node.storage;

import hearsay.node.persistence.LoadException;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.ProtocolException;
import hearsay.node.server.RequestRunner;
import hearsay.node.server.Session;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/// Replays the commands of an AOF. They pass none of the checks for clients.
///
/// Source: `loadSingleAppendOnlyFile` in aof.c of Redis 7.2.
final class CommandReplay {

    private final RequestRunner runner;
    private final Session session;
    private final Consumer<Session> discardTransaction;
    private long bytesRead;
    private long validLength;

    /// @param session the internal session, without a client, that runs the commands
    /// @param discardTransaction discards the session's open transaction
    CommandReplay(RequestRunner runner, Session session, Consumer<Session> discardTransaction) {
        this.runner = runner;
        this.session = session;
        this.discardTransaction = discardTransaction;
        session.kind(Session.Kind.AOF);
    }

    /// Starts a new file, keeping the selected database.
    ///
    /// @param offset the number of bytes of the file already read
    void begin(long offset) {
        bytesRead = offset;
        validLength = offset;
    }

    /// Adds input and runs all complete commands.
    ///
    /// @throws ProtocolException if the input is not a command
    /// @throws LoadException if the command is unknown to this server
    void feed(byte[] bytes, int from, int length) {
        session.requests().add(bytes, from, length);
        bytesRead += length;
        for (var request = session.requests().next();
                request != null;
                request = session.requests().next()) {
            run(request);
            if (session.transaction() == null)
                validLength = bytesRead - session.requests().pendingBytes();
        }
        session.requests().release();
    }

    private void run(Arguments request) {
        if (request.isInline()) {
            // Skip timestamp annotations such as `#TS:1700000000`.
            if (request.text(0).startsWith("#")) return;
            throw new LoadException(
                    "Bad file format reading the append only file: expected '*', got '"
                            + request.text(0)
                            + "'");
        }
        if (!runner.isKnownCommand(request)) {
            throw new LoadException(
                    "Unknown command '" + request.text(0) + "' reading the append only file");
        }
        runner.replay(session, request);
        session.replies().clear();
    }

    /// Returns whether the file ended on a command boundary and outside a transaction.
    boolean isComplete() {
        return session.requests().pendingBytes() == 0 && session.transaction() == null;
    }

    /// Refuses an incomplete command that is not the beginning of one, such as the zeros that a
    /// power cut may leave. Redis looks at the first byte of each line, even if that has no end.
    ///
    /// @throws LoadException if it is malformed
    void requireWellFormedTail() {
        var tail = new String(session.requests().takePending(), StandardCharsets.ISO_8859_1);
        char expected = '*';
        for (long at = 0; at < tail.length() && !tail.startsWith("#"); expected = '$') {
            if (tail.charAt((int) at) != expected)
                throw new LoadException(
                        "Bad file format reading the append only file: expected '"
                                + expected
                                + "'");
            int end = tail.indexOf("\r\n", (int) at);
            if (end < 0) return;
            String length = tail.substring((int) at + 1, end);
            at =
                    end
                            + 2
                            + (expected == '$' && length.matches("\\d{1,10}")
                                    ? Long.parseLong(length) + 2
                                    : 0);
        }
    }

    /// Returns the length of the file prefix that consists of complete commands and transactions.
    long validLength() {
        return validLength;
    }

    /// Discards any incomplete command or transaction.
    void discardIncomplete() {
        session.requests().discard();
        if (session.transaction() != null) discardTransaction.accept(session);
    }
}
