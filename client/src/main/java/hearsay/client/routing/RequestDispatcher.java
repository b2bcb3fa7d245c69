package hearsay.client.routing;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Loop;
import hearsay.client.connection.Ports;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Dispatches a client's requests and enforces their deadlines.
final class RequestDispatcher {

    private final ConnectionSettings settings;
    private final Ports ports;
    private final RetryPolicy policy;
    private final RandomGenerator random;
    private final Loop loop;
    private final LoopClock clock;
    private final Topology topology;
    private final ConnectionSource shared;
    private final ConnectionSource readers;
    private final ConnectionSource dedicated;

    /// The source for non-blocking requests to masters: [#shared], or a pool.
    private final ConnectionSource masters;

    private final ClientCounters counters = new ClientCounters();
    private final IntrusiveList<RoutedRequest> defaultTimeoutRequests = new IntrusiveList<>();
    private final IntrusiveList<RoutedRequest> customTimeoutRequests = new IntrusiveList<>();
    private final List<Runnable> closeListeners = new ArrayList<>();
    private boolean sweepScheduled;
    private volatile boolean closed;

    /// @param shared the connections to masters
    RequestDispatcher(
            ConnectionSettings settings,
            RetryPolicy policy,
            RandomGenerator random,
            Ports ports,
            Topology topology,
            ConnectionSource shared) {
        this.settings = settings;
        this.ports = ports;
        this.policy = policy;
        this.random = random;
        this.topology = topology;
        this.shared = shared;
        loop = ports.loop();
        clock = new LoopClock(loop);
        readers = new SharedConnections(settings, ports, true);
        dedicated = new DedicatedConnectionPool(settings, ports);
        masters =
                switch (policy.connections()) {
                    case SHARED, SHARED_UNTIL_TIMEOUT -> shared;
                    case POOLED -> new DedicatedConnectionPool(settings, ports, settings.ownMax());
                    case PER_REQUEST -> new DedicatedConnectionPool(settings, ports, 0);
                };
        topology.addChangeListener(this::closeStaleConnections);
    }

    /// Sends a request to the node that owns its keys, or to one specific node.
    ///
    /// @throws IllegalArgumentException if the command depends on connection state
    void send(
            Outcome outcome,
            @Nullable Endpoint fixedEndpoint,
            RequestOptions options,
            byte[]... args) {
        start(newRequest(outcome, fixedEndpoint, options, args), outcome);
    }

    /// Sends all requests at once and in order, so that each node receives its share in one batch.
    ///
    /// @throws IllegalArgumentException if a command depends on connection state; nothing was sent
    void sendAll(List<Outcome> outcomes, List<RequestOptions> options, List<byte[][]> requests) {
        var routedRequests = new ArrayList<RoutedRequest>(requests.size());
        for (int i = 0; i < requests.size(); i++)
            routedRequests.add(newRequest(outcomes.get(i), null, options.get(i), requests.get(i)));
        onLoop(
                () -> {
                    for (int i = 0; i < routedRequests.size(); i++)
                        begin(routedRequests.get(i), outcomes.get(i));
                },
                () -> {
                    for (var outcome : outcomes) outcome.failed(closedFailure());
                });
    }

    /// Sends MULTI, these requests and EXEC.
    ///
    /// @throws IllegalArgumentException if a command depends on connection state
    void transact(Outcome outcome, RequestOptions options, byte[][]... requests) {
        int slot = options.slot();
        for (var args : requests) {
            int commandSlot = Route.of(args).slot();
            if (slot == Route.NO_SLOT) slot = commandSlot;
        }
        var limit = options.limit();
        var routed =
                new Transaction(
                        requests,
                        slot,
                        options.idempotent(),
                        limit != null,
                        deadline(limit, 0),
                        this,
                        masters,
                        outcome);
        start(routed, outcome);
    }

    ConnectionSource dedicated() {
        return dedicated;
    }

    ConnectionSettings settings() {
        return settings;
    }

    Ports ports() {
        return ports;
    }

    Loop loop() {
        return loop;
    }

    boolean closesOnTimeout() {
        return policy.connections() == ConnectionUse.SHARED_UNTIL_TIMEOUT;
    }

    /// Returns the backoff delay after the given number of retries.
    long pauseMillis(int retryCount) {
        return policy.pauseMillis(retryCount, random);
    }

    /// Registers a task to run when the client is closed.
    void addCloseListener(Runnable task) {
        closeListeners.add(task);
    }

    void removeCloseListener(Runnable task) {
        closeListeners.remove(task);
    }

    boolean isClosed() {
        return closed;
    }

    Metrics metrics() {
        return counters.snapshot(topology.refreshCount());
    }

    void close(Endpoint placeholderEndpoint) {
        closed = true;
        submitToLoop(() -> closeOnLoop(placeholderEndpoint), () -> {});
    }

    /// Runs `task` on the event loop, immediately if the caller is on it. Runs `ifShutDown` instead
    /// if the loop has been shut down, or may be shutting down.
    void onLoop(Runnable task, Runnable ifShutDown) {
        // A Netty loop that is shutting down can accept a task and never run it.
        if (closed && !loop.inLoop()) ifShutDown.run();
        else submitToLoop(task, ifShutDown);
    }

    private void submitToLoop(Runnable task, Runnable ifShutDown) {
        if (loop.inLoop()) {
            task.run();
            return;
        }
        try {
            loop.execute(task);
        } catch (RejectedExecutionException _) {
            ifShutDown.run();
        }
    }

    /// Starts a request and blocks until it completes.
    ///
    /// @throws RequestFailed if the request failed
    <T> T await(Supplier<CompletionStage<T>> request) {
        if (loop.inLoop())
            throw new IllegalStateException(
                    "a blocking call on the client's own thread would deadlock");
        try {
            return loop.await(request.get());
        } catch (CompletionException failed) {
            if (failed.getCause() instanceof RequestFailed failure) throw failure;
            throw failed;
        }
    }

