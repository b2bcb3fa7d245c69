package hearsay.client.routing;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A connection that only receives pushes. It sends periodic PINGs, because a client that only
/// listens would never notice a dead peer. Runs on the client's event loop.
final class ListeningConnection {

    private static final byte[][] PING = {{'P', 'I', 'N', 'G'}};

    private final Endpoint endpoint;
    private final LoopClock clock;
    private final long timeoutMillis;
    private @Nullable Connection connection;
    private boolean closed;
    private boolean receivedSincePing;
    private int pendingPings;

    private ListeningConnection(Endpoint endpoint, ConnectionSettings settings, Ports ports) {
        this.endpoint = endpoint;
        clock = new LoopClock(ports.loop());
        timeoutMillis = settings.commandTimeoutMillis();
    }

    /// @param onOpened called when commands can be sent
    /// @param listener receives everything except the replies to PING; in RESP2, pushes are arrays
    /// @param onLost called once with the reason when the connection is lost or cannot be opened;
    ///   not called after a local close
    static ListeningConnection open(
            Endpoint endpoint,
            ConnectionSettings settings,
            Ports ports,
            Consumer<ListeningConnection> onOpened,
            Consumer<Reply> listener,
            Consumer<String> onLost) {
        var instance = new ListeningConnection(endpoint, settings, ports);
        Connection.openListening(
                        endpoint, settings, ports, reply -> instance.onReply(reply, listener))
                .whenComplete((connection, failure) -> {
                    if (connection == null) {
                        instance.fail(
                                String.valueOf(
                                        RoutedRequest.toConnectionFailure(failure, endpoint)
                                                .getMessage()),
                                onLost);
                    } else if (instance.closed) {
                        connection.close();
                    } else {
                        instance.connection = connection;
                        connection
                                .closed()
                                .thenRun(() -> instance.fail("the connection broke", onLost));
                        instance.schedulePing();
                        onOpened.accept(instance);
                    }
                });
        return instance;
    }

    /// Returns the items of a push, the first of which is its type, or null if the reply is not a
    /// push.
    static @Nullable List<Reply> pushItems(Reply reply) {
        return switch (reply) {
            case Reply.Push(List<Reply> items) -> items;
            case Reply.Array(List<Reply> items) -> items;
            default -> null;
        };
    }

    boolean isOpen() {
        return connection != null && connection.isOpen();
    }

    void send(byte[]... args) {
        if (connection != null) connection.tell(args);
    }

    void close() {
        closed = true;
        if (connection != null) connection.close();
    }

    private void onReply(Reply reply, Consumer<Reply> listener) {
        receivedSincePing = true;
        if (closed) return;
        if (pendingPings > 0 && isPong(reply)) pendingPings--;
        else listener.accept(reply);
    }

    /// In RESP2, a subscribed connection answers PING with an array.
    private static boolean isPong(Reply reply) {
        return switch (reply) {
            case Reply.Status(String text) -> text.equals("PONG");
            case Reply.Array(List<Reply> items) ->
                    items.size() == 2 && items.getFirst().text().equals("pong");
            default -> false;
        };
    }

    private void schedulePing() {
        var _ = clock.wakeAt(clock.nowMillis() + timeoutMillis, this::ping);
    }

    private void ping() {
        var current = connection;
        if (closed || current == null || !current.isOpen()) return;
        if (pendingPings > 0 && !receivedSincePing) {
            current.close();
            return;
        }
        receivedSincePing = false;
        pendingPings++;
        send(PING);
        schedulePing();
    }

    private void fail(String reason, Consumer<String> onLost) {
        if (closed) return;
        closed = true;
        onLost.accept(reason);
    }
}
