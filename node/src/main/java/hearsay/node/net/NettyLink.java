package hearsay.node.net;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/// A TCP connection as a [Link]. Everything happens on the node's event loop.
final class NettyLink extends ChannelInboundHandlerAdapter implements Link, LinkListener.Incoming {

    private final Channel channel;
    private final LinkListener listener;
    private final boolean encrypted;
    private @Nullable ByteBuf incoming;

    /// Created lazily, the first time data has to be queued rather than written to the channel.
    private @Nullable SendQueue queue;

    private boolean closed;

    NettyLink(Channel channel, LinkListener listener, boolean encrypted) {
        this.channel = channel;
        this.listener = listener;
        this.encrypted = encrypted;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        listener.opened(this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        var buffer = (ByteBuf) message;
        try {
            if (closed) return;
            incoming = buffer;
            listener.received(this, this);
        } finally {
            incoming = null;
            buffer.release();
        }
    }

    /// Handles the end of input. Only accepted channels stay open after a half-close.
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == ChannelInputShutdownEvent.INSTANCE && !closed) listener.finished(this);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        onClosed();
    }

    /// Closes the channel. A connection reset by the peer is treated as a normal close.
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        context.close();
        if (!(cause instanceof IOException)) {
            org.slf4j.LoggerFactory.getLogger(NettyLink.class).error("On {}", channel, cause);
        }
    }

    @Override
    public int length() {
        return incoming == null ? 0 : incoming.readableBytes();
    }

    @Override
    public void copyTo(byte[] target, int offset) {
        if (incoming != null)
            incoming.getBytes(incoming.readerIndex(), target, offset, incoming.readableBytes());
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (closed) return;
        var buffer = channel.alloc().directBuffer(length);
        buffer.writeBytes(bytes, offset, length);
        if (isQueueEmpty() && channel.isWritable()) channel.write(buffer, channel.voidPromise());
        else queue().add(buffer);
    }

    @Override
    public void lend(byte[] bytes, int offset, int length) {
        if (!closed) queue().add(Unpooled.wrappedBuffer(bytes, offset, length));
    }

    @Override
    public void flush() {
        if (closed) return;
        if (queue != null) queue.fillChannel();
        channel.flush();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (queue != null && channel.isWritable()) queue.scheduleDrain();
    }

    private SendQueue queue() {
        if (queue == null) queue = new SendQueue(channel);
        return queue;
    }

    private boolean isQueueEmpty() {
        return queue == null || queue.isEmpty();
    }

    @Override
    public long unsent() {
        var outbound = channel.unsafe().outboundBuffer();
        long pendingInChannel = outbound == null ? 0 : outbound.totalPendingWriteBytes();
        return queue == null ? pendingInChannel : pendingInChannel + queue.queuedBytes();
    }

    @Override
    public void close(boolean immediately) {
        // unsentBytes() does not count the data that TLS buffers until a flush.
        if (immediately || unsent() == 0 && !encrypted) {
            channel.close();
        } else if (isQueueEmpty()) {
            SendQueue.close(channel);
        } else {
            queue().closeAfterDrain();
        }
    }

    @Override
    public void finishOutput() {
        if (channel instanceof DuplexChannel duplex && !encrypted) {
            var _ = duplex.shutdownOutput();
        } else {
            close(false);
        }
    }

    @Override
    public void read(boolean enabled) {
        // After the peer's half-close, the socket may no longer be registered with epoll. Netty
        // would then fail and close it, dropping unsent data.
        boolean inputShutdown = channel instanceof DuplexChannel duplex && duplex.isInputShutdown();
        if (!closed && !inputShutdown) channel.config().setAutoRead(enabled);
    }

    @Override
    public void dropPackets() throws IOException {
        if (!isOpen()) return;
        if (!(channel.localAddress() instanceof InetSocketAddress local
                && channel.remoteAddress() instanceof InetSocketAddress remote))
            throw new IOException("the link is no TCP socket");
        var filter = PacketFilter.get();
        filter.attachTo(descriptor() >= 0 ? descriptor() : filter.findDescriptor(local, remote));
    }

    @Override
    public boolean isOpen() {
        return !closed && channel.isOpen();
    }

    @Override
    public int descriptor() {
        return channel instanceof io.netty.channel.unix.UnixChannel unix
                ? unix.fd().intValue()
                : -1;
    }

    @Override
    public String remoteAddress() {
        // A Unix domain socket client has no address of its own.
        var local = channel.localAddress();
        return formatAddress(isUnixSocket(local) ? local : channel.remoteAddress());
    }

    @Override
    public String localAddress() {
        return formatAddress(channel.localAddress());
    }

    @Override
    public boolean isEncrypted() {
        return encrypted;
    }

    /// Returns both addresses in the format of the Redis log.
    String formatAddresses() {
        return "(addr=" + remoteAddress() + " laddr=" + localAddress() + ")";
    }

    private void onClosed() {
        if (closed) return;
        closed = true;
        if (queue != null) queue.discard();
        listener.closed(this);
    }

    private static boolean isUnixSocket(@Nullable SocketAddress address) {
        return address != null && !(address instanceof InetSocketAddress);
    }

    private static String formatAddress(@Nullable SocketAddress address) {
        if (isUnixSocket(address)) return address + ":0";
        if (!(address instanceof InetSocketAddress inet)) return "?:0";
        var host = inet.getAddress().getHostAddress();
        return host.indexOf(':') < 0
                ? host + ":" + inet.getPort()
                : "[" + host + "]:" + inet.getPort();
    }
}
