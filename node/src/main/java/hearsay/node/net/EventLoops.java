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
import io.netty.channel.kqueue.KQueue;
import io.netty.channel.kqueue.KQueueEventLoopGroup;
import io.netty.channel.kqueue.KQueueServerSocketChannel;
import io.netty.channel.kqueue.KQueueSocketChannel;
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

/// Registry of named event loops: one per node, shared by its connections and its actor.
///
/// Uses Netty's native transport where available, which is epoll on Linux and kqueue on macOS, and
/// the JDK's selector elsewhere.
public final class EventLoops {

    private static final Map<String, EventLoopGroup> LOOPS = new ConcurrentHashMap<>();

    /// Fatal-error handlers, by loop name.
    private static final Map<String, Consumer<Throwable>> FATAL_HANDLERS =
            new ConcurrentHashMap<>();

    private static final boolean IS_MAC = System.getProperty("os.name", "").startsWith("Mac");
    static final boolean USE_EPOLL = !IS_MAC && hasNativeTransport();
    private static final boolean USE_KQUEUE = IS_MAC && hasNativeTransport();

    private EventLoops() {}

    private static boolean hasNativeTransport() {
        try {
            return IS_MAC ? KQueue.isAvailable() : Epoll.isAvailable();
        } catch (NoClassDefFoundError _) {
            // The test kit omits both, because loading native code would require users to enable
            // native access.
            return false;
        }
    }

    /// Returns the named single-threaded loop, creating it on first use.
    public static EventLoopGroup getOrCreate(String name) {
        return LOOPS.computeIfAbsent(name, n -> newLoop(n, false));
    }

    /// Returns the named loop. If this call creates it, its thread is a daemon and does not keep
    /// the JVM alive.
    public static EventLoopGroup getOrCreateDaemon(String name) {
        return LOOPS.computeIfAbsent(name, n -> newLoop(n, true));
    }

    /// Registers a handler that is called, on any thread, when the loop fails fatally: on an
    /// uncaught error or when its thread exits. Netty would only log the failure, leaving a node
    /// that accepts connections but never replies.
    public static void onFatalError(String name, Consumer<Throwable> handler) {
        FATAL_HANDLERS.put(name, handler);
        getOrCreate(name)
                .terminationFuture()
                .addListener(_ ->
                        reportFatalError(
                                name, new IllegalStateException("its event loop has stopped")));
    }

    /// Reports a fatal failure of the loop to its handler.
    static void reportFatalError(String name, Throwable cause) {
        var handler = FATAL_HANDLERS.get(name);
        if (handler != null) handler.accept(cause);
    }

    /// Creates a loop with the API deprecated in Netty 4.2, because an application's tests may run
    /// on 4.1 regardless of our POMs: Spring Boot 3 pins that version.
    @SuppressWarnings("deprecation")
    private static EventLoopGroup newLoop(String name, boolean daemon) {
        var threadFactory = new DefaultThreadFactory(name, daemon);
        // Separate return statements: a conditional expression would make the JVM load all
        // classes, even where epoll is omitted.
        if (USE_EPOLL) return new EpollEventLoopGroup(1, threadFactory);
        if (USE_KQUEUE) return new KQueueEventLoopGroup(1, threadFactory);
        return new NioEventLoopGroup(1, threadFactory);
    }

    /// Shuts down the loop and closes all its connections, after its pending tasks have run.
    public static void close(String name) {
        FATAL_HANDLERS.remove(name);
        var group = LOOPS.remove(name);
        if (group == null) return;
        try {
            group.execute(() -> shutdown(group));
        } catch (RejectedExecutionException _) {
            // The loop's thread has already exited.
        }
    }

    /// Shuts down the loop and closes its channels explicitly, because Netty 4.2 leaves them open
    /// if shutdown is requested while the loop is running tasks.
    private static void shutdown(EventLoopGroup group) {
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        var channels = new ArrayList<Channel>();
        var loop = (SingleThreadEventLoop) group.next();
        loop.registeredChannelsIterator().forEachRemaining(channels::add);
        // Bypass the pipeline, where TLS would wait for a timer that no longer runs.
        for (var channel : channels) channel.unsafe().close(channel.voidPromise());
    }

    /// Shuts down several loops and waits for their threads to exit.
    ///
    /// @return true if all exited within the timeout
    public static boolean close(List<String> names, long timeoutMillis)
            throws InterruptedException {
        var closingLoops = new ArrayList<EventLoopGroup>();
        for (var name : names) {
            var loop = LOOPS.get(name);
            if (loop != null) closingLoops.add(loop);
            close(name);
        }
        boolean terminated = true;
        for (var loop : closingLoops) {
            terminated &= loop.awaitTermination(timeoutMillis, TimeUnit.MILLISECONDS);
        }
        return terminated;
    }

    /// Returns the I/O multiplexer's name, for `multiplexing_api` in INFO.
    public static String multiplexingApi() {
        if (USE_KQUEUE) return "kqueue";
        return USE_EPOLL ? "epoll" : "nio";
    }

    /// Returns whether Unix domain sockets are supported.
    public static boolean supportsUnixSockets() {
        return USE_EPOLL || USE_KQUEUE;
    }

    /// Binds a server channel. May be called on any thread, and never blocks the loop itself.
    /// [ServerBootstrap#bind] would defer the bind to a later turn of the loop.
    static Channel bind(ServerBootstrap bootstrap, SocketAddress address)
            throws InterruptedException {
        var channel = bootstrap.register().sync().channel();
        channel.bind(address).addListener(ChannelFutureListener.CLOSE_ON_FAILURE).sync();
        return channel;
    }

    static Class<? extends ServerChannel> serverChannelClass() {
        if (USE_KQUEUE) return KQueueServerSocketChannel.class;
        return USE_EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    /// Returns the socket channel class that matches these loops.
    public static Class<? extends SocketChannel> socketChannelClass() {
        if (USE_KQUEUE) return KQueueSocketChannel.class;
        return USE_EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
    }
}
