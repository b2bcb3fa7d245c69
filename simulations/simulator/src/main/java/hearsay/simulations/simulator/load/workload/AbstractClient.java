package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Loop;
import hearsay.client.connection.Ports;
import hearsay.client.routing.ClusterClient;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.RetryPolicy;
import hearsay.client.routing.SentinelClient;
import hearsay.client.routing.StandaloneClient;
import hearsay.simulations.simulator.judge.history.Attempts;
import hearsay.simulations.simulator.judge.history.History;
import hearsay.simulations.simulator.judge.history.Operation;
import hearsay.simulations.simulator.judge.history.OperationOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A client of a cluster, of a Sentinel-monitored master or of a managed primary, with its own
/// connections and pending operations.
abstract class AbstractClient implements OperationExecutor {

    /// Delay before a client that reached no server tries again.
    private static final long RECONNECT_DELAY_NANOS = 200_000_000;

    private final int clientNumber;
    private final ClientEnvironment environment;
    private final History history;
    private final RandomGenerator rng;
    private final RandomGenerator clientRng;
    private final Ports ports;
    private final List<PendingOperation> inFlight = new ArrayList<>();
    private @Nullable RedisClient redis;
    private @Nullable RedisClient reader;
    private boolean hasBegunToConnect;
    private boolean isConnected;
    private boolean isStarted;
    private boolean closed;
    private boolean hasFailed;
    private boolean lastHasFailed;
    private @Nullable PendingOperation oldestAtLastCheck;

    /// @param rng the random generator for its operations
    /// @param clientRng the random generator for its back-off and node selection
    AbstractClient(
            int clientNumber,
            ClientEnvironment environment,
            History history,
            RandomGenerator rng,
            RandomGenerator clientRng) {
        this.clientNumber = clientNumber;
        this.environment = environment;
        this.history = history;
        this.rng = rng;
        this.clientRng = clientRng;
        ports = environment.ports().apply(clientNumber);
    }

    /// Starts the client's work as soon as it is connected.
    final void open() {
        isStarted = true;
        if (!isConnected) connect();
        else if (!closed) onConnected();
    }

    /// Connects to the masters, retrying indefinitely.
    final void connect() {
        if (hasBegunToConnect || closed) return;
        hasBegunToConnect = true;
        var library = library();
        if (library == null) connectOwnClient();
        else library.connect(this::onMastersFound);
    }

    private void connectOwnClient() {
        if (closed) return;
        var readerAddress = environment.readerAddress();
        if (readerAddress != null) {
            redis = clientFor(environment.seeds().getFirst());
            if (environment.options().address() == ConnectionOptions.Address.READER)
                reader = clientFor(readerAddress);
            onMastersFound();
            return;
        }
        var sentinels = environment.sentinels();
        (sentinels == null ? connectToCluster() : connectViaSentinels(sentinels))
                .whenComplete((client, _) -> {
                    if (client == null) {
                        schedule(RECONNECT_DELAY_NANOS, this::connectOwnClient);
                    } else if (closed) {
                        client.close();
                    } else {
                        redis = client;
                        onMastersFound();
                    }
                });
    }

    private void onMastersFound() {
        isConnected = true;
        if (isStarted) onConnected();
        else if (redis != null) pingMasters();
    }

    /// Opens the connections that Hearsay's own client would open on first use.
    private void pingMasters() {
        if (redis instanceof ClusterClient cluster)
            cluster.slots().masters().forEach(master -> cluster.sendTo(master, "PING"));
        else List.of(redis(), reader()).forEach(client -> client.send("PING"));
    }

    /// Returns a client for one fixed address, which connects on first use.
    final RedisClient clientFor(Endpoint address) {
        return StandaloneClient.of(address, settings(), retryPolicy(), clientRng, ports);
    }

    private CompletionStage<? extends RedisClient> connectToCluster() {
        return ClusterClient.open(environment.seeds(), settings(), retryPolicy(), clientRng, ports);
    }

    private CompletionStage<? extends RedisClient> connectViaSentinels(
            ClientEnvironment.Sentinels sentinels) {
        return SentinelClient.open(
                sentinels.master(),
                sentinels.knownBy(clientNumber),
                ConnectionSettings.DEFAULT,
                settings(),
                retryPolicy(),
                clientRng,
                ports);
    }

