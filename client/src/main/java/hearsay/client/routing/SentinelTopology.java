package hearsay.client.routing;

import hearsay.client.connection.Connection;
import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Endpoint;
import hearsay.client.connection.Ports;
import hearsay.client.connection.Reply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// Tracks the master that the sentinels report, and its replicas. Executes the effects of a
/// [MasterSearch] and subscribes to all sentinels for completed failovers. Runs on the client's
/// event loop; the results may be read from any thread.
///
/// Source: Redis documentation, "High availability with Redis Sentinel", "Pub/Sub messages".
final class SentinelTopology implements Topology {

    private static final byte[][] ROLE = Utf8Args.encode("ROLE");
    private static final byte[][] SUBSCRIBE = Utf8Args.encode("SUBSCRIBE", "+switch-master");

    private final String masterName;
    private final List<Endpoint> sentinels;
    private final ConnectionSettings settings;
    private final Ports ports;
    private final LoopClock clock;
    private final RetryPolicy policy;
    private final RandomGenerator random;
    private final MasterSearch discovery;
    private final SharedConnections sentinelConnections;
    private final SharedConnections nodeConnections;
    private final CompletableFuture<Endpoint> discovered = new CompletableFuture<>();
    private final LongAdder refreshes = new LongAdder();
    private final List<Runnable> changeListeners = new ArrayList<>();
    private final Map<Endpoint, ListeningConnection> subscriptions = new LinkedHashMap<>();
    private final byte[][] getMasterCommand;
    private final byte[][] getReplicasCommand;
    private volatile @Nullable Endpoint master;
    private volatile List<Endpoint> replicas = List.of();
    private long discoveryDeadlineMillis;
    private boolean closed;

    /// @param settings the connection settings for the sentinels, which have their own users and
    ///   passwords
    /// @param nodeConnections the connections to masters
    SentinelTopology(
            String masterName,
            List<Endpoint> sentinels,
            ConnectionSettings settings,
            RetryPolicy policy,
            RandomGenerator random,
            Ports ports,
            SharedConnections nodeConnections) {
        this.masterName = masterName;
        this.sentinels = sentinels;
        this.settings = settings;
        this.policy = policy;
        this.random = random;
        this.ports = ports;
        this.nodeConnections = nodeConnections;
        clock = new LoopClock(ports.loop());
        discovery = new MasterSearch(sentinels, policy, random);
        sentinelConnections = new SharedConnections(settings, ports, false);
        getMasterCommand = Utf8Args.encode("SENTINEL", "GET-MASTER-ADDR-BY-NAME", masterName);
        getReplicasCommand = Utf8Args.encode("SENTINEL", "REPLICAS", masterName);
    }

    /// Starts discovery. Waits for a failover in progress for up to the time limit of a request.
    @Override
    public CompletionStage<Endpoint> discover() {
        discoveryDeadlineMillis = clock.nowMillis() + policy.limit().millis();
        for (var sentinel : sentinels) subscribe(sentinel, 0);
        refresh(null);
        return discovered;
    }

    @Override
    public Endpoint master(int slot) {
        var currentMaster = master;
        return currentMaster == null ? sentinels.getFirst() : currentMaster;
    }

    @Override
    public Endpoint anyMaster(@Nullable Endpoint excluded) {
        return master(Route.NO_SLOT);
    }

    @Override
    public List<Endpoint> replicas(int slot) {
        return replicas;
    }

    @Override
    public boolean contains(Endpoint endpoint) {
        return endpoint.equals(master) || replicas.contains(endpoint);
    }

    /// Does nothing, because the one master serves all slots.
    @Override
    public void updateSlot(int slot, Endpoint unused) {}

    @Override
    public void refresh(@Nullable Endpoint hint) {
        on(MasterSearch.Event.Wanted.WANTED);
    }

    @Override
    public void markUnresponsive(Endpoint endpoint) {}

    @Override
    public long refreshCount() {
        return refreshes.sum();
    }

    @Override
    public void addChangeListener(Runnable task) {
        changeListeners.add(task);
    }

    @Override
    public void removeChangeListener(Runnable task) {
        changeListeners.remove(task);
    }

    @Override
    public void close() {
        closed = true;
        changeListeners.clear();
        for (var subscription : subscriptions.values()) subscription.close();
        sentinelConnections.close();
    }

