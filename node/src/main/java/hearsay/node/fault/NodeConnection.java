package hearsay.node.fault;

import hearsay.node.acl.User;
import hearsay.node.config.ByteStrings;
import hearsay.node.fault.ClientFaultRule.CutReply;
import hearsay.node.fault.ClientFaultRule.DelayCommand;
import hearsay.node.fault.ClientFaultRule.DropReply;
import hearsay.node.fault.ClientFaultRule.ErrorReply;
import hearsay.node.fault.ClientFaultRule.RequestAction;
import hearsay.node.fault.ClientFaultRule.ResetConnection;
import hearsay.node.fault.ClientFaultRule.Silence;
import hearsay.node.fault.ClientFaults.Hit;
import hearsay.node.fault.LoggedCommand.Delivery;
import hearsay.node.fault.LoggedCommand.Outcome;
import hearsay.node.link.LinkListener.Incoming;
import hearsay.node.resp.Arguments;
import hearsay.node.resp.BufferPool;
import hearsay.node.resp.ProtocolException;
import hearsay.node.resp.Requests;
import hearsay.node.server.Blocked;
import hearsay.node.server.RequestWatcher;
import hearsay.node.server.Server;
import hearsay.node.server.Session;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A client connection of a node in this process. The dispatcher reports what it does with each
/// command, so nothing is inferred from replies. Until a fault hits, the node gets the same input
/// at the same moments as without the log.
///
/// ```
/// client ─▶ (held by a stall) ─▶ session ─▶ onRequest: request rules ─▶ dispatcher
/// client ◀─ OutputQueue ◀─ MarkedOutput ◀── onDispatched: outcome, reply rules ◀─┘
/// ```
final class NodeConnection extends TrackedConnection implements RequestWatcher {

    private final Server node;
    private final Session session;
    private final CommandBatch.Builder batch;
    private final MarkedOutput replies;
    private final WaitingInput waiting = new WaitingInput();
    private final InputGenerations generations = new InputGenerations();

    /// The input of a stalled connection. The session's own buffer is empty meanwhile.
    private final Requests held = new Requests(new BufferPool());

    /// The commands of the open transaction.
    private final List<LogEntry> queued = new ArrayList<>();

    private ClientIdentity identity;
    private @Nullable User identifiedUser;
    private boolean hasInternalName;

    /// The request being dispatched, as long as it may still go into the batch.
    private @Nullable Arguments batchCandidate;

    /// The positions in the output of the batch's replies; `batchEnd` is 0 if it has none.
    private long batchStart;

    private long batchEnd;

    /// The command being dispatched or blocked, unless it is a [#batchCandidate] or not logged.
    private @Nullable LogEntry current;

    /// The command that a stall holds, and that the rules must not see a second time.
    private @Nullable LogEntry stalled;

    /// The rule generation when the current command was passed to the session.
    private long generation;

    /// Whether no rule could hit the current command when it was reached.
    private boolean predatesRules;

    private long replyStart;
    private boolean isDispatching;
    private Progress progress = Progress.ADMITTED;

    /// The index in [#queued] of the command that EXEC is running; negative if it has no entry.
    private int queuedIndex;

    private boolean isTransactionRunning;
    private boolean isTransactionAbortedByFault;

    /// The last thing that the dispatcher has reported about a command.
    private enum Progress {
        ADMITTED,
        REJECTED,
        QUEUED,
        SCRIPT_STARTED
    }

    NodeConnection(
            InterceptedServer server,
            Ends ends,
            Server node,
            Session session,
            CommandBatch.Builder batch) {
        super(server, ends);
        this.node = node;
        this.session = session;
        this.batch = batch;
        replies = new MarkedOutput(client, output, this::beforePush, this::addPush);
        identity = ClientIdentity.anonymous(client.remoteAddress());
        held.setMaxBulkLength(MAX_HELD_BYTES);
    }

    // --- From the client

    @Override
    void onInput(Incoming bytes) {
        if (hasEnded() || session.isClosing()) return;
        waiting.onInput(bytes.length());
        if (isStalled()) hold(ReceivedBytes.copyOf(bytes));
        else passOn(bytes);
        logWaitingCommands();
    }

    private void passOn(Incoming bytes) {
        generations.onInput(
                bytes.length(), faults.hasRules() ? faults.generation() : InputGenerations.NONE);
        server.listener().received(serverView, bytes);
    }