    /// Called once the client is connected.
    abstract void onConnected();

    /// Called when all pending operations have completed.
    abstract void onIdle();

    ConnectionSettings settings() {
        return environment.settings();
    }

    /// Returns the retry policy, including the timeout of an operation.
    RetryPolicy retryPolicy() {
        return RetryPolicy.DEFAULT;
    }

    final RandomGenerator rng() {
        return rng;
    }

    final RandomGenerator clientRng() {
        return clientRng;
    }

    final Ports ports() {
        return ports;
    }

    final ClientEnvironment environment() {
        return environment;
    }

    final Loop.Timer schedule(long nanos, Runnable task) {
        return ports.loop().schedule(nanos, task);
    }

    final void run(PendingOperation operation) {
        inFlight.add(operation);
        operation.begin();
    }

    /// Starts several operations, registering all as pending before any can complete.
    final void run(List<PendingOperation> operations) {
        inFlight.addAll(operations);
        for (var operation : operations) operation.begin();
    }

    /// Returns whether, since the last call, no operation has failed or been pending all the time.
    final boolean takeIsServed() {
        var oldest = inFlight.isEmpty() ? null : inFlight.getFirst();
        boolean isServed =
                isConnected && !hasFailed && (oldest == null || !oldest.equals(oldestAtLastCheck));
        oldestAtLastCheck = oldest;
        hasFailed = lastHasFailed;
        return isServed;
    }

    /// Ends the client's work as its end time would.
    void finish() {}

    /// Returns whether an operation that began by some time is still pending.
    final boolean hasPendingFrom(long nanos) {
        return !inFlight.isEmpty() && inFlight.getFirst().invokedNanos() <= nanos;
    }

    final boolean isIdle() {
        return inFlight.isEmpty();
    }

    /// Returns whether the client has work that it will finish by itself.
    boolean isBusy() {
        return !isIdle();
    }

    final boolean isConnected() {
        return isConnected;
    }

    final boolean isClosed() {
        return closed;
    }

    /// Closes the client. Operations in flight are recorded as pending.
    void close() {
        if (closed) return;
        closed = true;
        for (var operation : new ArrayList<>(inFlight)) operation.abandon();
        if (redis != null && clientNumber != Operation.READ_BACK)
            history.addHandledErrors(redis.metrics().errors());
        if (redis != null) redis.close();
        if (reader != null) reader.close();
        var library = library();
        if (library == null) return;
        history.addHandledErrors(library.handledErrors());
        library.close();
    }

    @Override
    public final int number() {
        return clientNumber;
    }

    @Override
    public final long nanos() {
        return ports.loop().nanoTime() - environment.originNanos();
    }

    @Override
    public final RedisClient redis() {
        if (redis == null) throw new IllegalStateException("not opened");
        return redis;
    }

    @Override
    public final RedisClient reader() {
        return reader == null ? redis() : reader;
    }

    @Override
    public final RequestOptions requestOptions() {
        return environment.options().resend()
                ? RequestOptions.NONE.asIdempotent()
                : RequestOptions.NONE;
    }

    @Override
    public final String nodeName(Connection connection) {
        return environment.names().apply(connection.endpoint());
    }

    @Override
    public final int write(Operation operation, @Nullable Attempts attempts) {
        lastHasFailed = !(operation.outcome() instanceof OperationOutcome.Ok);
        hasFailed |= lastHasFailed;
        history.add(operation, attempts);
        return history.size() - 1;
    }

    @Override
    public final boolean isWatching() {
        return inFlight.stream().anyMatch(CompareAndSet.class::isInstance);
    }

    @Override
    public final void onUnconfirmed(int position) {
        history.setUnconfirmed(position);
    }

    final History history() {
        return history;
    }

    final int pendingCount() {
        return inFlight.size();
    }

    @Override
    public void onCompleted(PendingOperation operation) {
        inFlight.remove(operation);
        if (inFlight.isEmpty() && !closed) onIdle();
    }
}
