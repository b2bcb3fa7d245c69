package hearsay.simulations.virtual.jvm.net;

import hearsay.simulations.virtual.jvm.jdk.JdkInternals;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.nio.channels.SelectionKey;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The only kind of `DatagramChannel` in a simulation: the one of Netty's resolver, which Lettuce
/// and Redisson use instead of `InetAddress`. The world's name service answers its queries,
/// whichever server they are addressed to. Any other use ends the simulation.
final class DnsChannel extends DatagramChannel implements Pollable {

    private static final int DNS_PORT = 53;

    /// Any port will do, because no datagram crosses the simulated network.
    private static final int LOCAL_PORT = 40_053;

    private record Response(SocketAddress server, ByteBuffer message) {}

    private final NetworkStack stack;
    private final SocketOptionValues options = new SocketOptionValues();
    private final ArrayDeque<Response> responses = new ArrayDeque<>();
    private final List<Runnable> listeners = new ArrayList<>();
    private final Adaptor adaptor = JdkInternals.allocate(Adaptor.class);
    private @Nullable SocketAddress localAddress;

    DnsChannel(SelectorProvider provider, NetworkStack stack) {
        super(provider);
        this.stack = stack;
        adaptor.channel = this;
    }

    @Override
    public int send(ByteBuffer source, SocketAddress target) {
        int length = source.remaining();
        boolean isToResolver =
                target instanceof InetSocketAddress address && address.getPort() == DNS_PORT;
        var query = isToResolver && !isBlocking() ? DnsQuery.parse(source) : null;
        if (query == null) throw refuse();
        if (localAddress == null) bind(null);
        var _ =
                stack.eventQueue()
                        .after(stack.lookupDelayNanos(query.name()), () -> answer(query, target));
        return length;
    }

    private void answer(DnsQuery query, SocketAddress server) {
        var message = query.response(stack.lookUp(query.name()), stack.addressTtl());
        responses.add(new Response(server, message));
        listeners.forEach(Runnable::run);
    }

    @Override
    public @Nullable SocketAddress receive(ByteBuffer target) {
        if (isBlocking()) throw refuse();
        var response = responses.poll();
        if (response == null) return null;
        var message = response.message();
        target.put(message.limit(Math.min(message.limit(), target.remaining())));
        return response.server();
    }

    @Override
    public int readyOps() {
        return SelectionKey.OP_WRITE | (responses.isEmpty() ? 0 : SelectionKey.OP_READ);
    }

    @Override
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    @Override
    public DatagramChannel bind(@Nullable SocketAddress local) {
        localAddress = new InetSocketAddress(stack.localAddress(), LOCAL_PORT);
        return this;
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() {
        return localAddress;
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() {
        return null;
    }

    @Override
    public boolean isConnected() {
        return false;
    }

    @Override
    public DatagramChannel disconnect() {
        return this;
    }

    @Override
    public <T> DatagramChannel setOption(SocketOption<T> option, T value) {
        options.set(option, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> option) {
        return options.get(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return SocketOptionValues.SUPPORTED;
    }

    @Override
    public DatagramSocket socket() {
        return adaptor;
    }

    @Override
    protected void implCloseSelectableChannel() {
        responses.clear();
    }

    @Override
    protected void implConfigureBlocking(boolean block) {}

    @Override
    public DatagramChannel connect(SocketAddress remote) {
        throw refuse();
    }

    @Override
    public int read(ByteBuffer target) {
        throw refuse();
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) {
        throw refuse();
    }

    @Override
    public int write(ByteBuffer source) {
        throw refuse();
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) {
        throw refuse();
    }

    @Override
    public MembershipKey join(InetAddress group, NetworkInterface device) {
        throw refuse();
    }

    @Override
    public MembershipKey join(InetAddress group, NetworkInterface device, InetAddress source) {
        throw refuse();
    }

    private static Error refuse() {
        return NetworkStack.refuse("uses UDP");
    }

    /// The channel as a `DatagramSocket`, with the methods that Netty calls. It is allocated
    /// without a constructor, because those of `DatagramSocket` open a real socket.
    private static final class Adaptor extends DatagramSocket {

        @SuppressWarnings("NullAway.Init")
        private DnsChannel channel;

        @SuppressWarnings("unused")
        private Adaptor() throws SocketException {}

        @Override
        public boolean isBound() {
            return channel.localAddress != null;
        }

        @Override
        public boolean isClosed() {
            return !channel.isOpen();
        }

        @Override
        public @Nullable SocketAddress getLocalSocketAddress() {
            return channel.localAddress;
        }

        @Override
        public @Nullable SocketAddress getRemoteSocketAddress() {
            return null;
        }

        @Override
        public boolean getBroadcast() {
            return false;
        }

        @Override
        public int getReceiveBufferSize() {
            return channel.getOption(StandardSocketOptions.SO_RCVBUF);
        }

        @Override
        public void setReceiveBufferSize(int bytes) {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, bytes);
        }

        @Override
        public void setReuseAddress(boolean on) {
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, on);
        }
    }
}
