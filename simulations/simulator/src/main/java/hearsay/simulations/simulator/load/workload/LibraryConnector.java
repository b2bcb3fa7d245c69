package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Answer;
import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionFailure;
import hearsay.client.connection.ConnectionFailure.Kind;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import hearsay.client.connection.Stages;
import hearsay.simulations.simulator.judge.history.RequestFailure;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Opens connections with the timeouts and the handshake of a [Library].
///
/// @param settings the client's credentials, and the timeout of WAIT
/// @param timeout the workload's timeout
/// @param isClosed tells whether the client is closed, and so needs no further connection
record LibraryConnector(
        Library library,
        ConnectionSettings settings,
        Duration timeout,
        Ports ports,
        ThreadWakeups threads,
        BooleanSupplier isClosed) {

    static final RequestFailure NO_REPLY =
            RequestFailure.of(
                    RequestFailure.Kind.REPORTED,
                    "timed out; last error: no reply (it may have been executed)");

    /// The default of both Lettuce and ioredis.
    private static final int SHARED_CONNECT_MILLIS = 10_000;

    /// Outlasts any run, so that a connection keeps its expired commands.
    private static final long NO_TIMEOUT_MILLIS = Duration.ofDays(3650).toMillis();

    private static final long LOADING_POLL_NANOS = 1_000_000_000;

    private static final byte[][] HELLO = command("HELLO", "2");
    private static final byte[][] NAME = command("CLIENT", "SETINFO", "LIB-NAME", "hearsay");
    private static final byte[][] VERSION = command("CLIENT", "SETINFO", "LIB-VER", "1");
    private static final byte[][] MAINTENANCE = command("CLIENT", "MAINT_NOTIFICATIONS", "ON");
    private static final byte[][] INFO = command("INFO", "persistence", "replication");

    static byte[][] command(String... words) {
        return Stream.of(words).map(ValueCodec::ascii).toArray(byte[][]::new);
    }

    /// @param expectsMaster whether Sentinels have named the node
    void open(
            Endpoint node,
            boolean isCluster,
            boolean expectsMaster,
            Consumer<Connection> onOpened,
            Consumer<ConnectionFailure> onFailed) {
        var timeouts =
                switch (library) {
                    case LETTUCE, IOREDIS ->
                            settings.withTimeouts(
                                    SHARED_CONNECT_MILLIS,
                                    library.sendsExpiredCommands(isCluster)
                                            ? NO_TIMEOUT_MILLIS
                                            : settings.commandTimeoutMillis());
                    case JEDIS, REDIS_PY, REDIS_PY_8_1, REDIS_PY_7 -> withOneTimeout(settings);
                };
        whenDone(
                Connection.open(node, timeouts, ports)
                        .thenCompose(opened -> prepare(opened, expectsMaster)),
                onOpened,
                onFailed);
    }

    /// Sends one command on a connection of its own.
    CompletionStage<Reply> query(Endpoint node, ConnectionSettings login, byte[][] command) {
        return Connection.open(node, withOneTimeout(login), ports)
                .thenCompose(opened -> opened.send(command).whenComplete((_, _) -> opened.close()));
    }

    /// Sends WAIT, which has no [LibraryCall] to time it out.
    void sendWait(Connection connection, byte[][] command, Answer answer) {
        whenDone(
                exchange(connection, Duration.ofMillis(settings.commandTimeoutMillis()), command),
                answer::answered,
                answer::failed);
    }

    private ConnectionSettings withOneTimeout(ConnectionSettings login) {
        return login.withTimeouts(
                Math.clamp(timeout.toMillis(), 1, Integer.MAX_VALUE), timeout.toMillis());
    }

    private CompletionStage<Connection> prepare(Connection opened, boolean expectsMaster) {
        CompletionStage<Reply> handshake =
                switch (library) {
                    case LETTUCE, JEDIS ->
                            greet(opened, HELLO).thenCompose(_ -> greet(opened, NAME, VERSION));
                    case IOREDIS ->
                            greet(opened, HELLO, NAME, VERSION)
                                    .thenCompose(_ -> awaitReady(opened, expectsMaster));
                    case REDIS_PY_7 -> greet(opened, NAME).thenCompose(_ -> greet(opened, VERSION));
                    case REDIS_PY, REDIS_PY_8_1 ->
                            greet(opened, HELLO)
                                    .thenCompose(_ -> greet(opened, MAINTENANCE))
                                    .thenCompose(_ -> greet(opened, NAME))
                                    .thenCompose(_ -> greet(opened, VERSION));
                };
        return handshake
                .thenApply(_ -> opened)
                .whenComplete((_, failure) -> {
                    if (failure != null || isClosed.getAsBoolean()) opened.close();
                });
    }

    /// The ready check of ioredis waits until the node has loaded its data.
    private CompletionStage<Reply> awaitReady(Connection opened, boolean expectsMaster) {
        return greet(opened, INFO)
                .thenCompose(info -> {
                    if (expectsMaster && info.text().contains("role:slave"))
                        return refuse(opened, "is a replica");
                    if (!info.text().contains("\nloading:1") || isClosed.getAsBoolean())
                        return CompletableFuture.completedStage(info);
                    var due = new CompletableFuture<Connection>();
                    var _ = ports.loop().schedule(LOADING_POLL_NANOS, () -> due.complete(opened));
                    return due.thenCompose(same -> awaitReady(same, expectsMaster));
                });
    }

    /// Makes one round trip of a handshake. Libraries ignore a command that the server does not
    /// know.
    private CompletionStage<Reply> greet(Connection opened, byte[][]... commands) {
        CompletionStage<Reply> last =
                exchange(opened, timeout, commands[0])
                        .thenCompose(reply ->
                                reply instanceof Reply.Failure error
                                                && error.text().contains("max number of clients")
                                        ? CompletableFuture.failedStage(
                                                ConnectionFailure.rejected(
                                                        Kind.HANDSHAKE, opened.endpoint(), error))
                                        : CompletableFuture.completedStage(reply));
        for (int i = 1; i < commands.length; i++) {
            var next = exchange(opened, timeout, commands[i]);
            last = last.thenCompose(_ -> next);
        }
        return library.mode() == ConnectionOptions.Mode.POOLED
                ? last.thenCompose(threads::deliver)
                : last;
    }

    private static CompletionStage<Reply> refuse(Connection opened, String reason) {
        return CompletableFuture.failedStage(
                new ConnectionFailure(Kind.HANDSHAKE, false, opened.endpoint() + " " + reason));
    }

    private CompletionStage<Reply> exchange(
            Connection connection, Duration limit, byte[][] command) {
        var result = connection.send(command).toCompletableFuture();
        var timer =
                ports.loop()
                        .schedule(
                                limit.toNanos(),
                                () ->
                                        result.completeExceptionally(
                                                new ConnectionFailure(
                                                        Kind.TIMEOUT, true, NO_REPLY.message())));
        return result.whenComplete((_, _) -> timer.cancel());
    }

    private <T> void whenDone(
            CompletionStage<T> stage, Consumer<T> onResult, Consumer<ConnectionFailure> onFailed) {
        Stages.onCompletion(
                stage,
                (result, failure) -> {
                    if (result != null) onResult.accept(result);
                    else onFailed.accept(unwrap(Objects.requireNonNull(failure)));
                });
    }

    private static ConnectionFailure unwrap(Throwable failure) {
        var cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof ConnectionFailure known
                ? known
                : new ConnectionFailure(Kind.MALFORMED, true, String.valueOf(cause));
    }
}
