package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.Endpoint;
import hearsay.simulations.simulator.judge.history.RequestFailure;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A pipelined connection, as in Lettuce and ioredis. It reconnects with a backoff, holds commands
/// in the meantime, and sends them at once when it is back. That burst can start an overload.
///
/// A timeout does not close the connection, so the client stays with a master that hangs.
final class SharedChannel implements NodeChannel {

    /// Lettuce's `refreshTriggersReconnectAttempts`.
    private static final int RECONNECTS_BEFORE_REFRESH = 5;

    /// The default `maxRetriesPerRequest` of ioredis, plus one.
    private static final int RECONNECTS_PER_FLUSH = 21;

    private final LibraryContext context;
    private final MasterLookup masters;
    private final Endpoint node;
    private final ArrayDeque<LibraryCall> held = new ArrayDeque<>();

    /// In a cluster, ioredis does not reconnect. It routes the commands again instead.
    private final boolean reroutes;

    private @Nullable Connection connection;

    /// True while a connection is being opened, and during the backoff before that.
    private boolean isConnecting;

    private int reconnects;

    SharedChannel(LibraryContext context, MasterLookup masters, Endpoint node) {
        this.context = context;
        this.masters = masters;
        this.node = node;
        reroutes = context.library() == Library.IOREDIS && masters.isCluster();
    }

    @Override
    public void warmUp() {
        if (connection == null && !isConnecting) connect();
    }

    @Override
    public void send(LibraryCall call) {
        if (connection != null) {
            call.sendOn(connection, failure -> onEnded(call, failure));
        } else if (reconnects > 0 && !context.options().offlineQueue()) {
            call.fail(
                    RequestFailure.of(
                            RequestFailure.Kind.REPORTED,
                            "cannot connect, and the offline queue is off"));
        } else {
            while (!held.isEmpty() && !held.element().isWanted()) held.remove();
            held.add(call);
            warmUp();
        }
    }

    private void onEnded(LibraryCall call, @Nullable ConnectionFailure failure) {
        if (failure == null) return;
        var reason = RequestFailure.of(failure);
        if (!call.canResendAfter(failure)) call.fail(reason);
        else if (reroutes) call.rerouteLater(reason);
        else send(call);
    }

    private void connect() {
        isConnecting = true;
        masters.open(node, this::onOpened, this::onConnectFailed);
    }

    private void onOpened(Connection opened) {
        connection = opened;
        isConnecting = false;
        reconnects = 0;
        opened.closed().thenRun(this::onDisconnected);
        for (var call : takeHeld()) if (call.isWanted()) send(call);
    }

    private void onConnectFailed(ConnectionFailure failure) {
        onDisconnected();
        var reason = RequestFailure.of(failure);
        if (context.library() != Library.IOREDIS) return;
        if (failure.kind() == ConnectionFailure.Kind.TIMEOUT)
            takeHeld().forEach(call -> call.fail(failure));
        else if (reroutes) takeHeld().forEach(call -> call.rerouteLater(reason));
        else if (reconnects % RECONNECTS_PER_FLUSH == 0)
            takeHeld().forEach(call -> call.fail(reason));
    }

    private void onDisconnected() {
        connection = null;
        isConnecting = !reroutes;
        if (reroutes) return;
        if (reconnects >= RECONNECTS_BEFORE_REFRESH) masters.onError();
        context.after(
                context.library().reconnectDelayMillis(++reconnects, context.rng()), this::connect);
    }

    private List<LibraryCall> takeHeld() {
        var calls = List.copyOf(held);
        held.clear();
        return calls;
    }

    /// Lettuce keeps its connection to a failed node of a cluster.
    @Override
    public void leave(Endpoint formerMaster) {
        if (masters.isCluster() && !reroutes) return;
        if (connection != null && connection.endpoint().equals(formerMaster)) connection.close();
    }

    @Override
    public void close() {
        if (connection != null) connection.close();
    }
}
