package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Connection;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import hearsay.simulations.simulator.judge.history.ClientCall;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Subscribes to all channels of a workload through one node. Reconnects to another node if the
/// connection closes or a PING gets no reply.
///
/// Source: Redis documentation, "Redis Pub/Sub".
final class ChannelSubscriber {

    private static final long PING_INTERVAL_NANOS = 1_000_000_000;
    private static final long RECONNECT_DELAY_NANOS = 100_000_000;
    private static final byte[][] PING = {ValueCodec.ascii("PING")};

    private final int clientNumber;
    private final byte[][] subscribeCommand;
    private long endNanos;
    private final ClientEnvironment environment;
    private final hearsay.client.connection.Ports ports;
    private final History history;
    private final RandomGenerator rng;
    private @Nullable Connection connection;
    private boolean closed;

    ChannelSubscriber(
            int clientNumber,
            List<byte[]> channels,
            long endNanos,
            ClientEnvironment environment,
            History history,
            RandomGenerator rng) {
        this.clientNumber = clientNumber;
        this.endNanos = endNanos;
        this.environment = environment;
        this.history = history;
        this.rng = rng;
        ports = environment.ports().apply(clientNumber);
        subscribeCommand = new byte[1 + channels.size()][];
        subscribeCommand[0] = ValueCodec.ascii("SUBSCRIBE");
        for (int i = 0; i < channels.size(); i++) subscribeCommand[1 + i] = channels.get(i);
    }

    void open() {
        if (closed) return;
        var seeds = environment.seeds();
        var node = seeds.get(rng.nextInt(seeds.size()));
        var settings = environment.settings().withPushes(push -> onPush(node, push));
        Connection.open(node, settings, ports)
                .whenComplete((openedConnection, _) -> {
                    if (openedConnection == null) {
                        scheduleReconnect();
                    } else if (closed) {
                        openedConnection.close();
                    } else {
                        subscribe(openedConnection);
                    }
                });
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
        if (connection != null) connection.close();
    }

    private void subscribe(Connection openedConnection) {
        connection = openedConnection;
        openedConnection.tell(subscribeCommand);
        openedConnection.closed().thenRun(this::scheduleReconnect);
        ping(openedConnection);
    }

    private void scheduleReconnect() {
        var _ = ports.loop().schedule(RECONNECT_DELAY_NANOS, this::open);
    }

    private void ping(Connection openedConnection) {
        if (closed || !openedConnection.isOpen()) return;
        if (nanos() >= endNanos) {
            close();
            return;
        }
        openedConnection
                .send(PING[0])
                .whenComplete((_, failure) -> {
                    if (failure != null) openedConnection.close();
                });
        var _ = ports.loop().schedule(PING_INTERVAL_NANOS, () -> ping(openedConnection));
    }

    private void onPush(Endpoint node, Reply.Push push) {
        var items = push.items();
        if (closed || items.size() != 3 || !items.get(0).text().equals("message")) return;
        if (!(items.get(2) instanceof Reply.Bulk message)) return;
        long now = nanos();
        history.add(
                new Operation(
                        clientNumber,
                        items.get(1).text(),
                        ClientCall.MESSAGE,
                        ValueCodec.number(message.bytes()),
                        now,
                        now,
                        OperationOutcome.Ok.DONE,
                        environment.names().apply(node)));
    }

    private long nanos() {
        return ports.loop().nanoTime() - environment.originNanos();
    }

    /// Brings its end time forward to now.
    void finish() {
        endNanos = Math.min(endNanos, nanos());
    }

    boolean isListening() {
        return !closed && connection != null && connection.isOpen();
    }
}
