package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.Endpoint;
import hearsay.simulations.simulator.judge.history.RequestFailure;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// A pool of connections, as in Jedis and redis-py. A request waits without a limit for its turn,
/// except in redis-py 8. The timeout applies to each step after that, and closes the connection.
///
/// A new connection carries no command until its handshake is answered, so a stalled server
/// collects few abandoned commands. It is the cost of connections that can keep such a server down.
final class PooledChannel implements NodeChannel {

    private final LibraryContext context;
    private final MasterLookup masters;
    private final Endpoint node;
    private final int warmSize;
    private final ArrayDeque<LibraryCall> waiting = new ArrayDeque<>();
    private final ArrayDeque<Connection> idle = new ArrayDeque<>();

    /// The connections in use that are to return to the pool.
    private final Set<Connection> borrowed = new LinkedHashSet<>();

    /// The number of connections that are in use or being opened.
    private int activeCount;

    private boolean isDispatching;

    /// @param warmSize the number of connections in the steady state
    PooledChannel(LibraryContext context, MasterLookup masters, Endpoint node, int warmSize) {
        this.context = context;
        this.masters = masters;
        this.node = node;
        this.warmSize = Math.min(warmSize, context.options().poolSize());
    }

    @Override
    public void warmUp() {
        for (int i = 0; i < warmSize; i++) {
            activeCount++;
            masters.open(node, this::giveBack, _ -> release());
        }
    }

    @Override
    public void send(LibraryCall call) {
        if (context.library().isRedisPy8() && activeCount >= context.options().poolSize()) {
            call.fail(
                    RequestFailure.of(RequestFailure.Kind.REPORTED, "the connection pool is full"));
            return;
        }
        waiting.add(call);
        dispatch();
    }

    private void dispatch() {
        // A call that fails at once must not recurse through all that wait.
        if (isDispatching) return;
        isDispatching = true;
        while (!waiting.isEmpty() && activeCount < context.options().poolSize()) {
            activeCount++;
            borrowFor(waiting.remove());
        }
        isDispatching = false;
    }

    private void borrowFor(LibraryCall call) {
        // Jedis does not test an idle connection before it uses it.
        if (context.library() != Library.JEDIS)
            while (!idle.isEmpty() && !idle.getLast().isOpen()) idle.removeLast();
        if (idle.isEmpty())
            masters.open(node, opened -> use(opened, call), failure -> fail(call, failure));
        else use(idle.removeLast(), call);
    }

    private void use(Connection connection, LibraryCall call) {
        borrowed.add(connection);
        call.sendOn(
                connection,
                failure -> {
                    if (borrowed.remove(connection) && failure == null) {
                        giveBack(connection);
                        return;
                    }
                    connection.close();
                    if (failure == null) release();
                    else fail(call, failure);
                });
    }

    private void fail(LibraryCall call, ConnectionFailure failure) {
        masters.onError();
        var pause = call.pauseAfterFailedConnection();
        if (pause.isPresent() && pause.get().keepsConnection()) {
            context.after(pause.get().millis(), () -> borrowFor(call));
            return;
        }
        pause.ifPresentOrElse(call::routeAfter, () -> call.fail(failure));
        release();
    }

    private void giveBack(Connection connection) {
        idle.add(connection);
        release();
    }

    private void release() {
        activeCount--;
        dispatch();
    }

    @Override
    public void leave(Endpoint formerMaster) {
        borrowed.clear();
        while (!idle.isEmpty()) idle.remove().close();
        var calls = List.copyOf(waiting);
        waiting.clear();
        String message = "the connection pool of " + formerMaster + " was closed";
        for (var call : calls) call.fail(RequestFailure.of(RequestFailure.Kind.REPORTED, message));
    }

    @Override
    public void close() {
        waiting.clear();
        idle.forEach(Connection::close);
        List.copyOf(borrowed).forEach(Connection::close);
    }
}
