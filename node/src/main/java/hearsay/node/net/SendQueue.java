package hearsay.node.net;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.WriteBufferWaterMark;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;

/// A link's outbound data beyond the small amount handed to its channel: large replies, and replies
/// to a client that is not reading.
///
/// The channel is refilled one slice per loop turn, so that a reply of any size does not delay
/// other clients. Discarding the queue is incremental too, because freeing a gigabyte takes about
/// 100 ms.
final class SendQueue {

    /// Write buffer watermarks: a channel that reaches the high mark is not refilled until it drops
    /// below the low mark. The kernel accepts a slice of this size in under a millisecond.
    static final WriteBufferWaterMark WATER_MARK =
            new WriteBufferWaterMark(256 * 1024, 1024 * 1024);

    /// Number of bytes copied at a time from an array that was queued without copying.
    private static final int CHUNK_BYTES = 256 * 1024;

    /// Number of bytes freed per step when the queue is discarded.
    private static final long DISCARD_STEP_BYTES = 8 << 20;

    private final Channel channel;
    private final ArrayDeque<ByteBuf> pending = new ArrayDeque<>();
    private long queuedBytes;
    private boolean drainScheduled;
    private boolean closeWhenDrained;

    SendQueue(Channel channel) {
        this.channel = channel;
    }

    void add(ByteBuf buffer) {
        queuedBytes += buffer.readableBytes();
        pending.add(buffer);
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    long queuedBytes() {
        return queuedBytes;
    }

    /// Closes the channel once everything has been sent.
    void closeAfterDrain() {
        closeWhenDrained = true;
    }

    /// Schedules the next slice when the channel is writable again, after the loop has served the
    /// other channels.
    void scheduleDrain() {
        if (drainScheduled || pending.isEmpty()) return;
        drainScheduled = true;
        var _ = channel.eventLoop().schedule(this::drain, 0, TimeUnit.NANOSECONDS);
    }

    private void drain() {
        drainScheduled = false;
        if (pending.isEmpty()) return;
        fillChannel();
        channel.flush();
    }

    /// Writes to the channel while it is writable; the data is sent with the next flush. If memory
    /// runs out, the client is disconnected so that the loop can keep serving others.
    void fillChannel() {
        try {
            while (!pending.isEmpty() && channel.isWritable()) {
                var chunk = nextChunk(pending.element());
                queuedBytes -= chunk.readableBytes();
                var _ = channel.write(chunk, channel.voidPromise());
            }
        } catch (OutOfMemoryError _) {
            channel.close();
            return;
        }
        if (!closeWhenDrained || !pending.isEmpty()) return;
        closeWhenDrained = false;
        close(channel);
    }

    private ByteBuf nextChunk(ByteBuf head) {
        if (head.isDirect()) return pending.remove();
        int length = Math.min(head.readableBytes(), CHUNK_BYTES);
        var chunk = channel.alloc().directBuffer(length).writeBytes(head, length);
        if (!head.isReadable()) pending.remove().release();
        return chunk;
    }

    /// Closes a channel after its pending writes have been sent.
    static void close(Channel channel) {
        channel.writeAndFlush(channel.alloc().buffer(0)).addListener(ChannelFutureListener.CLOSE);
    }

    /// Releases the queued data incrementally, once nothing more can be sent.
    void discard() {
        release(DISCARD_STEP_BYTES);
        if (pending.isEmpty()) return;
        // If the loop shuts down meanwhile, it cancels the task. It then has no other clients to
        // delay, so release everything at once.
        channel.eventLoop()
                .schedule(() -> {}, 1, TimeUnit.MILLISECONDS)
                .addListener(future -> {
                    if (future.isSuccess()) discard();
                    else release(Long.MAX_VALUE);
                });
    }

    private void release(long maxBytes) {
        long targetBytes = Math.max(0, queuedBytes - maxBytes);
        while (queuedBytes > targetBytes) {
            var buffer = pending.remove();
            queuedBytes -= buffer.readableBytes();
            buffer.release();
        }
    }
}
