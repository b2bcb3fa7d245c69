package hearsay.node.fault;

import hearsay.node.fault.ClientFaultRule.Action;
import hearsay.node.fault.ClientFaultRule.DelayCommand;
import hearsay.node.fault.ClientFaultRule.ReplyAction;
import hearsay.node.fault.ClientFaultRule.RequestAction;
import hearsay.node.fault.ClientFaultRule.Silence;
import hearsay.node.fault.ClientFaultRule.SlowReply;
import hearsay.node.fault.ClientFaults.Event;
import hearsay.node.fault.ClientFaults.Hit;
import hearsay.node.fault.LoggedCommand.Outcome;
import hearsay.node.link.Link;
import hearsay.node.link.LinkListener.Incoming;
import hearsay.node.resp.Arguments;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A client connection whose commands are logged and hit by rules. This class has what does not
/// depend on how their outcomes become known: the matching of rules, and the faults that stall a
/// connection.
abstract class TrackedConnection {

    /// Limit for input that a fault holds back, like Redis' `client-query-buffer-limit`.
    static final int MAX_HELD_BYTES = 1 << 30;

    /// The two ends of a connection.
    ///
    /// @param client the real link
    /// @param serverView the link by which the server knows the connection
    /// @param startsAsInternal true if the first bytes are the handshake of a server or a tool
    record Ends(Link client, Link serverView, long number, boolean startsAsInternal) {}

    final InterceptedServer server;
    final ClientFaults faults;
    final Link client;
    final Link serverView;
    final long number;
    final OutputQueue output;

    /// The hit that silences the connection or delays its next command.
    private @Nullable Hit stall;

    private boolean isInInternalHandshake;
    private boolean isInputFinished;
    private boolean hasEnded;

    TrackedConnection(InterceptedServer server, Ends ends) {
        this.server = server;
        faults = server.faults();
        client = ends.client();
        serverView = ends.serverView();
        number = ends.number();
        isInInternalHandshake = ends.startsAsInternal();
        output = new OutputQueue(client, server.timers());
    }

    // --- Events of the links

    abstract void onInput(Incoming bytes);

    /// Handles the end of the client's input, which usually means that it has disconnected.
    final void onInputFinished() {
        isInputFinished = true;
        if (isSilenced()) client.close(true);
        else if (!hasEnded) resume();
    }

    /// Handles the loss of the client.
    ///
    /// @return false if the server's side stays open, because commands are still on their way
    final boolean onClientClosed() {
        output.discard();
        if (hasEnded || isSilenced() || !hasCommandsInFlight()) {
            end();
            return true;
        }
        if (!isInputFinished) onInputFinished();
        return false;
    }

    /// Takes output. Nothing may be sent before [#onFlush], because until then the server may not
    /// have synced the command to its AOF.
    ///
    /// @param isLent true if the bytes will never be modified
    abstract void onOutput(byte[] bytes, int offset, int length, boolean isLent);

    abstract void onFlush();

    /// Closes the connection on the server's request.
    void onServerClosed(boolean immediately) {
        if (!immediately) onFlush();
        end();
        if (immediately) {
            output.discard();
            client.close(true);
        } else {
            output.closeWhenDrained();
            output.drain();
        }
    }

    /// Completes the log when the server's process ends.
    final void onProcessExit() {
        end();
        output.discard();
    }

    /// Ends the effects of the rules that have been removed.
    final void onRulesRemoved() {
        output.releaseRemoved(faults::contains);
        if (output.isClosing()) stopInput();
        var hit = stall;
        if (hit != null && !faults.contains(hit.id())) endStall(hit);
        output.drain();
    }

    /// Stops tracking if that loses nothing, and returns whether it did.
    abstract boolean tryDetach();

    // --- For the subclasses

    abstract ClientIdentity identity();

    /// Returns whether the connection is currently that of a server or a tool.
    abstract boolean isInternal();

    /// Returns whether the server's side must outlive the client.
    abstract boolean hasCommandsInFlight();