    private void hold(byte[] bytes) {
        try {
            if ((long) held.pendingBytes() + bytes.length > MAX_HELD_BYTES)
                node.sessions().closeAsap(session);
            else held.add(bytes, 0, bytes.length);
        } catch (ProtocolException | OutOfMemoryError _) {
            node.sessions().closeAsap(session);
        }
    }

    private void logWaitingCommands() {
        if (!isStalled() && !session.isBlocked()) return;
        if (hasEnded() || !faults.log().isRecording()) return;
        waiting.scan(
                isStalled() ? held : session.requests(),
                request -> {
                    var entry = newEntry(request);
                    if (!isInternal() && !InternalLinks.isInternalCommand(request))
                        faults.log().append(entry);
                    return entry;
                });
    }

    @Override
    void resume() {
        if (!isStalled() && held.pendingBytes() > 0) passOn(new ReceivedBytes(held.takePending()));
        if (isInputFinished()) server.listener().finished(serverView);
    }

    @Override
    public boolean isHoldingInput() {
        return isStalled();
    }

    @Override
    boolean hasCommandsInFlight() {
        return isStalled() || session.isDeferred();
    }

    @Override
    void stopInput() {
        session.closeAfterReply();
    }

    // --- From the dispatcher

    @Override
    public boolean onRequest(Arguments request) {
        var entry = waiting.isEmpty() ? null : waiting.poll();
        refreshIdentity();
        // Every queued command needs an entry, because EXEC's results are assigned by position.
        if ((isInternalRequest(request) && session.transaction() == null) || isInternal()) {
            if (entry != null) entry.withdraw();
            return true;
        }
        adoptUnwatchedTransaction();
        replyStart = replyPosition();
        progress = Progress.ADMITTED;
        isDispatching = true;
        boolean isFirstAttempt = entry == null || entry != stalled;
        if (isFirstAttempt) generation = generations.ofRequest(session.requests().pendingBytes());
        boolean hasRules = generation != InputGenerations.NONE && faults.hasRules();
        predatesRules = !hasRules;
        if (entry == null && !hasRules && session.transaction() == null && !isSubscriber()) {
            batchCandidate = request;
            return true;
        }
        if (entry == null) entry = newEntry(request);
        else entry.setClient(identity);
        begin(entry);
        stalled = null;
        var hit = hasRules && isFirstAttempt ? faults.apply(requestEvent(entry, generation)) : null;
        if (hit == null) return true;
        applyToRequest(hit, entry, request);
        return false;
    }

    /// Adds the commands that were queued before the session was watched, so that rules can match
    /// them at EXEC. They are not logged.
    private void adoptUnwatchedTransaction() {
        var transaction = session.transaction();
        if (transaction == null || !queued.isEmpty()) return;
        for (var request : transaction.queue()) queued.add(newEntry(request));
    }

    private boolean isSubscriber() {
        return session.subscriptions() > 0;
    }

    private void begin(LogEntry entry) {
        commitBatch();
        batchCandidate = null;
        current = entry;
        faults.log().append(entry);
    }

    private void applyToRequest(Hit hit, LogEntry entry, Arguments request) {
        recordHit(hit, entry);
        isDispatching = false;
        current = null;
        switch ((RequestAction) hit.rule().action()) {
            case ResetConnection _ -> {
                entry.setAbandoned();
                stopInput();
            }
            case ErrorReply error -> refuse(entry, error.error());
            case Silence _ -> {
                putBack(entry, request);
                silence(hit);
                replies.runAt(replyStart, this::holdOutput);
            }
            case DelayCommand delay -> {
                putBack(entry, request);
                delay(hit, delay.by());
            }
        }
    }

    /// Answers a command with an error. As in Redis, that aborts an open transaction, and ends it
    /// if the command is EXEC.
    private void refuse(LogEntry entry, String error) {
        var transaction = session.transaction();
        if (transaction != null && entry.command.isExec()) {
            node.clearTransaction(session);
        } else if (transaction != null) {
            transaction.abort();
            isTransactionAbortedByFault = true;
        }
        session.beginCommand();
        session.writeReply(reply -> reply.error(error));
        session.endCommand();
        complete(entry, Outcome.NOT_EXECUTED);
    }

    /// Takes a request and all input behind it away from the session.
    private void putBack(LogEntry entry, Arguments request) {
        stalled = entry;
        waiting.putBack(entry, session.requests().pendingBytes());
        hold(RequestEncoding.encode(request));
        hold(session.requests().takePending());
    }

