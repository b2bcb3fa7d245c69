package hearsay.node.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Event loops by name: one for each node, shared by its connections and its actor.
///
/// Linux' epoll where it is there, Java's own selector elsewhere.
public final class Loops {

    private static final Map<String, EventLoopGroup> LOOPS = new ConcurrentHashMap<>();

    /// What is to hear that a loop cannot go on, by the name of the loop.
    private static final Map<String, Consumer<Throwable>> GUARDIANS = new ConcurrentHashMap<>();

    private static final boolean EPOLL = hasEpoll();

    private Loops() {}

    private static boolean hasEpoll() {
        try {
            return Epoll.isAvailable();
        } catch (NoClassDefFoundError leftOut) {
            // The test kit comes without it: native code would need the user's consent.
            return false;
        }
    }

    /// The loop of that name: one thread, started when first needed.
    public static EventLoopGroup named(String name) {
        return LOOPS.computeIfAbsent(name, n -> loop(n, false));
    }

    /// The same, but a loop that is started by this does not keep the JVM alive.
    public static EventLoopGroup inBackground(String name) {
        return LOOPS.computeIfAbsent(name, n -> loop(n, true));
    }

    /// From now on the guardian hears, on whatever thread, if something happens on the loop after
    /// which its node is not whole any more: an uncaught error, or the end of its thread. Netty
    /// would log it and go on, with a node that accepts connections and never answers.
    public static void guard(String name, Consumer<Throwable> guardian) {
        GUARDIANS.put(name, guardian);
        named(name)
                .terminationFuture()
                .addListener(ended ->
                        broken(name, new IllegalStateException("its event loop has ended")));
    }

    /// Something escaped from the work of the loop.
    static void broken(String name, Throwable cause) {
        var guardian = GUARDIANS.get(name);
        if (guardian != null) guardian.accept(cause);
    }

    /// Netty 4.2 has a newer way to say this. An application's tests may have 4.1, whatever our
    /// poms ask for: Spring Boot 3 sets it.
    @SuppressWarnings("deprecation")
    private static EventLoopGroup loop(String name, boolean daemon) {
        var threads = new DefaultThreadFactory(name, daemon);
        // Two returns: of one expression with both, Java would want to see both classes, also where
        // epoll was left out.
        if (EPOLL) return new EpollEventLoopGroup(1, threads);
        return new NioEventLoopGroup(1, threads);
    }

    /// Ends the loop and all its connections, once its work is done.
    public static void close(String name) {
        GUARDIANS.remove(name);
        var group = LOOPS.remove(name);
        if (group == null) return;
        try {
            group.execute(() -> end(group));
        } catch (RejectedExecutionException over) {
            // Its thread has ended already.
        }
    }

    /// Netty 4.2 leaves the channels open if a loop is told to end while it runs tasks.
    private static void end(EventLoopGroup group) {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        var channels = new ArrayList<Channel>();
        var loop = (SingleThreadEventLoop) group.next();
        loop.registeredChannelsIterator().forEachRemaining(channels::add);
        // Past the pipeline, where TLS would wait for a timer that no longer runs.
        for (var channel : channels) channel.unsafe().close(channel.voidPromise());
    }

    /// The same for several, and waits until their threads are no more.
    ///
    /// @return whether that was in time
    public static boolean close(List<String> names, long timeoutMillis)
            throws InterruptedException {
        var ending = new ArrayList<EventLoopGroup>();
        for (var name : names) {
            var loop = LOOPS.get(name);
            if (loop != null) ending.add(loop);
            close(name);
        }
        boolean ended = true;
        for (var loop : ending) {
            ended &= loop.awaitTermination(timeoutMillis, TimeUnit.MILLISECONDS);
        }
        return ended;
    }

    /// What waits for the network, as INFO's `multiplexing_api` names it.
    public static String multiplexing() {
        return EPOLL ? "epoll" : "nio";
    }

    /// Whether clients can come through the file system.
    public static boolean haveUnixSockets() {
        return EPOLL;
    }

    /// Binds a server's channel, on whatever thread: the loop itself waits for nothing.
    /// [ServerBootstrap#bind] would leave it to a later turn of the loop.
    static Channel bind(ServerBootstrap bootstrap, SocketAddress address)
            throws InterruptedException {
        var channel = bootstrap.register().sync().channel();
        channel.bind(address).addListener(ChannelFutureListener.CLOSE_ON_FAILURE).sync();
        return channel;
    }

    static Class<? extends ServerChannel> serverChannel() {
        return EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /// The kind of channel that fits these loops.
    public static Class<? extends SocketChannel> channel() {
        return EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
    }
}