    /// Passes on the input that may go now, and then its end if the client has finished.
    abstract void resume();

    /// Keeps all further commands from being executed, because a fault closes the connection.
    abstract void stopInput();

    /// Completes the entries of the commands that get no reply. Called once.
    abstract void onEnd();

    final void end() {
        if (hasEnded) return;
        hasEnded = true;
        onEnd();
    }

    final boolean hasEnded() {
        return hasEnded;
    }

    final boolean isInputFinished() {
        return isInputFinished;
    }

    final boolean isStalled() {
        return stall != null;
    }

    final boolean isSilenced() {
        return stall != null && !(stall.rule().action() instanceof DelayCommand);
    }

    /// Returns whether a request is internal on any connection, or part of an internal handshake.
    /// Must be called once for each request, in order.
    final boolean isInternalRequest(Arguments request) {
        if (InternalLinks.isInternalCommand(request)) return true;
        if (isInInternalHandshake) isInInternalHandshake = InternalLinks.isSetUpCommand(request);
        return isInInternalHandshake;
    }

    final LogEntry newEntry(Arguments request) {
        var command = new CommandSummary(request, server.table());
        faults.log().scripts().remember(command, request);
        return new LogEntry(server.port(), number, identity(), command);
    }

    final Event requestEvent(LogEntry entry, long generation) {
        return event(RequestAction.class, List.of(entry.command), generation);
    }

    final Event event(
            Class<? extends Action> stage, List<CommandSummary> commands, long generation) {
        return new Event(stage, server.port(), identity(), commands, generation);
    }

    /// Applies the rules for replies to a command that has been answered, unless it did not run.
    final @Nullable Hit hitReply(LogEntry entry, long generation) {
        if (!faults.hasRules() || entry.outcome() != Outcome.EXECUTED) return null;
        var hit = faults.apply(event(ReplyAction.class, entry.executedCommands(), generation));
        if (hit != null) recordHit(hit, entry);
        return hit;
    }

    final void recordHit(Hit hit, LogEntry entry) {
        entry.setFault(hit.id());
        if (faults.log().isRecording()) faults.log().traffic().onHit(hit, entry);
    }

    /// Applies the rules that silence a connection whatever it sends, before output that answers no
    /// tracked command.
    ///
    /// @return true if the connection has become silent
    final boolean trySilenceBeforePush() {
        if (!faults.hasRules() || stall != null || hasEnded || isInternal()) return false;
        var hit = faults.apply(event(Silence.class, List.of(), faults.generation()));
        if (hit == null) return false;
        silence(hit);
        holdOutput();
        return true;
    }

    /// Queues output that answers no tracked command, such as a published message.
    final void addPush(byte[] bytes) {
        var hit =
                faults.hasRules() && !isInternal()
                        ? faults.findSlowReader(
                                event(SlowReply.class, List.of(), faults.generation()))
                        : null;
        if (hit == null) output.add(bytes, null);
        else output.addSlowly(bytes, null, hit.id(), (SlowReply) hit.rule().action());
    }

    /// Stalls the input until the rule is removed. The held commands are lost if the client has
    /// already finished.
    final void silence(Hit hit) {
        stall = hit;
        if (!isInputFinished) return;
        server.timers()
                .schedule(
                        0,
                        () -> {
                            if (isSilenced()) abort();
                        });
    }

    /// Closes the client's side and the server's, even if the client is already gone.
    final void abort() {
        end();
        serverView.close(true);
    }

    /// Sends the output so far, and holds the rest while the connection is silent.
    final void holdOutput() {
        if (!isSilenced()) return;
        output.drain();
        output.setHeld(true);
    }

    final void delay(Hit hit, Duration by) {
        stall = hit;
        server.timers().schedule(by.toNanos(), () -> endStall(hit));
    }

    private void endStall(Hit hit) {
        if (!hit.equals(stall)) return;
        stall = null;
        output.setHeld(false);
        output.drain();
        if (!hasEnded) resume();
    }
}