    @Override
    public void onRejected() {
        progress = Progress.REJECTED;
    }

    @Override
    public void onQueued() {
        progress = Progress.QUEUED;
    }

    @Override
    public void onScriptStarted() {
        progress = Progress.SCRIPT_STARTED;
        // A script may run for seconds, during which a count must be refused.
        if (batchCandidate != null) begin(newEntry(batchCandidate));
    }

    @Override
    public void onTransactionStarted(int commandCount) {
        isTransactionRunning = true;
        queuedIndex = queued.size() - commandCount;
    }

    @Override
    public void onQueuedCommandDone(int resultStart) {
        if (queuedIndex >= 0 && queuedIndex < queued.size()) {
            var entry = queued.get(queuedIndex);
            entry.setOutcome(outcomeOf(entry), replyPrefix(resultStart));
        }
        queuedIndex++;
        progress = Progress.ADMITTED;
    }

    @Override
    public void onDispatched() {
        isDispatching = false;
        var request = batchCandidate;
        if (request != null) {
            batchCandidate = null;
            if (tryAddToBatch(request)) return;
            begin(newEntry(request));
        }
        if (!session.isBlocked()) onUnblocked();
        if (hasEnded()) abandonOpenCommands();
    }

    private boolean tryAddToBatch(Arguments request) {
        if (session.isBlocked() || isSubscriber() || hasEnded()) return false;
        if (ScriptIndex.mayLoad(request) || !batch.tryAdd(request, session.replies(), replyIndex()))
            return false;
        if (batchEnd == 0) batchStart = replyStart;
        batchEnd = replyPosition();
        if (batch.isFull()) commitBatch();
        return true;
    }

    private void commitBatch() {
        if (batchEnd == 0) return;
        var commands = batch.build(server.port(), number, identity);
        faults.log().append(commands);
        replies.mark(batchStart, batchEnd, commands, null, true);
        batchEnd = 0;
    }

    @Override
    public void onUnblocked() {
        var entry = current;
        current = null;
        if (entry != null && entry.command.isExec()) complete(entry, outcomeOfExec());
        else if (entry != null) complete(entry, outcomeOf(entry));
        else if (session.transaction() == null) endTransaction();
    }

    private Outcome outcomeOf(LogEntry entry) {
        return switch (progress) {
            case REJECTED -> Outcome.REJECTED;
            case QUEUED -> Outcome.PENDING;
            case SCRIPT_STARTED -> Outcome.EXECUTED;
            case ADMITTED -> entry.command.runsScript() ? Outcome.REJECTED : Outcome.EXECUTED;
        };
    }

    private Outcome outcomeOfExec() {
        if (isTransactionRunning) return Outcome.EXECUTED;
        return isTransactionAbortedByFault ? Outcome.NOT_EXECUTED : Outcome.REJECTED;
    }

    /// Records the outcome of a command whose reply, if any, is at the end of the reply buffer.
    private void complete(LogEntry entry, Outcome outcome) {
        if (outcome == Outcome.PENDING) queued.add(entry);
        if (session.transaction() == null) {
            if (entry.command.isExec()) entry.setTransaction(List.copyOf(queued));
            endTransaction();
        }
        int start = lastValueIndex(entry);
        var reply = replyPrefix(start);
        entry.setOutcome(outcome, reply);
        if (reply.length == 0) {
            entry.setDelivery(Delivery.NONE);
            return;
        }
        var hit = hitReply(entry, generation);
        replies.mark(replies.position() + start, replyPosition(), entry, hit, predatesRules);
        if (hit != null && closesConnection(hit)) stopInput();
    }

    private static boolean closesConnection(Hit hit) {
        var action = hit.rule().action();
        return (action instanceof DropReply drop && !drop.keepOpen())
                || (action instanceof CutReply cut && !cut.keepOpen());
    }

    private void endTransaction() {
        isTransactionRunning = isTransactionAbortedByFault = false;
        if (queued.isEmpty()) return;
        for (var entry : queued)
            if (entry.outcome() == Outcome.PENDING) entry.setOutcome(Outcome.NOT_EXECUTED);
        queued.clear();
    }

