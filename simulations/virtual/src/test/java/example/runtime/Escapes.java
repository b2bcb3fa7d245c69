package example.runtime;

import hearsay.simulations.virtual.jvm.Sandbox;
import io.netty.channel.epoll.EpollIoHandler;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;

/// Ways of leaving a simulation. Addresses are those of listeners that the test has opened.
public final class Escapes {

    private Escapes() {}

    public static Object jedis(Sandbox sandbox) {
        try (var jedis = new Jedis("localhost", address(sandbox).getPort())) {
            return jedis.ping();
        }
    }

    public static Object channel(Sandbox sandbox) throws IOException {
        return SocketChannel.open(address(sandbox));
    }

    public static void swallowingTheError(Sandbox sandbox) {
        while (true) {
            try (var socket = new Socket()) {
                socket.connect(address(sandbox));
            } catch (Throwable _) {
                // Tries again.
            }
        }
    }

    public static void throughProxy(Sandbox sandbox) throws IOException {
        try (var socket = new Socket(new Proxy(Proxy.Type.SOCKS, address(sandbox)))) {
            socket.connect(address(sandbox));
        }
    }

    public static Object asynchronousChannel(Sandbox sandbox) throws Exception {
        return AsynchronousSocketChannel.open().connect(address(sandbox)).get();
    }

    public static Object nativeTransport(Sandbox sandbox) {
        return EpollIoHandler.newFactory();
    }

    public static void existingSocket(Sandbox sandbox) throws IOException {
        ((Socket) sandbox.argument()).getOutputStream().write(1);
    }

    public static void datagram(Sandbox sandbox) throws IOException {
        try (var socket = new DatagramSocket()) {
            socket.send(new DatagramPacket(new byte[1], 1, address(sandbox)));
        }
    }

    public static Object listen(Sandbox sandbox) throws IOException {
        return new ServerSocket(0, 1, address(sandbox).getAddress());
    }

    public static Object process(Sandbox sandbox) throws IOException {
        return new ProcessBuilder("touch", sandbox.argument().toString()).start();
    }

    /// Waits for the real thread without yielding, so that it acts before virtual time runs out.
    public static void realExecutor(Sandbox sandbox) {
        var main = Thread.currentThread();
        var isDone = new AtomicBoolean();
        ((Executor) sandbox.argument())
                .execute(() -> {
                    LockSupport.unpark(main);
                    isDone.set(true);
                });
        while (!isDone.get()) {}
    }

    /// Returns the virtual time that it takes to get a lock.
    public static long realLock(Sandbox sandbox) {
        var lock = (ReentrantLock) ((List<?>) sandbox.argument()).getFirst();
        ((Semaphore) ((List<?>) sandbox.argument()).getLast()).release();
        long start = System.nanoTime();
        lock.lock();
        try {
            return System.nanoTime() - start;
        } finally {
            lock.unlock();
        }
    }

    public static void endlessLoop(Sandbox sandbox) {
        var isDone = new AtomicBoolean();
        while (!isDone.get()) {}
    }

    public static Object endlessStream(Sandbox sandbox) {
        return Stream.generate(((AtomicBoolean) sandbox.argument())::get).anyMatch(done -> done);
    }

    private static InetSocketAddress address(Sandbox sandbox) {
        return (InetSocketAddress) sandbox.argument();
    }
}
