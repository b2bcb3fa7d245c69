package hearsay.simulations.real;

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

/// Thousands of connections that say nothing, from a process of their own: one process may not have
/// both ends of so many.
final class Crowd implements AutoCloseable {

    private static final int AT_ONCE = 100;

    private final Process process;

    private Crowd(Process process) {
        this.process = process;
    }

    /// Returns when all have come.
    static Crowd at(SocketAddress address, int count) throws IOException {
        var where =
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
                                Crowd.class.getName(),
                                where,
                                "" + count)
                        .redirectError(Redirect.INHERIT)
                        .start();
        if (process.getInputStream().read() != '.') {
            process.destroyForcibly();
            throw new IOException("the crowd did not come");
        }
        return new Crowd(process);
    }

    /// They go as they came, without a word.
    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit().join();
    }

    public static void main(String[] arguments) throws Exception {
        SocketAddress address =
                arguments[0].startsWith("/")
                        ? UnixDomainSocketAddress.of(arguments[0])
                        : PortForStrangers.at(Integer.parseInt(arguments[0]));
        var all = new ConcurrentLinkedQueue<SocketChannel>();
        try (var threads = Executors.newFixedThreadPool(AT_ONCE)) {
            for (int i = Integer.parseInt(arguments[1]); i > 0; i--) {
                threads.submit(() -> all.add(silent(address)));
            }
        }
        System.out.write('.');
        System.out.flush();
        // Until the parent ends this process, or itself.
        var unused = System.in.read();
        for (var each : List.copyOf(all)) each.close();
    }

    private static SocketChannel silent(SocketAddress address) throws IOException {
        var channel = PortForStrangers.connect(address);
        // Leaves no port of this machine in TIME_WAIT.
        if (!(address instanceof UnixDomainSocketAddress)) {
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        }
        return channel;
    }
}