    @Override
    public void onServed() {
        commitBatch();
        if (isDispatching) {
            // The dispatcher has run out of memory, and closes the session.
            isDispatching = false;
            if (batchCandidate != null) begin(newEntry(batchCandidate));
            if (current != null) current.setUnknown("the node ran out of memory");
            current = null;
        }
        refreshIdentity();
        logWaitingCommands();
    }

    // --- The reply buffer

    private long replyPosition() {
        return replies.position() + session.replies().length();
    }

    /// Returns the index in the reply buffer from which the current command may have written.
    private int replyIndex() {
        return Math.clamp(replyStart - replies.position(), 0, session.replies().length());
    }

    /// Returns the index of the reply proper, after push messages and earlier confirmations.
    private int lastValueIndex(LogEntry entry) {
        int index = replyIndex();
        var buffer = session.replies();
        if (index == buffer.length() || buffer.hasOverflowed()) return buffer.length();
        boolean isSubscription = entry.command.isSubscription();
        var type = new byte[1];
        while (index < buffer.length()) {
            buffer.copyTo(index, type, 0, 1);
            if (type[0] != '>' && !isSubscription) break;
            int next = ReplyReader.endOf(buffer.bytes(), index, buffer.length());
            if (isSubscription && next == buffer.length()) break;
            index = next;
        }
        return index;
    }

    private byte[] replyPrefix(int start) {
        int length = Math.min(session.replies().length() - start, ReplySummary.MAX_BYTES);
        if (length <= 0) return LogEntry.NO_REPLY;
        var prefix = new byte[length];
        session.replies().copyTo(start, prefix, 0, length);
        return prefix;
    }

    // --- To the client

    @Override
    void onOutput(byte[] bytes, int offset, int length, boolean isLent) {
        replies.write(bytes, offset, length, isLent, faults.hasRules() && !isInternal());
    }

    @Override
    void onFlush() {
        replies.flush();
    }

    /// Closes in the same turn as without the log, unless a fault holds output back.
    @Override
    void onServerClosed(boolean immediately) {
        if (!immediately) onFlush();
        if (immediately || faults.hasRules() || !output.isIdle()) {
            super.onServerClosed(immediately);
        } else {
            end();
            client.close(false);
        }
    }

    private void beforePush() {
        if (trySilenceBeforePush()) hold(session.requests().takePending());
    }

    // --- Identity

    @Override
    ClientIdentity identity() {
        return identity;
    }

    @Override
    boolean isInternal() {
        return hasInternalName || session.isReplica();
    }

    @SuppressWarnings("ReferenceEquality") // A changed name is another object, and this is faster.
    private void refreshIdentity() {
        var user = session.user();
        if (session.name() == identity.name()
                && session.libraryName() == identity.library()
                && user == identifiedUser) return;
        commitBatch();
        identifiedUser = user;
        identity =
                new ClientIdentity(
                        identity.address(),
                        session.name(),
                        session.libraryName(),
                        user == null
                                ? ClientIdentity.DEFAULT_USER
                                : ByteStrings.toText(user.name()));
        hasInternalName = InternalLinks.isInternalName(session.name());
    }

    // --- Lifecycle

    /// Starts to watch the session.
    void attach() {
        refreshIdentity();
        session.watcher(this);
    }

    @Override
    boolean tryDetach() {
        boolean isIdle =
                current == null
                        && !isStalled()
                        && waiting.isEmpty()
                        && queued.isEmpty()
                        && replies.isIdle();
        if (isIdle) session.watcher(null);
        return isIdle;
    }

    @Override
    void onEnd() {
        commitBatch();
        held.discard();
        replies.discard();
        // A command such as SHUTDOWN can end its own connection.
        if (!isDispatching) abandonOpenCommands();
    }

    private void abandonOpenCommands() {
        if (current != null) abandonBlocked(current);
        current = null;
        if (stalled != null) {
            stalled.setAbandoned();
            waiting.poll();
            stalled = null;
        }
        waiting.withdrawAll();
        endTransaction();
        replies.discard();
    }

    private void abandonBlocked(LogEntry entry) {
        entry.setDelivery(Delivery.NONE);
        var reason = session.blocked();
        if (session.postponedRequest() != null) entry.setOutcome(Outcome.NOT_EXECUTED);
        else if (reason instanceof Blocked.OnMigration || reason instanceof Blocked.OnSetSlotAck)
            entry.setUnknown("its connection closed while it waited for other nodes");
        else entry.setOutcome(Outcome.EXECUTED);
    }
}
