package hearsay.node.net;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SendQueueTest {

    private static final int MB = 1 << 20;

    private final SlowReader client = new SlowReader();
    private final Link link = client.link;

    private static byte[] patternBytes(int length, int seed) {
        var bytes = new byte[length];
        for (int i = 0; i < length; i++) bytes[i] = (byte) (seed + i * 31 + (i >> 8));
        return bytes;
    }

    @Test
    void preserves_order_of_copied_and_zero_copy_writes() {
        var expected = patternBytes(10 * MB + 300, 1);
        int offset = 0;
        for (int i = 0; i < 2; i++) {
            link.write(expected, offset, 100);
            link.lend(expected, offset + 100, 5 * MB);
            offset += 100 + 5 * MB;
        }
        link.write(expected, offset, 100);
        link.flush();

        assertThat(Arrays.equals(client.read(expected.length), expected)).isTrue();
        assertThat(link.unsent()).isZero();
    }

    @Test
    void writes_backlog_to_channel_in_slices() {
        for (int i = 0; i < 100; i++) link.write(new byte[100_000], 0, 100_000);
        link.flush();

        assertThat(link.unsent()).isGreaterThanOrEqualTo(10_000_000);
        assertThat(client.pendingWriteBytes()).isBetween(1L, 2L * MB);
    }

    @Test
    void graceful_close_waits_for_large_reply() {
        link.lend(new byte[5 * MB], 0, 5 * MB);
        link.flush();
        link.close(false);
        link.flush();

        assertThat(client.isOpen()).isTrue();
        client.read(5 * MB);
        assertThat(client.isOpen()).isFalse();
    }

    @Test
    void releases_backlog_incrementally_after_close() {
        for (int i = 0; i < 500; i++) link.write(new byte[100_000], 0, 100_000);
        link.flush();
        var _ = client.pipeline().close();
        client.runPendingTasks();

        assertThat(link.isOpen()).isFalse();
        assertThat(link.unsent()).isGreaterThan(20_000_000);
        for (int i = 0; i < 10; i++) {
            client.advanceTimeBy(1, TimeUnit.MILLISECONDS);
            client.runScheduledPendingTasks();
        }
        assertThat(link.unsent()).isZero();
    }

    @Test
    void disconnects_client_if_allocation_fails() {
        client.config().setAllocator(new ExhaustedAllocator());
        link.lend(new byte[5 * MB], 0, 5 * MB);
        link.flush();
        client.runPendingTasks();

        assertThat(link.isOpen()).isFalse();
    }

    @Test
    void releases_backlog_immediately_on_loop_shutdown() {
        for (int i = 0; i < 500; i++) link.write(new byte[100_000], 0, 100_000);
        link.flush();
        // Closing this embedded channel also ends its event loop.
        var _ = client.close();

        assertThat(link.unsent()).isZero();
    }

    /// A channel whose peer reads only when the test tells it to.
    private static final class SlowReader extends EmbeddedChannel {

        private final NettyLink link = new NettyLink(this, new NoOpListener(), false);
        private boolean reading;

        SlowReader() {
            freezeTime();
            config().setWriteBufferWaterMark(SendQueue.WATER_MARK);
            pipeline().addLast(link);
        }

        @Override
        protected void doWrite(ChannelOutboundBuffer buffer) throws Exception {
            if (reading) super.doWrite(buffer);
        }

        long pendingWriteBytes() {
            return unsafe().outboundBuffer().totalPendingWriteBytes();
        }

        byte[] read(int length) {
            reading = true;
            var result = new byte[length];
            for (int offset = 0; offset < length; ) {
                flush();
                runScheduledPendingTasks();
                for (ByteBuf chunk = readOutbound(); chunk != null; chunk = readOutbound()) {
                    int size = chunk.readableBytes();
                    chunk.readBytes(result, offset, size);
                    chunk.release();
                    offset += size;
                }
            }
            return result;
        }
    }

    private static final class ExhaustedAllocator extends PooledByteBufAllocator {

        ExhaustedAllocator() {
            super(true);
        }

        @Override
        protected ByteBuf newDirectBuffer(int initialCapacity, int maxCapacity) {
            throw new OutOfMemoryError("no direct memory");
        }
    }

    private static final class NoOpListener implements LinkListener {

        @Override
        public void opened(Link link) {}

        @Override
        public void refused(String reason) {}

        @Override
        public void received(Link link, Incoming bytes) {}

        @Override
        public void closed(Link link) {}
    }
}
