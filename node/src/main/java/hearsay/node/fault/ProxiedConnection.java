package hearsay.node.fault;

import hearsay.node.fault.ClientFaultRule.DelayCommand;
import hearsay.node.fault.ClientFaultRule.ErrorReply;
import hearsay.node.fault.ClientFaultRule.ReplyAction;
import hearsay.node.fault.ClientFaultRule.RequestAction;
import hearsay.node.fault.ClientFaultRule.ResetConnection;
import hearsay.node.fault.ClientFaultRule.Silence;
import hearsay.node.fault.ClientFaults.Hit;
import hearsay.node.fault.LoggedCommand.Outcome;
import hearsay.node.link.LinkListener.Incoming;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.BufferPool;
import hearsay.node.resp.ProtocolException;
import hearsay.node.resp.Requests;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;

/// A client connection through a proxy, which sees only the bytes in both directions.
///
/// ```
/// client ─▶ input ─▶ waiting ─▶ request rules ─▶ server
/// client ◀─ output ◀─ reply rules ◀─ pairing ◀── server
/// ```
///
/// While no rule is armed, every complete command goes to the server at once, and so does the end
/// of the input. Rules add waits that make a fault's result independent of timing. A command that a
/// request rule matches waits until all earlier ones have been answered. The commands behind one
/// that a reply rule matches wait for its reply, so a connection that the rule closes has executed
/// exactly the commands up to that one. So do the commands behind one that changes the state.
final class ProxiedConnection extends TrackedConnection {

    /// Length from which a command is sent by itself, so that it is not copied.
    private static final int LARGE_COMMAND_BYTES = 64 * 1024;

    private static final ReplyFrame EXEC_ABORT =
            ReplyFrame.line("-EXECABORT Transaction discarded because of previous errors.");

    private static final byte[] DISCARD = RequestEncoding.encode(Arguments.of("DISCARD"));

    private final ReplyRewriter rewriter;
    private final ScriptSources scripts;
    private final String localAddress;
    private final ProtocolState state;
    private final ReplyPairing pairing;
    private final Requests input = new Requests(new BufferPool());
    private final ArrayDeque<Exchange> waiting = new ArrayDeque<>();
    private final ByteArrayOutputStream batch = new ByteArrayOutputStream();
    private final ReplyReader replies = new ReplyReader();
    private long waitingBytes;
    private int waitingStateChanges;

    /// True once the input is not RESP. It then passes unparsed, and the server reports the error.
    private boolean isInputInvalid;

    /// True if the input is invalid in the one way that a server can be configured to accept.
    private boolean isArgumentTooLong;

    private boolean hasPassedEndOfInput;
    private boolean wasConnected = true;

    ProxiedConnection(
            InterceptedServer server, Ends ends, ReplyRewriter rewriter, ScriptSources scripts) {
        super(server, ends);
        this.rewriter = rewriter;
        this.scripts = scripts;
        localAddress = client.localAddress();
        state = new ProtocolState(client.remoteAddress());
        pairing = new ReplyPairing(state, scripts);
    }

    // --- From the client

    @Override
    void onInput(Incoming bytes) {
        if (hasEnded()) return;
        int length = bytes.length();
        if (waitingBytes + input.pendingBytes() + length > MAX_HELD_BYTES) {
            abort();
            return;
        }
        bytes.copyTo(input.ensureWritable(length), input.writeIndex());
        input.commitWrite(length);
        try {
            if (!isInputInvalid)
                for (var request = input.next(); request != null; request = input.next())
                    onRequest(request);
        } catch (ProtocolException invalid) {
            isInputInvalid = true;
            isArgumentTooLong =
                    String.valueOf(invalid.getMessage()).endsWith("invalid bulk length");
            if (isArgumentTooLong && pairing.isLost()) markLogIncomplete();
        }
        input.release();
        resume();
    }

    private void onRequest(Arguments request) {
        var exchange = new Exchange(newEntry(request), request);
        scripts.remember(exchange.name(), request);
        boolean isIdentityKnown =
                waitingStateChanges == 0 && pairing.isStateSettled() && !pairing.isLost();
        exchange.isInternal = isInternalRequest(request) || (isIdentityKnown && isInternal());
        if (!isIdentityKnown) exchange.entry.setClientUnknown();
        if (!exchange.isInternal) faults.log().append(exchange.entry);
        waiting.add(exchange);
        waitingBytes += exchange.encoded.length;
        if (exchange.changesState()) waitingStateChanges++;
    }