    private void on(MasterSearch.Event event) {
        if (closed) return;
        for (var effect : discovery.on(event, clock.nowMillis())) perform(effect);
    }

    private void perform(MasterSearch.Effect effect) {
        switch (effect) {
            case MasterSearch.Effect.Ask(Endpoint sentinel) -> querySentinel(sentinel);
            case MasterSearch.Effect.AskRole(Endpoint candidate) -> queryRole(candidate);
            case MasterSearch.Effect.WakeAt(long millis) -> {
                var _ = clock.wakeAt(millis, () -> on(MasterSearch.Event.Tick.TICK));
            }
            case MasterSearch.Effect.Use(Endpoint newMaster, List<Endpoint> usableReplicas) ->
                    setMaster(newMaster, usableReplicas);
            case MasterSearch.Effect.InVain(String reason, boolean masterUnknown) -> {
                if (masterUnknown || clock.nowMillis() >= discoveryDeadlineMillis)
                    discovered.completeExceptionally(
                            new RequestFailed(
                                    "no master named " + masterName + ": " + reason, false, 1));
            }
        }
    }

    private void setMaster(Endpoint newMaster, List<Endpoint> usableReplicas) {
        boolean changed = !newMaster.equals(master) || !usableReplicas.equals(replicas);
        master = newMaster;
        replicas = usableReplicas;
        if (changed) for (var task : List.copyOf(changeListeners)) task.run();
        discovered.complete(newMaster);
    }

    private void querySentinel(Endpoint sentinel) {
        refreshes.increment();
        sentinelConnections
                .to(sentinel)
                .thenCompose(connection -> querySentinel(connection, sentinel))
                .whenComplete((masterReply, failure) -> {
                    if (masterReply != null) on(masterReply);
                    else
                        on(
                                new MasterSearch.Event.NoAnswer(
                                        sentinel, failureMessage(failure, sentinel)));
                });
    }

    private CompletionStage<MasterSearch.Event> querySentinel(
            Connection connection, Endpoint sentinel) {
        return connection
                .send(getMasterCommand)
                .thenCombine(
                        connection.send(getReplicasCommand),
                        (masterReply, replicasReply) ->
                                masterReply instanceof Reply.Failure error
                                        ? new MasterSearch.Event.NoAnswer(
                                                sentinel, sentinel + " replied " + error.text())
                                        : new MasterSearch.Event.Named(
                                                sentinel,
                                                SentinelReplies.parseAddress(masterReply),
                                                SentinelReplies.parseUsableReplicas(
                                                        replicasReply)));
    }

    private void queryRole(Endpoint candidate) {
        nodeConnections
                .to(candidate)
                .thenCompose(connection -> connection.send(ROLE))
                .whenComplete((reply, failure) -> {
                    var role =
                            reply == null
                                    ? failureMessage(failure, candidate)
                                    : SentinelReplies.parseRole(reply);
                    on(new MasterSearch.Event.Role(candidate, role));
                });
    }

    private void subscribe(Endpoint sentinel, int retryCount) {
        if (closed) return;
        subscriptions.put(
                sentinel,
                ListeningConnection.open(
                        sentinel,
                        settings,
                        ports,
                        opened -> {
                            opened.send(SUBSCRIBE);
                            // Sentinels do not replay events that were published before we
                            // subscribed.
                            if (retryCount > 0) refresh(null);
                        },
                        this::onMessage,
                        _ -> {
                            long retryAtMillis =
                                    clock.nowMillis() + policy.pauseMillis(retryCount, random);
                            var _ =
                                    clock.wakeAt(
                                            retryAtMillis,
                                            () -> subscribe(sentinel, retryCount + 1));
                        }));
    }

    private void onMessage(Reply reply) {
        var items = ListeningConnection.pushItems(reply);
        if (items == null || items.size() != 3 || !items.getFirst().text().equals("message"))
            return;
        var newMaster = SentinelReplies.parseSwitchMaster(items.get(2).text(), masterName);
        if (newMaster != null) on(new MasterSearch.Event.Switched(newMaster));
    }

    private static String failureMessage(@Nullable Throwable failure, Endpoint node) {
        return String.valueOf(RoutedRequest.toConnectionFailure(failure, node).getMessage());
    }
}
