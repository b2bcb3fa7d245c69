package hearsay.node.net;

import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.SocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/// The TCP implementation of [Links]: accepts a node's clients and opens its outbound connections.
public final class TcpLinks implements Links {

    private final EventLoopGroup loop;
    private final Supplier<TransportLayer> transport;
    private final Supplier<Optional<SocketAddress>> localAddress;

    /// A protocol layer around a stream, such as TLS.
    @FunctionalInterface
    public interface TransportLayer {
        /// Adds this layer's handlers to the channel. The link opens when the last handler
        /// propagates `channelActive`; if that will never happen, the handlers pass the reason to
        /// `onFailure`.
        ///
        /// @param host the remote host; empty for inbound connections
        void install(Channel channel, String host, int port, Consumer<String> onFailure);
    }

    /// Plain TCP, with no additional layer.
    public static final TransportLayer PLAIN = (_, _, _, _) -> {};

    /// @param loop the node's event loop, see [EventLoops]
    public TcpLinks(EventLoopGroup loop) {
        this(loop, PLAIN);
    }

    /// @param transport the layer for all outbound connections; not applied to accepted ones
    public TcpLinks(EventLoopGroup loop, TransportLayer transport) {
        this(loop, () -> transport, Optional::empty);
    }

    /// @param localAddress the local address for outbound connections; empty to let the system
    ///   choose
    public TcpLinks(EventLoopGroup loop, Supplier<Optional<SocketAddress>> localAddress) {
        this(loop, () -> PLAIN, localAddress);
    }

    /// @param transport supplies the layer for each new outbound connection
    /// @param localAddress the local address for outbound connections; empty to let the system
    ///   choose
    public TcpLinks(
            EventLoopGroup loop,
            Supplier<TransportLayer> transport,
            Supplier<Optional<SocketAddress>> localAddress) {
        this.loop = loop;
        this.transport = transport;
        this.localAddress = localAddress;
    }

    /// Listens on an address and reports each accepted link to the listener's `opened`. May also be
    /// called on the event loop, which it does not block.
    ///
    /// @param keepaliveSeconds idle time before the kernel probes a newly accepted client
    ///   (`tcp-keepalive`); 0 disables probes
    /// @return the listening channel, once it is bound
    /// @throws IOException as a cause, if the address is in use or not local
    public Channel listen(
            InetSocketAddress address,
            int backlog,
            IntSupplier keepaliveSeconds,
            LinkListener listener)
            throws InterruptedException {
        var serverChannel = bind(address, backlog, keepaliveSeconds, () -> listener);
        serverChannel.config().setAutoRead(true);
        return serverChannel;
    }

    /// Binds an address, but accepts no links until the channel's `autoRead` is set. Until then,
    /// clients wait in the kernel's backlog.
    public Channel bind(
            InetSocketAddress address,
            int backlog,
            IntSupplier keepaliveSeconds,
            Supplier<LinkListener> listener)
            throws InterruptedException {
        return bind(address, backlog, keepaliveSeconds, PLAIN, listener);
    }

    /// Binds an address without accepting yet, and adds a protocol layer to every accepted link.
    /// The listener is also notified of links that the layer rejects.
    public Channel bind(
            InetSocketAddress address,
            int backlog,
            IntSupplier keepaliveSeconds,
            TransportLayer layer,
            Supplier<LinkListener> listener)
            throws InterruptedException {
        var bootstrap =
                serverBootstrap(backlog, inboundInitializer(listener, keepaliveSeconds, layer))
                        .channel(EventLoops.serverChannelClass())
                        .option(ChannelOption.SO_REUSEADDR, true)
                        .childOption(ChannelOption.TCP_NODELAY, true);
        return EventLoops.bind(bootstrap, address);
    }

    /// Binds a Unix domain socket without accepting yet. The socket file must not exist.
    public Channel bind(String socketPath, int backlog, Supplier<LinkListener> listener)
            throws InterruptedException {
        var bootstrap =
                serverBootstrap(backlog, inboundInitializer(listener, () -> 0, PLAIN))
                        .channel(UnixSocket.serverChannelClass());
        return EventLoops.bind(bootstrap, UnixSocket.address(socketPath));
    }

    private ServerBootstrap serverBootstrap(int backlog, ChannelInitializer<Channel> link) {
        return new ServerBootstrap()
                .group(loop)
                .option(ChannelOption.SO_BACKLOG, enlargedBacklog(backlog))
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .childOption(ChannelOption.RCVBUF_ALLOCATOR, singleReadAllocator())
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, SendQueue.WATER_MARK)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(link);
    }

    /// Limits reads to 64 kB per connection and turn, so that a client that sends continuously does
    /// not starve the others.
    private static RecvByteBufAllocator singleReadAllocator() {
        return new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(1);
    }

    /// Returns an enlarged backlog, because we accept more slowly than redis-server, and a client
    /// that finds the backlog full waits a second before retrying. The kernel caps values that are
    /// too large.
    private static int enlargedBacklog(int backlog) {
        return (int) Math.min(Integer.MAX_VALUE, 8L * backlog);
    }

    @Override
    public void open(String host, int port, long timeoutMillis, LinkListener listener) {
        new Bootstrap()
                .group(loop)
                .channel(EventLoops.socketChannelClass())
                .option(ChannelOption.ALLOCATOR, PooledByteBufAllocator.DEFAULT)
                .option(ChannelOption.WRITE_BUFFER_WATER_MARK, SendQueue.WATER_MARK)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) timeoutMillis)
                .handler(outboundInitializer(host, port, listener))
                .localAddress(localAddress.get().orElse(null))
                .connect(host, port)
                .addListener(future -> {
                    if (!future.isSuccess()) listener.refused(NetworkErrors.of(future.cause()));
                });
    }

    @Override
    public void checkCanDropPackets() throws IOException {
        PacketFilter.checkAvailable();
    }

    private ChannelInitializer<SocketChannel> outboundInitializer(
            String host, int port, LinkListener listener) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(SocketChannel channel) {
                var layer = transport.get();
                layer.install(channel, host, port, listener::refused);
                channel.pipeline().addLast(newLink(channel, listener, layer));
            }
        };
    }

    private static ChannelInitializer<Channel> inboundInitializer(
            Supplier<LinkListener> listener, IntSupplier keepaliveSeconds, TransportLayer layer) {
        return new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                int seconds = keepaliveSeconds.getAsInt();
                if (seconds > 0) enableKeepAlive(channel.config(), seconds);
                var client = listener.get();
                var link = newLink(channel, client, layer);
                layer.install(
                        channel,
                        "",
                        0,
                        reason -> client.refused(reason + " " + link.formatAddresses()));
                channel.pipeline().addLast(link);
            }
        };
    }

    private static NettyLink newLink(
            Channel channel, LinkListener listener, TransportLayer transport) {
        return new NettyLink(channel, listener, transport != PLAIN);
    }

    private static void enableKeepAlive(ChannelConfig config, int seconds) {
        config.setOption(ChannelOption.SO_KEEPALIVE, true);
        if (!EventLoops.USE_EPOLL) return;
        config.setOption(EpollChannelOption.TCP_KEEPIDLE, seconds);
        config.setOption(EpollChannelOption.TCP_KEEPINTVL, Math.max(1, seconds / 3));
        config.setOption(EpollChannelOption.TCP_KEEPCNT, 3);
    }
}