    @Override
    void resume() {
        while (!hasEnded()
                && !isStalled()
                && !waiting.isEmpty()
                && tryAdvance(waiting.element())) {}
        boolean isCaughtUp = !hasEnded() && !isStalled() && waiting.isEmpty();
        if (isCaughtUp && isInputInvalid) batch.writeBytes(input.takePending());
        // A replica sends empty lines to show that it is alive.
        if (isCaughtUp && input.takeEmptyLineFlag() && pairing.isLost()) batch.write('\n');
        sendBatch();
        output.drain();
        if (hasEnded() || isStalled() || !isInputFinished() || hasPassedEndOfInput) return;
        if (!isCaughtUp && !mustFinishNow()) return;
        abandonWaiting();
        hasPassedEndOfInput = true;
        server.listener().finished(serverView);
    }

    /// Returns whether the server must learn at once that the input has ended. A blocked command
    /// would otherwise consume an element for a client that is gone.
    private boolean mustFinishNow() {
        return isInputFinished() && pairing.mayBeBlocked();
    }

    /// Handles the first waiting command, and returns false if it must go on waiting.
    private boolean tryAdvance(Exchange exchange) {
        if (pairing.isAtBarrier()) return false;
        boolean mayBeHit = faults.hasRules() && !pairing.isLost();
        // EXEC needs the list of queued commands, which is complete once they have been answered.
        boolean isStateKnown =
                exchange.command.isExec() ? pairing.isEmpty() : pairing.isStateSettled();
        if (!isStateKnown && (state.isTransactionAborted() || (mayBeHit && !mustFinishNow())))
            return false;
        if (exchange.generation < 0) exchange.generation = faults.generation();
        if (mayBeHit && isStateKnown) pairing.identify(exchange);
        if (mayBeHit && !exchange.isInternal && !exchange.isAdmitted) {
            var event = requestEvent(exchange.entry, exchange.generation);
            if (!pairing.isEmpty() && faults.matches(event)) return false;
            exchange.isAdmitted = true;
            var hit = pairing.isEmpty() ? faults.apply(event) : null;
            if (hit != null) {
                applyToRequest(hit, exchange);
                return true;
            }
        }
        exchange.isBarrier = mayBeHit && !exchange.isInternal && matchesReplyRule(exchange);
        send(removeWaiting());
        return true;
    }

    private Exchange removeWaiting() {
        var exchange = waiting.remove();
        waitingBytes -= exchange.encoded.length;
        if (exchange.changesState()) waitingStateChanges--;
        return exchange;
    }

    private boolean matchesReplyRule(Exchange exchange) {
        var commands = new ArrayList<CommandSummary>();
        if (exchange.command.isExec())
            for (var queued : state.queuedCommands()) commands.add(queued.command);
        commands.add(exchange.command);
        return faults.matches(event(ReplyAction.class, commands, exchange.generation));
    }

    private void applyToRequest(Hit hit, Exchange exchange) {
        recordHit(hit, exchange.entry);
        switch ((RequestAction) hit.rule().action()) {
            case ResetConnection _ -> {
                stopInput();
                output.closeWhenDrained();
            }
            case ErrorReply error -> refuse(exchange, ReplyFrame.line("-" + error.error()));
            case Silence _ -> {
                silence(hit);
                holdOutput();
            }
            case DelayCommand delay -> delay(hit, delay.by());
        }
    }

    /// Answers a command with an error. As in Redis, that aborts an open transaction, and ends it
    /// if the command is EXEC.
    private void refuse(Exchange exchange, ReplyFrame error) {
        if (exchange.command.isExec() && state.isInTransaction()) {
            exchange.substituteReply = error;
            return;
        }
        removeWaiting();
        state.abortTransaction();
        if (state.suppressesReply()) {
            exchange.entry.setAbandoned();
            // After CLIENT REPLY SKIP, the server must get a command whose reply it can skip.
            var filler = Arguments.of("PING");
            send(new Exchange(newEntry(filler), filler));
            return;
        }
        exchange.entry.setOutcome(Outcome.NOT_EXECUTED, error.loggedPrefix());
        output.add(error.bytes(), exchange.entry);
    }

