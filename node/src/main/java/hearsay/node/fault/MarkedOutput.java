package hearsay.node.fault;

import hearsay.node.fault.ClientFaultRule.ReplyAction;
import hearsay.node.fault.ClientFaults.Hit;
import hearsay.node.fault.LoggedCommand.Delivery;
import hearsay.node.link.Link;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A node's output to one client, in which the replies to logged commands are marked by position.
/// It is never parsed. Bytes go straight to the link unless a fault may affect them; then they are
/// diverted, and cut at the marks for the [OutputQueue].
final class MarkedOutput {

    private sealed interface Mark {
        long end();
    }

    private record Reply(
            long start, long end, LogElement logged, @Nullable Hit hit, boolean predatesRules)
            implements Mark {}

    /// An action to take once the output up to a position has been queued.
    private record Trigger(long end, Runnable action) implements Mark {}

    private final Link link;
    private final OutputQueue queue;
    private final Runnable beforeUnmarked;
    private final Consumer<byte[]> queueUnmarked;
    private final ArrayDeque<Mark> marks = new ArrayDeque<>();
    private final ArrayDeque<ByteBuffer> diverted = new ArrayDeque<>();

    /// The number of bytes that the node has written, and of those passed to the link or queue.
    private long written;

    private long passed;

    /// The position up to which output must be diverted, because a fault has hit it.
    private long faultEnd = -1;

    /// @param beforeUnmarked runs before diverted bytes that belong to no mark are queued
    MarkedOutput(
            Link link, OutputQueue queue, Runnable beforeUnmarked, Consumer<byte[]> queueUnmarked) {
        this.link = link;
        this.queue = queue;
        this.beforeUnmarked = beforeUnmarked;
        this.queueUnmarked = queueUnmarked;
    }

    /// Returns the position of the next byte that the node writes.
    long position() {
        return written;
    }

    /// Marks a reply. Marks must be added in the order of their positions.
    ///
    /// @param predatesRules true if its command came when there was no rule, so that it counts as
    ///   unmarked for those added since
    void mark(long start, long end, LogElement logged, @Nullable Hit hit, boolean predatesRules) {
        marks.add(new Reply(start, end, logged, hit, predatesRules));
        if (hit != null) faultEnd = end;
    }

    /// Runs an action between the bytes before a position and those after it.
    void runAt(long position, Runnable action) {
        if (marks.isEmpty() && position <= passed) {
            action.run();
            return;
        }
        marks.add(new Trigger(position, action));
        faultEnd = position;
    }

    /// @param mayBeHit true if a rule may yet hit the bytes
    void write(byte[] bytes, int offset, int length, boolean isLent, boolean mayBeHit) {
        if (mayBeHit || written <= faultEnd || passed < written || !queue.isIdle()) {
            diverted.add(
                    isLent
                            ? ByteBuffer.wrap(bytes, offset, length)
                            : ByteBuffer.wrap(Arrays.copyOfRange(bytes, offset, offset + length)));
        } else {
            if (isLent) link.lend(bytes, offset, length);
            else link.write(bytes, offset, length);
            passed += length;
        }
        written += length;
    }

    /// Passes on all that has been written, and records the delivery of the complete replies.
    void flush() {
        for (var mark = marks.peek(); mark != null && mark.end() <= written; mark = marks.peek()) {
            marks.remove();
            switch (mark) {
                case Reply reply -> pass(reply);
                case Trigger trigger -> {
                    passUnmarked(trigger.end());
                    trigger.action().run();
                }
            }
        }
        passUnmarked(written);
        queue.drain();
    }

    private void pass(Reply reply) {
        if (reply.end() <= passed) {
            reply.logged().setDelivery(link.isOpen() ? Delivery.DELIVERED : Delivery.LOST);
            return;
        }
        passUnmarked(reply.start());
        if (reply.predatesRules()) beforeUnmarked.run();
        var bytes = take(reply.end());
        var hit = reply.hit();
        if (hit == null) queue.add(bytes, reply.logged());
        else queue.add(bytes, reply.logged(), hit.id(), (ReplyAction) hit.rule().action());
    }

    private void passUnmarked(long end) {
        if (end <= passed) return;
        beforeUnmarked.run();
        queueUnmarked.accept(take(end));
    }

    private byte[] take(long end) {
        var taken = new byte[Math.toIntExact(end - passed)];
        for (int filled = 0; filled < taken.length; ) {
            var oldest = diverted.element();
            int length = Math.min(oldest.remaining(), taken.length - filled);
            oldest.get(taken, filled, length);
            filled += length;
            if (!oldest.hasRemaining()) diverted.remove();
        }
        passed = end;
        return taken;
    }

    /// Drops the output that has not been flushed, because the connection has closed.
    void discard() {
        for (var mark : marks)
            if (mark instanceof Reply reply) reply.logged().setDelivery(Delivery.LOST);
        marks.clear();
        diverted.clear();
        passed = written;
    }

    boolean isIdle() {
        return marks.isEmpty() && passed == written && queue.isIdle();
    }
}
