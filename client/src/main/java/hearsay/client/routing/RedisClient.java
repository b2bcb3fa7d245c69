package hearsay.client.routing;

import hearsay.client.connection.Connection;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Reply;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/// The operations common to all clients, however they find the master. Each request can be made
/// asynchronously, with a [CompletionStage] or an [Outcome], or as a blocking call.
///
/// The caller gets either the server's reply, which may be an error such as WRONGTYPE, or a single
/// [RequestFailed].
///
/// **A write is not retried if its connection broke or timed out after it was sent**, because it
/// may have been executed. It fails with [RequestFailed#maybeExecuted] set, unless the caller has
/// declared it idempotent ([RequestOptions#asIdempotent]). Read-only commands are retried. So is a
/// write that a node *rejected*, because it was not executed.
///
/// All callers share one pipelined connection per master. Blocking commands (BLPOP, XREAD with
/// BLOCK) get a dedicated connection for their duration. Commands that depend on connection state,
/// such as WATCH and SUBSCRIBE, are rejected: use [#transact] for transactions, [#session] for
/// transactions with WATCH, and a [Subscriber] for channels.
///
/// Requests from one thread for one slot are sent in call order. A request that is rejected or
/// redirected is resent later, possibly after its successors. If order matters, wait for each reply
/// or use a transaction.
///
/// This class is thread-safe. Futures are completed on the client's own thread, which must not be
/// blocked.
public abstract sealed class RedisClient implements AutoCloseable
        permits ClusterClient, SentinelClient, StandaloneClient {

    private final RequestDispatcher dispatcher;
    private final Topology topology;
    private final Endpoint placeholderEndpoint;
    private final Runnable onClose;

    /// @param placeholderEndpoint a placeholder endpoint for the failures caused by closing the
    ///   client
    /// @param onClose run when the client is closed
    RedisClient(
            RequestDispatcher dispatcher,
            Topology topology,
            Endpoint placeholderEndpoint,
            Runnable onClose) {
        this.dispatcher = dispatcher;
        this.topology = topology;
        this.placeholderEndpoint = placeholderEndpoint;
        this.onClose = onClose;
    }

    /// Sends a request to the node that owns its keys, or to any node if it has none.
    ///
    /// @return the reply, or a [RequestFailed]
    /// @throws IllegalArgumentException if the command depends on connection state
    public final CompletionStage<Reply> send(byte[]... args) {
        return send(RequestOptions.NONE, args);
    }

    public final CompletionStage<Reply> send(String... args) {
        return send(RequestOptions.NONE, Utf8Args.encode(args));
    }

    public final CompletionStage<Reply> send(RequestOptions options, byte[]... args) {
        var future = new OutcomeFuture();
        send(future, options, args);
        return future;
    }

    public final CompletionStage<Reply> send(RequestOptions options, String... args) {
        return send(options, Utf8Args.encode(args));
    }

    /// Sends a request with a callback instead of a future, for high request rates.
    ///
    /// @throws IllegalArgumentException if the command depends on connection state
    public final void send(Outcome outcome, RequestOptions options, byte[]... args) {
        dispatcher.send(outcome, null, options, args);
    }

    /// Sends a request to the given node only. A MOVED error is returned to the caller, not
    /// followed.
    public final CompletionStage<Reply> sendTo(Endpoint endpoint, byte[]... args) {
        var future = new OutcomeFuture();
        dispatcher.send(future, endpoint, RequestOptions.NONE, args);
        return future;
    }

    public final CompletionStage<Reply> sendTo(Endpoint endpoint, String... args) {
        return sendTo(endpoint, Utf8Args.encode(args));
    }

    /// Sends a request and waits for its reply.
    ///
    /// @throws RequestFailed if there is no reply
    public final Reply call(byte[]... args) {
        return await(() -> send(args));
    }

    public final Reply call(String... args) {
        return await(() -> send(args));
    }

    public final Reply call(RequestOptions options, String... args) {
        return await(() -> send(options, args));
    }

    /// Runs a script on the node that owns its keys. The source is sent only if the node has not
    /// cached the script, as may be the case for a promoted replica.
    ///
    /// @return as for [#send]
    public final CompletionStage<Reply> run(
            RequestOptions options, Script script, List<String> keys, String... arguments) {
        var future = new OutcomeFuture();
        run(future, options, script, keys, arguments);
        return future;
    }

    /// Runs a script with a callback instead of a future, for high request rates.
    public final void run(
            Outcome outcome,
            RequestOptions options,
            Script script,
            List<String> keys,
            String... arguments) {
        var evalShaOutcome =
                new Outcome() {
                    @Override
                    public void answered(Connection from, Reply reply) {
                        boolean scriptMissing =
                                reply instanceof Reply.Failure failure
                                        && failure.code().equals("NOSCRIPT");
                        if (scriptMissing) send(outcome, options, script.evalArgs(keys, arguments));
                        else outcome.answered(from, reply);
                    }

                    @Override
                    public void failed(RequestFailed failure) {
                        outcome.failed(failure);
                    }
                };
        send(evalShaOutcome, options, script.evalShaArgs(keys, arguments));
    }

    /// Runs a script and waits for its reply.
    ///
    /// @throws RequestFailed if there is no reply
    public final Reply run(Script script, List<String> keys, String... arguments) {
        return call(RequestOptions.NONE, script, keys, arguments);
    }

    public final Reply call(
            RequestOptions options, Script script, List<String> keys, String... arguments) {
        return await(() -> run(options, script, keys, arguments));
    }

    /// Sends MULTI, the requests and EXEC back to back to the node that owns the first key. The
    /// reply is that of EXEC, or the error that aborted the transaction.
    ///
    /// @throws IllegalArgumentException if a command depends on connection state
    public final void transact(Outcome outcome, RequestOptions options, byte[][]... requests) {
        dispatcher.transact(outcome, options, requests);
    }

    /// Returns a new pipeline, whose requests are sent together to any number of nodes.
    public final Pipeline pipeline() {
        return new Pipeline(this, dispatcher);
    }

    /// Splits a multi-key request into one request per slot and merges the replies. Supports MGET,
    /// MSET, DEL, UNLINK, EXISTS and TOUCH. The command is no longer atomic: if it fails, some
    /// parts may have been executed.
    ///
    /// @return the reply as if all keys were on one node, the first error reply of any part, or a
    ///   [RequestFailed]
    /// @throws IllegalArgumentException if the command is unsupported or malformed
    public final CompletionStage<Reply> scatter(RequestOptions options, byte[]... args) {
        return ScatterGather.send(pipeline(), options, args);
    }

    public final CompletionStage<Reply> scatter(String... args) {
        return scatter(RequestOptions.NONE, Utf8Args.encode(args));
    }

    /// Opens a session: a dedicated connection to the master of this key's slot.
    ///
    /// @return the session, or a [RequestFailed]
    public final CompletionStage<Session> session(byte[] key) {
        return Session.open(dispatcher, topology, key);
    }

    public final CompletionStage<Session> session(String key) {
        return session(key.getBytes(StandardCharsets.UTF_8));
    }

    /// Opens a session and waits until it is connected.
    ///
    /// @throws RequestFailed if the master is unreachable
    public final Session openSession(String key) {
        return dispatcher.await(() -> session(key));
    }

    /// Returns a Pub/Sub subscriber that uses its own connections.
    ///
    /// @param listener called on the client's thread, which must not be blocked
    public final Subscriber subscriber(Subscriber.Listener listener) {
        return new Subscriber(dispatcher, topology, listener);
    }

    /// Returns a tracker that reports changes to keys with this prefix, using its own connections.
    ///
    /// @param listener called on the client's thread, which must not be blocked
    public final Invalidations invalidations(String prefix, Invalidations.Listener listener) {
        return new Invalidations(dispatcher, topology, prefix, listener);
    }

    public final Metrics metrics() {
        return dispatcher.metrics();
    }

    /// Closes all connections. In-flight requests fail.
    @Override
    public final void close() {
        if (dispatcher.isClosed()) return;
        dispatcher.close(placeholderEndpoint);
        onClose.run();
    }

    final RequestDispatcher dispatcher() {
        return dispatcher;
    }

    /// Completes with the client once its topology is known. Closes the client if discovery fails.
    static <T extends RedisClient> CompletionStage<T> whenReady(T client) {
        RedisClient baseClient = client;
        var opened = new CompletableFuture<T>();
        baseClient
                .dispatcher
                .loop()
                .execute(() ->
                        baseClient
                                .topology
                                .discover()
                                .whenComplete((_, failure) -> {
                                    if (failure == null) {
                                        opened.complete(client);
                                        return;
                                    }
                                    client.close();
                                    opened.completeExceptionally(failure);
                                }));
        return opened;
    }

    private Reply await(Supplier<CompletionStage<Reply>> request) {
        return dispatcher.await(request);
    }
}
