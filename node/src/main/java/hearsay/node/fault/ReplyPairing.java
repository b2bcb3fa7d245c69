package hearsay.node.fault;

import hearsay.node.fault.LoggedCommand.Delivery;
import hearsay.node.fault.LoggedCommand.Outcome;
import hearsay.node.fault.ProtocolState.Answered;
import hearsay.node.fault.ProtocolState.Suppressed;
import hearsay.node.fault.ProtocolState.Unpredictable;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Pairs a real server's replies with the commands that were sent to it, and logs their outcomes.
///
/// Some commands make the number of replies unpredictable. The pairing is then lost for the rest of
/// the connection, and every later outcome is unknown: a guess could shift replies by one command.
final class ReplyPairing {

    private static final String SUPPRESSED = "CLIENT REPLY suppressed its reply";

    private final ProtocolState state;
    private final ScriptSources scripts;
    private final ArrayDeque<Exchange> unanswered = new ArrayDeque<>();

    /// The number of unanswered commands that may change the state.
    private int pendingStateChanges;

    /// The reason why the pairing is lost; empty while it is not.
    private String lossReason = "";

    /// True if the server has announced that it reads no further command.
    private boolean isServerDone;

    ReplyPairing(ProtocolState state, ScriptSources scripts) {
        this.state = state;
        this.scripts = scripts;
    }

    boolean isLost() {
        return !lossReason.isEmpty();
    }

    /// Returns the command that the next reply answers, or null if there is none.
    @Nullable Exchange oldest() {
        return unanswered.peek();
    }

    boolean isEmpty() {
        return unanswered.isEmpty();
    }

    /// Returns whether the state is also the one in which the next command will run.
    boolean isStateSettled() {
        return pendingStateChanges == 0;
    }

    boolean isAtBarrier() {
        return !unanswered.isEmpty() && unanswered.getLast().isBarrier;
    }

    boolean mayBeBlocked() {
        return unanswered.stream().anyMatch(exchange -> exchange.command.mayBlock());
    }

    void onSent(Exchange exchange) {
        if (isLost()) {
            logUnanswered(exchange, lossReason);
            return;
        }
        unanswered.add(exchange);
        if (exchange.changesState()) pendingStateChanges++;
        advance();
    }

    /// Skips the oldest commands as long as they get no reply.
    void advance() {
        for (var oldest = oldest(); oldest != null && !oldest.isAwaited; oldest = oldest()) {
            identify(oldest);
            switch (state.expect(oldest)) {
                case Answered _ -> oldest.isAwaited = true;
                case Suppressed _ -> logUnanswered(removeOldest(), SUPPRESSED);
                case Unpredictable(String cause) -> lose("the client " + cause);
            }
        }
    }

    /// Gives a command the connection's current identity.
    void identify(Exchange exchange) {
        exchange.entry.setClient(state.identity());
        if (!InternalLinks.isInternalName(state.identity().name())) return;
        exchange.isInternal = true;
        exchange.entry.withdraw();
    }

    private Exchange removeOldest() {
        var oldest = unanswered.remove();
        if (oldest.changesState()) pendingStateChanges--;
        return oldest;
    }

    /// Logs the reply to the oldest command, and returns that command. The caller must then call
    /// [ProtocolState#onReply] unless the command was queued, and [#advance].
    Exchange logReply(ReplyFrame reply) {
        var exchange = removeOldest();
        var entry = exchange.entry;
        if (exchange.command.isExec()) {
            logTransaction(exchange, reply);
        } else if (state.isInTransaction()
                && reply.type() == '+'
                && reply.text().equals("QUEUED")) {
            state.enqueue(exchange);
            entry.setOutcome(Outcome.PENDING, reply.loggedPrefix());
        } else if (state.isInTransaction() && reply.isError() && exchange.command.runsScript()) {
            entry.setOutcome(Outcome.REJECTED, reply.loggedPrefix());
        } else {
            logResult(exchange, reply);
        }
        isServerDone = exchange.name().equals("quit") && !reply.isError();
        return exchange;
    }

    private void logTransaction(Exchange exec, ReplyFrame reply) {
        var queued = state.endTransaction();
        exec.entry.setTransaction(queued.stream().map(exchange -> exchange.entry).toList());
        var results = reply.elements();
        if (exec.substituteReply != null)
            exec.entry.setOutcome(Outcome.NOT_EXECUTED, exec.substituteReply.loggedPrefix());
        else logResult(exec, reply);
        if (!reply.isAggregate()) {
            for (var exchange : queued) exchange.entry.setOutcome(Outcome.NOT_EXECUTED);
        } else if (results.size() != queued.size()) {
            exec.entry.setUnknown("EXEC returned another number of results than were queued");
        } else {
            for (int i = 0; i < results.size(); i++) {
                logResult(queued.get(i), results.get(i));
                state.onReply(queued.get(i), results.get(i));
            }
        }
    }

    private void logResult(Exchange exchange, ReplyFrame reply) {
        var outcome = ReplyVerdict.of(exchange, reply, scripts);
        if (outcome == Outcome.UNKNOWN) exchange.entry.setUnknown(ReplyVerdict.AMBIGUOUS_ERROR);
        exchange.entry.setOutcome(outcome, reply.loggedPrefix());
    }

    /// Gives up pairing.
    ///
    /// @param event completes "the proxy cannot pair replies with commands since"
    void lose(String event) {
        lossReason = "the proxy cannot pair replies with commands since " + event;
        abandonUnanswered(lossReason);
    }

    /// Completes the entries of the commands that get no reply, because the connection has ended.
    ///
    /// @param wasConnected false if the server never accepted the connection
    void onEnd(boolean wasConnected) {
        if (isServerDone || !wasConnected) {
            for (var exchange : unanswered) exchange.entry.setAbandoned();
            unanswered.clear();
        }
        abandonUnanswered("the connection closed before the server replied");
    }

    private void abandonUnanswered(String reason) {
        boolean mayHaveRunTransaction =
                isLost() || unanswered.stream().anyMatch(exchange -> exchange.command.isExec());
        if (mayHaveRunTransaction)
            for (var queued : state.endTransaction()) queued.entry.setUnknown(reason);
        else state.discardTransaction();
        while (!unanswered.isEmpty()) logUnanswered(removeOldest(), reason);
    }

    private static void logUnanswered(Exchange exchange, String reason) {
        exchange.entry.setUnknown(reason);
        exchange.entry.setDelivery(Delivery.NONE);
    }
}
