package hearsay.node.fault;

import hearsay.node.fault.ClientFaultRule.CutReply;
import hearsay.node.fault.ClientFaultRule.DelayReply;
import hearsay.node.fault.ClientFaultRule.DropReply;
import hearsay.node.fault.ClientFaultRule.ReplyAction;
import hearsay.node.fault.ClientFaultRule.SlowReply;
import hearsay.node.fault.LoggedCommand.Delivery;
import hearsay.node.link.Link;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/// The bytes on their way to one client. Faults delay or truncate this stream, but never reorder it
/// or leave a gap in it, because TCP does neither.
final class OutputQueue {

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    /// A slow reply is sent in at most this many pieces per second.
    private static final long MAX_SLICES_PER_SECOND = 100;

    /// Length from which the link gets a chunk without a copy.
    private static final int MIN_LENT_BYTES = 1 << 20;

    private static final long NO_RULE = 0;

    private final Link link;
    private final Timers timers;
    private final ArrayDeque<Chunk> chunks = new ArrayDeque<>();
    private long queuedBytes;
    private boolean isHeld;

    /// True if nothing more is accepted, because the stream has been truncated or closed.
    private boolean hasEnded;

    private boolean closesWhenDrained;

    /// The rule that has truncated the stream and keeps the connection open.
    private long truncatingRule = NO_RULE;

    private static final class Chunk {
        final byte[] bytes;
        final @Nullable LogElement logged;
        int sent;
        Delivery result = Delivery.DELIVERED;

        /// The rule that delays or slows this chunk.
        long rule = NO_RULE;

        long bytesPerSecond;
        boolean isWaiting;
        boolean isSliceDue;

        Chunk(byte[] bytes, @Nullable LogElement logged) {
            this.bytes = bytes;
            this.logged = logged;
        }
    }

    OutputQueue(Link link, Timers timers) {
        this.link = link;
        this.timers = timers;
    }

    /// Queues bytes for the next [#drain].
    ///
    /// @param logged the commands whose replies they complete, or null
    void add(byte[] bytes, @Nullable LogElement logged) {
        add(new Chunk(bytes, logged));
    }

    /// Queues a reply that a rule has hit.
    void add(byte[] reply, LogElement logged, long rule, ReplyAction action) {
        switch (action) {
            case DropReply drop -> {
                logged.setDelivery(Delivery.LOST);
                truncate(rule, drop.keepOpen());
            }
            case CutReply cut -> {
                var chunk = new Chunk(Arrays.copyOf(reply, cut.sentLength(reply.length)), logged);
                chunk.result = Delivery.CUT;
                add(chunk);
                truncate(rule, cut.keepOpen());
            }
            case DelayReply delay -> {
                var chunk = new Chunk(reply, logged);
                chunk.rule = rule;
                add(chunk);
                waitFor(delay.by().toNanos(), chunk);
            }
            case SlowReply slow -> addSlowly(reply, logged, rule, slow);
        }
    }

    void addSlowly(byte[] bytes, @Nullable LogElement logged, long rule, SlowReply slow) {
        var chunk = new Chunk(bytes, logged);
        chunk.rule = rule;
        chunk.bytesPerSecond = slow.bytesPerSecond();
        add(chunk);
    }

    private void add(Chunk chunk) {
        if (hasEnded) {
            if (chunk.logged != null) chunk.logged.setDelivery(Delivery.LOST);
            return;
        }
        chunks.add(chunk);
        queuedBytes += chunk.bytes.length;
    }

    private void truncate(long rule, boolean keepOpen) {
        hasEnded = true;
        if (keepOpen) truncatingRule = rule;
        else closeWhenDrained();
    }

    private void waitFor(long nanos, Chunk chunk) {
        chunk.isWaiting = true;
        timers.schedule(
                nanos,
                () -> {
                    chunk.isWaiting = false;
                    drain();
                });
    }

    /// Stops or resumes sending. Resuming takes effect with the next [#drain].
    void setHeld(boolean held) {
        isHeld = held;
    }

    /// Makes [#drain] close the connection once everything queued so far has been sent.
    void closeWhenDrained() {
        hasEnded = true;
        closesWhenDrained = true;
    }

    boolean isClosing() {
        return closesWhenDrained;
    }

    /// Ends the effects of the rules that no longer exist.
    void releaseRemoved(LongPredicate exists) {
        for (var chunk : chunks) {
            if (chunk.rule == NO_RULE || exists.test(chunk.rule)) continue;
            chunk.isWaiting = false;
            chunk.bytesPerSecond = 0;
        }
        if (truncatingRule != NO_RULE && !exists.test(truncatingRule)) closeWhenDrained();
    }

    /// Sends everything that is due.
    void drain() {
        if (isHeld) return;
        boolean hasWritten = false;
        for (var chunk = chunks.peek(); chunk != null && !chunk.isWaiting; chunk = chunks.peek()) {
            int length = chunk.bytes.length - chunk.sent;
            if (chunk.bytesPerSecond > 0) {
                length = Math.clamp(chunk.bytesPerSecond / MAX_SLICES_PER_SECOND, 1, length);
                chunk.isSliceDue = !chunk.isSliceDue;
                if (chunk.isSliceDue) {
                    waitFor(length * NANOS_PER_SECOND / chunk.bytesPerSecond, chunk);
                    break;
                }
            }
            if (length < MIN_LENT_BYTES) link.write(chunk.bytes, chunk.sent, length);
            else link.lend(chunk.bytes, chunk.sent, length);
            hasWritten = true;
            chunk.sent += length;
            queuedBytes -= length;
            if (chunk.sent < chunk.bytes.length) continue;
            chunks.remove();
            if (chunk.logged != null) chunk.logged.setDelivery(chunk.result);
        }
        if (hasWritten) link.flush();
        // The server may be in the middle of its flush, where it expects no session to end.
        if (closesWhenDrained && chunks.isEmpty() && link.isOpen())
            timers.schedule(0, () -> link.close(false));
    }

    /// Drops everything queued, because the connection has closed.
    void discard() {
        hasEnded = true;
        for (var chunk : chunks) {
            if (chunk.logged != null)
                chunk.logged.setDelivery(chunk.sent > 0 ? Delivery.CUT : Delivery.LOST);
        }
        chunks.clear();
        queuedBytes = 0;
    }

    long queuedBytes() {
        return queuedBytes;
    }

    /// Returns whether new bytes would be sent at once.
    boolean isIdle() {
        return chunks.isEmpty() && !isHeld && !hasEnded;
    }
}
