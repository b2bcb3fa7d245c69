package hearsay.node.net;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Tracks inbound connections that have not yet sent anything valid: a complete TLS handshake, or a
/// peer's first packet.
///
/// Such connections time out after ten seconds, and their number is limited; when the limit is
/// exceeded, the oldest is closed. Unknown parties therefore use little memory whatever they send,
/// and cannot lock others out, because real clients and peers send as soon as they connect.
///
/// Must be used on the connections' event loop.
public final class UnverifiedConnections {

    /// Timeout for an unverified connection, equal to Netty's TLS handshake timeout.
    private static final int TIMEOUT_SECONDS = 10;

    private final LongSupplier limit;

    /// The timeout task of each connection, in order of arrival.
    private final Map<Channel, Future<?>> timeouts = new LinkedHashMap<>();

    /// @param limit supplies the current maximum number of unverified connections
    public UnverifiedConnections(LongSupplier limit) {
        this.limit = limit;
    }

    /// Wraps a protocol layer so that its connections count as unverified until the layer reports
    /// them open.
    public TcpLinks.TransportLayer wrap(TcpLinks.TransportLayer transport) {
        return (channel, host, port, onFailure) -> {
            add(channel);
            transport.install(channel, host, port, onFailure);
            channel.pipeline().addLast(new UntrackOnActiveHandler());
        };
    }

    private final class UntrackOnActiveHandler extends ChannelInboundHandlerAdapter {

        @Override
        public void channelActive(ChannelHandlerContext context) {
            untrack(context.channel());
            context.fireChannelActive();
            context.pipeline().remove(this);
        }
    }

    void add(Channel channel) {
        var timeout =
                channel.eventLoop()
                        .schedule(() -> close(channel), TIMEOUT_SECONDS, TimeUnit.SECONDS);
        timeouts.put(channel, timeout);
        channel.closeFuture().addListener(_ -> untrack(channel));
        if (timeouts.size() > limit.getAsLong()) close(timeouts.keySet().iterator().next());
    }

    /// Stops tracking a connection that has proved valid or has closed.
    void untrack(Channel channel) {
        var timeout = timeouts.remove(channel);
        if (timeout != null) timeout.cancel(false);
    }

    private void close(Channel channel) {
        untrack(channel);
        channel.close();
    }
}
