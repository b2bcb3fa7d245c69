package hearsay.simulations.dev.experiment.histories.servers;

import hearsay.node.link.Link;
import hearsay.node.link.LinkListener;
import hearsay.simulations.dev.experiment.histories.runner.HistoryClient;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.network.NetworkEndpoint;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A blocking client connection in virtual time: waiting runs the simulation.
final class VirtualConnection implements HistoryClient.Transport, LinkListener {

    private static final long CONNECT_TIMEOUT_MILLIS = 2_000;

    private final World world;
    private final Queue<ByteBuffer> received = new ArrayDeque<>();
    private @Nullable Link link;
    private boolean isClosed;

    private VirtualConnection(World world) {
        this.world = world;
    }

    static VirtualConnection open(World world, NetworkEndpoint client, Host server)
            throws ConnectException {
        var connection = new VirtualConnection(world);
        client.links().open(server.ip(), server.port(), CONNECT_TIMEOUT_MILLIS, connection);
        connection.runUntil(
                () -> connection.link != null || connection.isClosed, CONNECT_TIMEOUT_MILLIS);
        if (connection.link == null) throw new ConnectException("Connection refused");
        return connection;
    }

    @Override
    public void write(byte[] bytes) {
        if (link == null) return;
        link.write(bytes, 0, bytes.length);
        link.flush();
    }

    @Override
    public int read(int timeoutMillis) throws SocketTimeoutException {
        if (received.isEmpty()) runUntil(() -> !received.isEmpty() || isClosed, timeoutMillis);
        ByteBuffer next = received.peek();
        if (next == null && isClosed) return -1;
        if (next == null) throw new SocketTimeoutException();
        if (next.remaining() == 1) received.remove();
        return Byte.toUnsignedInt(next.get());
    }

    private void runUntil(BooleanSupplier condition, long timeoutMillis) {
        long deadlineNanos = world.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        while (!condition.getAsBoolean() && world.nanos() < deadlineNanos)
            if (!world.simulation().step()) world.runUntil(deadlineNanos);
    }

    @Override
    public void close() {
        if (link != null) link.close(false);
    }

    @Override
    public void opened(Link opened) {
        link = opened;
    }

    @Override
    public void refused(String reason) {
        isClosed = true;
    }

    @Override
    public void received(Link source, LinkListener.Incoming bytes) {
        var copy = new byte[bytes.length()];
        bytes.copyTo(copy, 0);
        if (copy.length > 0) received.add(ByteBuffer.wrap(copy));
    }

    @Override
    public void closed(Link closed) {
        isClosed = true;
    }
}