    private void send(Exchange exchange) {
        if (exchange.command.isExec()
                && exchange.substituteReply == null
                && state.isTransactionAborted()) exchange.substituteReply = EXEC_ABORT;
        var bytes = exchange.substituteReply == null ? exchange.encoded : DISCARD;
        exchange.encoded = LogEntry.NO_REPLY;
        pairing.onSent(exchange);
        if (bytes.length >= LARGE_COMMAND_BYTES) {
            sendBatch();
            server.listener().received(serverView, new ReceivedBytes(bytes));
        } else {
            batch.writeBytes(bytes);
            if (batch.size() >= LARGE_COMMAND_BYTES) sendBatch();
        }
    }

    private void sendBatch() {
        if (batch.size() == 0) return;
        var bytes = batch.toByteArray();
        batch.reset();
        server.listener().received(serverView, new ReceivedBytes(bytes));
    }

    // --- From the server

    @Override
    void onOutput(byte[] bytes, int offset, int length, boolean isLent) {
        replies.add(bytes, offset, length);
    }

    @Override
    void onFlush() {
        readReplies();
        if (waiting.isEmpty()) output.drain();
        else resume();
    }

    private void readReplies() {
        while (!pairing.isLost()) {
            var frame = replies.next();
            if (frame == null) return;
            onFrame(frame);
            if (output.isClosing()) stopInput();
        }
        if (replies.pendingBytes() > 0) output.add(replies.takeAll(), null);
    }

    private void onFrame(ReplyFrame frame) {
        switch (state.classify(frame, pairing.oldest())) {
            case PUSH -> {
                trySilenceBeforePush();
                addPush(isInternal() ? frame.bytes() : rewrite("", frame));
            }
            case PARTIAL_REPLY -> output.add(frame.bytes(), null);
            case REPLY -> onReply(frame);
            case UNEXPECTED -> {
                if (isArgumentTooLong && !frame.text().startsWith("ERR Protocol error"))
                    markLogIncomplete();
                pairing.lose("the server sent an unexpected reply");
                output.add(frame.bytes(), null);
            }
        }
    }

    private void markLogIncomplete() {
        faults.log()
                .markIncomplete(
                        "the command log is incomplete, because the proxy cannot parse a command"
                                + " with an argument of more than 512 MB");
    }

    private void onReply(ReplyFrame reply) {
        var exchange = pairing.logReply(reply);
        var entry = exchange.entry;
        var hit = exchange.isBarrier ? hitReply(entry, exchange.generation) : null;
        if (entry.outcome() != Outcome.PENDING) {
            state.onReply(exchange, reply);
            entry.allowPacking(server.table());
        }
        var shown = exchange.substituteReply == null ? reply : exchange.substituteReply;
        var bytes = exchange.isInternal ? shown.bytes() : rewrite(exchange.name(), shown);
        if (hit == null) output.add(bytes, entry);
        else output.add(bytes, entry, hit.id(), (ReplyAction) hit.rule().action());
        pairing.advance();
    }

    private byte[] rewrite(String command, ReplyFrame frame) {
        return rewriter.rewrite(command, frame, localAddress).bytes();
    }

    /// @param immediately true if the server could not be reached, so that it has got no command
    @Override
    void onServerClosed(boolean immediately) {
        readReplies();
        if (replies.pendingBytes() > 0) output.add(replies.takeAll(), null);
        wasConnected = !immediately;
        end();
        super.onServerClosed(immediately);
    }

    // --- Lifecycle

    @Override
    ClientIdentity identity() {
        return state.identity();
    }

    @Override
    boolean isInternal() {
        return InternalLinks.isInternalName(state.identity().name());
    }

    @Override
    boolean hasCommandsInFlight() {
        return !waiting.isEmpty() || !pairing.isEmpty();
    }

    @Override
    void stopInput() {
        end();
        // The server's side usually closes with the client's, but that may be gone already.
        if (!client.isOpen()) server.timers().schedule(0, this::abort);
    }

    @Override
    boolean tryDetach() {
        return false;
    }

    @Override
    void onEnd() {
        input.discard();
        abandonWaiting();
        pairing.onEnd(wasConnected);
    }

    private void abandonWaiting() {
        while (!waiting.isEmpty()) {
            var exchange = removeWaiting();
            if (exchange.isAdmitted) exchange.entry.setAbandoned();
            else exchange.entry.withdraw();
        }
    }
}
