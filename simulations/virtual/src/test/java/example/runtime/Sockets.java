package example.runtime;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hearsay.simulations.simulator.world.network.NetworkRoute;
import hearsay.simulations.virtual.jvm.Sandbox;
import io.lettuce.core.RedisClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import jdk.net.ExtendedSocketOptions;
import org.redisson.Redisson;
import org.redisson.config.Config;
import redis.clients.jedis.Jedis;

public final class Sockets {

    private static final byte[] PING = "PING\r\n".getBytes(US_ASCII);

    private Sockets() {}

    public static Object timeoutsAndErrors(Sandbox sandbox) throws Exception {
        var node = sandbox.world().hosts().getFirst();
        var address = new InetSocketAddress(sandbox.ip(), sandbox.port());
        var seen = new ArrayList<Object>();
        try (var socket = new Socket(sandbox.ip(), sandbox.port())) {
            socket.setSoTimeout(2_000);
            socket.getOutputStream().write(PING);
            seen.add(readReply(socket, 7));
            seen.add(failureOf(sandbox, () -> readReply(socket, 1)));
            sandbox.inject(node::crash);
            seen.add(socket.getInputStream().read());
        }
        seen.add(failureOf(sandbox, () -> new Socket().connect(address, 3_000)));
        sandbox.inject(() -> sandbox.world().network().isolate(List.of(node.ip())));
        seen.add(failureOf(sandbox, () -> new Socket().connect(address, 3_000)));
        return seen;
    }

    public static Object resetAndKeepAlive(Sandbox sandbox) throws Exception {
        var node = sandbox.world().hosts().getFirst();
        var network = sandbox.world().network();
        var seen = new ArrayList<Object>();
        List<Runnable> faults =
                List.of(
                        () -> network.reset(NetworkRoute.boundaryOf(List.of(node.ip()))),
                        () -> {},
                        () -> {
                            node.powerCut();
                            node.start();
                        },
                        node::powerCut);
        for (var fault : faults) {
            try (var socket = new Socket(sandbox.ip(), sandbox.port())) {
                socket.setSoTimeout(60_000);
                socket.setKeepAlive(true);
                socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, 10);
                socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 2);
                socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
                Thread.sleep(500);
                sandbox.inject(fault);
                seen.add(failureOf(sandbox, () -> readReply(socket, 1)));
            }
        }
        return seen;
    }

    public static Object fullSendBufferBlocks(Sandbox sandbox) throws Exception {
        var node = sandbox.world().hosts().getFirst();
        int size = 16 << 20;
        try (var socket = new Socket(sandbox.ip(), sandbox.port())) {
            var out = socket.getOutputStream();
            out.write(("*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$" + size + "\r\n").getBytes(US_ASCII));
            sandbox.inject(node::pause);
            Threads.start(() -> {
                Threads.pause(5);
                sandbox.inject(node::resume);
            });
            long seconds = sandbox.secondsOf(() -> out.write(new byte[size]));
            out.write("\r\n".getBytes(US_ASCII));
            return "blocked for %s s, then %s".formatted(seconds, readReply(socket, 5));
        }
    }

    public static Object blockingChannel(Sandbox sandbox) throws Exception {
        try (var channel =
                SocketChannel.open(new InetSocketAddress(sandbox.ip(), sandbox.port()))) {
            channel.write(ByteBuffer.wrap(PING));
            String reply = readReply(channel.socket(), 7);
            Threads.start(Thread.currentThread()::interrupt);
            try {
                return channel.read(ByteBuffer.allocate(1));
            } catch (IOException e) {
                return List.of(reply, e.getClass().getSimpleName());
            }
        }
    }

    /// Jedis asks `InetAddress`, and the other libraries ask Netty's resolver.
    public static Object byName(Sandbox sandbox) {
        String uri = "redis://primary:" + sandbox.port();
        var config = new Config();
        config.useSingleServer().setAddress(uri);
        try (var jedis = new Jedis("primary", sandbox.port())) {
            return List.of(
                    jedis.ping(),
                    RedisClient.create(uri).connect().sync().ping(),
                    Redisson.create(config).getLock("lock").tryLock());
        }
    }

    private static String readReply(Socket socket, int length) throws IOException {
        return new String(socket.getInputStream().readNBytes(length), US_ASCII).strip();
    }

    private static String failureOf(Sandbox sandbox, Sandbox.Action action) throws Exception {
        var message = new StringBuilder();
        long seconds =
                sandbox.secondsOf(() -> {
                    try {
                        action.run();
                    } catch (IOException e) {
                        message.append(e.getMessage());
                    }
                });
        return message + " " + seconds;
    }
}
