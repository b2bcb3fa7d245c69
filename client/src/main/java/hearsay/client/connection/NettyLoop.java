package hearsay.client.connection;

import hearsay.node.net.EventLoops;
import hearsay.node.net.TcpLinks;
import io.netty.channel.EventLoop;
import io.netty.handler.ssl.SslContext;
import java.util.concurrent.TimeUnit;

/// The production event loop: a Netty thread with the system clock.
public final class NettyLoop implements Loop {

    private final EventLoop loop;

    private NettyLoop(EventLoop loop) {
        this.loop = loop;
    }

    /// Returns ports that use TCP and a thread with the given name, which is started on first use.
    public static Ports ports(String name) {
        var group = EventLoops.getOrCreate(name);
        return new Ports(new TcpLinks(group), new NettyLoop(group.next()));
    }

    /// Returns ports that use TLS over TCP and a thread with the given name.
    ///
    /// @param tls the trusted certificates, and the client certificate if the server asks for one;
    ///   the server's host name is verified unless the context disables that
    public static Ports ports(String name, SslContext tls) {
        var group = EventLoops.getOrCreate(name);
        return new Ports(new TcpLinks(group, new NettyTls(tls)), new NettyLoop(group.next()));
    }

    /// Stops the named thread once its tasks are done, closing all its connections.
    public static void close(String name) {
        EventLoops.close(name);
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(task);
    }

    @Override
    public Timer schedule(long delayNanos, Runnable task) {
        var future = loop.schedule(task, Math.max(0, delayNanos), TimeUnit.NANOSECONDS);
        return () -> {
            var _ = future.cancel(false);
        };
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public boolean inLoop() {
        return loop.inEventLoop();
    }
}
