package hearsay.gossip.migration;

import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One side of an atomic slot migration: a state machine without a clock, link or keyspace.
public abstract sealed class MigrationJob permits ExportJob, ImportJob {

    /// The two masters of a migration.
    public record Peers(NodeId source, NodeId target) {}

    /// Interval between ACKs, which keep an idle link from timing out.
    private static final long ACK_INTERVAL_MILLIS = 1_000;

    private final MigrationSpec spec;
    private final SlotSet slots;
    private final String description;
    private final long createdMillis;
    private final List<MigrationEffect> effects = new ArrayList<>();
    private MigrationState state;
    private String message = "";
    private long updatedMillis;
    private long ackReceivedMillis;
    private long ackSentMillis;

    /// The time of the event being handled.
    long now;

    /// @param operation the part of the description that names the operation and the peer
    MigrationJob(MigrationSpec spec, String operation, MigrationState state, long nowMillis) {
        this.spec = spec;
        this.state = state;
        slots = spec.slots();
        description =
                "{name: %s, operation: %s, slots: %s}"
                        .formatted(spec.name(), operation, spec.rangesText());
        createdMillis = nowMillis;
        updatedMillis = nowMillis;
        ackReceivedMillis = nowMillis;
        ackSentMillis = nowMillis;
    }

    /// Handles an event and returns the effects, in order. A finished job ignores all events.
    public final List<MigrationEffect> on(
            MigrationEvent event, MigrationLimits limits, long nowMillis) {
        if (state.isFinal()) return List.of();
        now = nowMillis;
        if (event.equals(new MigrationEvent.Received(SyncMessage.ACK))) ackReceivedMillis = now;
        handle(event, limits);
        var result = List.copyOf(effects);
        effects.clear();
        return result;
    }

    abstract void handle(MigrationEvent event, MigrationLimits limits);

    /// Returns whether the job waits only for [MigrationEvent.Stepped].
    public abstract boolean hasStep();

    /// Returns the two masters, or null for an import that this node only mirrors.
    public abstract @Nullable Peers peers();

    public MigrationSpec spec() {
        return spec;
    }

    public SlotSet slots() {
        return slots;
    }

    public MigrationState state() {
        return state;
    }

    /// Returns the reason for a failure, or "".
    public String message() {
        return message;
    }

    /// Returns the job as Valkey's log names it.
    public String description() {
        return description;
    }

    public long createdMillis() {
        return createdMillis;
    }

    /// Returns the time of the last change of state.
    public long updatedMillis() {
        return updatedMillis;
    }

    public long ackReceivedMillis() {
        return ackReceivedMillis;
    }

    void emit(MigrationEffect effect) {
        effects.add(effect);
    }

    void send(SyncMessage sent) {
        emit(new MigrationEffect.Send(sent));
    }

    /// @param format a log line in which `%s` stands for the job
    void notice(String format) {
        emit(new MigrationEffect.Log(false, format.replace("%s", description)));
    }

    /// @param format a log line in which `%s` stands for the job
    void warn(String format) {
        emit(new MigrationEffect.Log(true, format.replace("%s", description)));
    }

    void moveTo(MigrationState next) {
        notice("Slot migration %s state transition: " + state.id() + " -> " + next.id());
        state = next;
        updatedMillis = now;
    }

    void setMessage(String text) {
        message = text;
    }

    void finish(MigrationState outcome, String reason) {
        message = reason;
        moveTo(outcome);
        emit(new MigrationEffect.CloseLink());
        emit(
                new MigrationEffect.Log(
                        outcome == MigrationState.FAILED,
                        "Slot migration %s finished. State: %s, Message: %s"
                                .formatted(
                                        description,
                                        outcome.id(),
                                        reason.isEmpty() ? "none" : reason)));
        emit(new MigrationEffect.Finish());
    }

    abstract void fail(String reason);

    /// Returns whether the job is in the state that a message requires, and fails it otherwise.
    boolean expect(MigrationState expected, SyncMessage received) {
        if (state == expected) return true;
        rejectUnexpected(received);
        return false;
    }

    void rejectUnexpected(SyncMessage received) {
        warn(
                "Received unexpected CLUSTER SYNCSLOTS "
                        + received.subcommand()
                        + " for slot migration %s. Failing migration.");
        fail("Unexpected state machine transition");
    }

    /// Fails the job and returns true if the peer has been silent for too long.
    boolean failIfSilent(long sinceMillis, MigrationLimits limits) {
        if (now / 1000 - sinceMillis / 1000 <= limits.silenceSeconds()) return false;
        warn("Timing out slot migration %s after not receiving ack for too long");
        fail("Timed out after too long with no interaction");
        return true;
    }

    void sendAckIfDue() {
        if (Math.abs(now - ackSentMillis) < ACK_INTERVAL_MILLIS) return;
        ackSentMillis = now;
        send(SyncMessage.ACK);
    }
}
