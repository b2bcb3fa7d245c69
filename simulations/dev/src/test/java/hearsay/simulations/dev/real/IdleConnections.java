package hearsay.simulations.dev.real;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;

/// Thousands of idle connections, opened by a separate process because one process may not have
/// enough file descriptors for both ends.
final class IdleConnections implements AutoCloseable {

    private static final int CONNECT_THREADS = 100;

    private final Process process;

    private IdleConnections(Process process) {
        this.process = process;
    }

    /// Opens the connections and waits until all are established.
    static IdleConnections open(SocketAddress address, int count) throws IOException {
        var target =
                address instanceof UnixDomainSocketAddress file
                        ? file.getPath().toString()
                        : "" + ((java.net.InetSocketAddress) address).getPort();
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var process =
                new ProcessBuilder(
                                java,
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                IdleConnections.class.getName(),
                                target,
                                "" + count)
                        .redirectError(Redirect.INHERIT)
                        .start();
        if (process.getInputStream().read() != '.') {
            process.destroyForcibly();
            throw new IOException("the crowd did not come");
        }
        return new IdleConnections(process);
    }

    /// Drops all connections without sending anything.
    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().join();
    }

    public static void main(String[] arguments) throws Exception {
        SocketAddress address =
                arguments[0].startsWith("/")
                        ? UnixDomainSocketAddress.of(arguments[0])
                        : ExposedPort.loopback(Integer.parseInt(arguments[0]));
        var channels = new ConcurrentLinkedQueue<SocketChannel>();
        try (var threads = Executors.newFixedThreadPool(CONNECT_THREADS)) {
            for (int i = Integer.parseInt(arguments[1]); i > 0; i--) {
                threads.submit(() -> channels.add(openIdleChannel(address)));
            }
        }
        System.out.write('.');
        System.out.flush();
        // Block until the parent kills this process or exits.
        var _ = System.in.read();
        for (var connection : List.copyOf(channels)) connection.close();
    }

    private static SocketChannel openIdleChannel(SocketAddress address) throws IOException {
        var channel = ExposedPort.connect(address);
        // Avoids leaving local ports in TIME_WAIT.
        if (!(address instanceof UnixDomainSocketAddress)) {
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        }
        return channel;
    }
}