    static RequestFailed closedFailure() {
        return new RequestFailed("the client was closed", false, 0);
    }

    private RoutedRequest newRequest(
            Outcome outcome,
            @Nullable Endpoint fixedEndpoint,
            RequestOptions options,
            byte[][] args) {
        var route = Route.of(args);
        var limit = options.limit();
        int slot = options.slot() == Route.NO_SLOT ? route.slot() : options.slot();
        boolean replicaRead = route.readOnly() && options.readFrom() != ReadFrom.MASTER;
        boolean blocking = route.blockMillis() > 0;
        return new RoutedRequest(
                args,
                slot,
                fixedEndpoint,
                options.idempotent() || route.readOnly(),
                limit != null || blocking,
                deadline(limit, route.blockMillis()),
                replicaRead ? options.readFrom() : ReadFrom.MASTER,
                this,
                blocking ? dedicated : replicaRead ? readers : masters,
                outcome);
    }

    /// Returns the deadline of a request that is sent now.
    long deadline(byte[]... args) {
        return deadline(null, BlockingTimeout.millis(args));
    }

    private long deadline(@Nullable TimeLimit limit, long blockMillis) {
        if (limit != null) return nowMillis() + limit.millis();
        if (blockMillis == LoopClock.NEVER) return LoopClock.NEVER;
        return nowMillis() + policy.limit().millis() + blockMillis;
    }

    private void start(RoutedRequest routed, Outcome outcome) {
        if (loop.inLoop()) begin(routed, outcome);
        else onLoop(() -> begin(routed, outcome), () -> outcome.failed(closedFailure()));
    }

    private void begin(RoutedRequest routed, Outcome outcome) {
        if (closed) {
            outcome.failed(closedFailure());
            return;
        }
        if (routed.hasCustomTimeout()) {
            customTimeoutRequests.add(routed);
        } else {
            defaultTimeoutRequests.add(routed);
            if (!sweepScheduled) scheduleSweep(routed.deadlineMillis());
        }
        routed.begin();
    }

    private void scheduleSweep(long millis) {
        sweepScheduled = true;
        var _ = wakeAt(millis, this::expireRequests);
    }

    /// Times out expired requests. Requests with the default limit expire in submission order, so
    /// one timer for the oldest is enough.
    private void expireRequests() {
        sweepScheduled = false;
        long now = nowMillis();
        var oldest = defaultTimeoutRequests.first();
        for (;
                oldest != null && oldest.deadlineMillis() <= now;
                oldest = defaultTimeoutRequests.first()) oldest.onTimer();
        if (oldest != null && !sweepScheduled) scheduleSweep(oldest.deadlineMillis());
    }

    private void closeOnLoop(Endpoint placeholderEndpoint) {
        abandonAll(defaultTimeoutRequests, placeholderEndpoint);
        abandonAll(customTimeoutRequests, placeholderEndpoint);
        for (var task : List.copyOf(closeListeners)) task.run();
        topology.close();
        shared.close();
        readers.close();
        dedicated.close();
        masters.close();
    }

    private static void abandonAll(
            IntrusiveList<RoutedRequest> routedRequests, Endpoint placeholderEndpoint) {
        for (var oldest = routedRequests.first(); oldest != null; oldest = routedRequests.first())
            oldest.abandon(placeholderEndpoint);
    }

    private void closeStaleConnections() {
        for (var source : List.of(shared, readers, dedicated, masters))
            source.closeIdleExcept(topology::contains);
    }

    // Returns the event loop's time in milliseconds.

    long nowMillis() {
        return clock.nowMillis();
    }

    Loop.Timer wakeAt(long millis, Runnable task) {
        return clock.wakeAt(millis, task);
    }

    Endpoint resolve(Target target) {
        return switch (target) {
            case Target.Exactly(Endpoint endpoint) -> endpoint;
            case Target.Anyone(Endpoint excluded) -> topology.anyMaster(excluded);
            case Target.OwnerOf(int slot) -> topology.master(slot);
            case Target.ReaderOf(int slot, ReadFrom from, Endpoint excluded) ->
                    resolve(slot, from, excluded);
        };
    }

    Endpoint resolve(int slot, ReadFrom from, @Nullable Endpoint excluded) {
        if (from == ReadFrom.MASTER) return topology.master(slot);
        var readers = new ArrayList<>(topology.replicas(slot));
        if (from == ReadFrom.ANY) readers.add(topology.master(slot));
        readers.remove(excluded);
        if (!readers.isEmpty()) return readers.get(random.nextInt(readers.size()));
        return topology.master(slot);
    }

    Attempt newAttempt(RoutedRequest routed, Target initialTarget) {
        return Attempt.inFlight(
                initialTarget, routed.isIdempotent(), policy, routed.deadlineMillis(), random);
    }

    void updateSlot(int slot, Endpoint master) {
        topology.updateSlot(slot, master);
    }

    void refresh(@Nullable Endpoint hint) {
        topology.refresh(hint);
    }

    void markUnresponsive(Endpoint endpoint) {
        topology.markUnresponsive(endpoint);
    }

    void recordSend(Attempt.Why reason) {
        counters.recordSend(reason);
    }

    void recordError(ErrorKind errorKind) {
        counters.recordError(errorKind);
    }

    void recordRecoveryTime(long millis) {
        counters.recordRecoveryTime(millis);
    }

    void onFinished(RoutedRequest routed, boolean failed) {
        (routed.hasCustomTimeout() ? customTimeoutRequests : defaultTimeoutRequests).remove(routed);
        if (failed) counters.recordFailure();
    }
}
