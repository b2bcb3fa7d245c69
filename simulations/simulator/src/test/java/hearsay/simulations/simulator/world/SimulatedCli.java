package hearsay.simulations.simulator.world;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.simulations.simulator.world.network.NetworkEndpoint;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// A simulated redis-cli in a [World]. Each command uses its own connection, and the world runs
/// until the reply arrives.
public final class SimulatedCli {

    private static final String IP = "10.255.255.253";
    private static final long TIMEOUT_MILLIS = 2_000;
    private static final long STEP_NANOS = 1_000_000;

    private final World world;
    private final NetworkEndpoint endpoint;

    public SimulatedCli(World world) {
        this.world = world;
        endpoint = world.network().attach(IP);
    }

    /// Sends a command and returns the raw reply without its final line terminator.
    public String call(Host host, String command) {
        var exchange = begin(host, command);
        long deadline = world.nanos() + 2 * TIMEOUT_MILLIS * STEP_NANOS;
        while (exchange.reply.isEmpty() && world.nanos() < deadline) world.runFor(STEP_NANOS);
        exchange.close();
        return exchange.reply.toString().stripTrailing();
    }

    /// Sends a command without waiting for the reply, and leaves its connection open.
    Exchange begin(Host host, String command) {
        var exchange = new Exchange(command);
        endpoint.links().open(host.ip(), host.port(), TIMEOUT_MILLIS, exchange);
        return exchange;
    }

    static final class Exchange implements LinkListener {

        private final String command;
        private @Nullable Link link;

        /// The data received so far, or the reason why the connection failed.
        final StringBuilder reply = new StringBuilder();

        private Exchange(String command) {
            this.command = command;
        }

        @Override
        public void opened(Link opened) {
            link = opened;
            var bytes = (command + "\r\n").getBytes(StandardCharsets.UTF_8);
            opened.write(bytes, 0, bytes.length);
            opened.flush();
        }

        @Override
        public void refused(String reason) {
            reply.append(reason);
        }

        @Override
        public void received(Link from, Incoming bytes) {
            var chunk = new byte[bytes.length()];
            bytes.copyTo(chunk, 0);
            reply.append(new String(chunk, StandardCharsets.UTF_8));
        }

        private void close() {
            if (link != null) link.close(true);
        }

        @Override
        public void closed(Link closedLink) {}
    }
}
