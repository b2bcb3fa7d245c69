package hearsay.node.proxy;

import hearsay.node.fault.Timers;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A master and its replicas behind two fixed addresses, as managed services offer them. The
/// primary address leads to the master, and the reader address to a replica. Both only relay bytes,
/// so TLS passes through, and client faults and the command log remain the nodes' business.
///
/// The primary address moves in three cases:
///
/// - On [#failover], writes are paused until a replica has them all, so none is lost.
/// - If the master does not answer for `downAfterMillis`, the most advanced replica is promoted.
/// - If the master crashes, that replica is promoted at once, so that a master that restarts empty
///   cannot wipe it. The address still moves only after `downAfterMillis`.
///
/// Every other node is then made a replica of the new master, as soon as it answers. Everything but
/// [#status] must be called on the thread of the links and timers.
public final class ManagedPrimary {

    private static final long TICK_MILLIS = 50;

    /// Time for a replica to catch up in an ordered failover, which is otherwise abandoned.
    private static final long CATCH_UP_MILLIS = 5_000;

    /// @param nodes the initial master, then its replicas
    /// @param downAfterMillis the time without an answer after which the master is replaced
    /// @param oldConnections applies to automatic failovers
    /// @param user the user for the control connections; empty for the default user
    /// @param password the user's password; empty for none
    public record Config(
            List<NodeAddress> nodes,
            long downAfterMillis,
            OldConnections oldConnections,
            String user,
            String password) {

        public static final long MIN_DOWN_AFTER_MILLIS = 2 * TICK_MILLIS;

        public Config {
            nodes = List.copyOf(nodes);
            if (nodes.isEmpty())
                throw new IllegalArgumentException("nodes: expected at least the master");
            if (downAfterMillis < MIN_DOWN_AFTER_MILLIS) {
                throw new IllegalArgumentException(
                        "down-after: expected at least %sms, but was %sms"
                                .formatted(MIN_DOWN_AFTER_MILLIS, downAfterMillis));
            }
        }

        /// Omits the password.
        @Override
        public String toString() {
            return "Config[nodes=%s, downAfterMillis=%s, oldConnections=%s]"
                    .formatted(nodes, downAfterMillis, oldConnections);
        }
    }

    /// @param master the node behind the primary address
    /// @param syncedReplicas the replicas that answer and are in sync with it
    /// @param healthy true if the master answers, no failover is under way, and every other node
    ///   that answers is in sync
    /// @param failovers the number of times that the address has moved
    public record Status(
            NodeAddress master, List<NodeAddress> syncedReplicas, boolean healthy, int failovers) {}

    private sealed interface Phase {}

    private record Stable() implements Phase {}

    /// Writes are paused until a replica has caught up.
    private record CatchingUp(long deadlineMillis) implements Phase {}

    /// The master has failed, and the replicas have been asked for their offsets.
    private record Selecting(long moveAtMillis) implements Phase {}

    private record Promoting(NodeMonitor candidate, long moveAtMillis) implements Phase {}

    /// A failover that a caller has asked for.
    private record Order(OldConnections oldConnections, CompletableFuture<NodeAddress> result) {}

    private final Config config;
    private final Links clientLinks;
    private final Timers timers;
    private final Consumer<String> eventLog;
    private final List<NodeMonitor> nodes;
    private final RelayListener primary;
    private final RelayListener reader;

    /// Connections that the master has closed and whose clients do not know yet.
    private final List<Relay> closedByMaster = new ArrayList<>();

    private NodeMonitor master;
    private Phase phase = new Stable();
    private @Nullable Order order;
    private long nowMillis;
    private int failovers;
    private int readerConnections;
    private boolean isStopped;
    private volatile Status status;
    private volatile Runnable statusListener = () -> {};

    /// @param clientLinks opens the connections that carry the clients' bytes
    /// @param controlLinks opens the connections for health checks and orders
    /// @param eventLog receives a line for each step of a failover, after [#status] shows it
    /// @throws IllegalArgumentException if the links cannot treat old connections as configured
    public ManagedPrimary(
            Config config,
            Links clientLinks,
            Links controlLinks,
            Timers timers,
            Consumer<String> eventLog) {
        this.config = config;
        this.clientLinks = clientLinks;
        var refusal = findRefusal(config.oldConnections());
        if (refusal.isPresent()) throw new IllegalArgumentException(refusal.get());
        this.timers = timers;
        this.eventLog = eventLog;
        var context =
                new NodeMonitor.Context(
                        controlLinks,
                        config.user(),
                        config.password(),
                        config.downAfterMillis(),
                        eventLog,
                        () -> timers.schedule(0, this::step));
        nodes = config.nodes().stream().map(address -> new NodeMonitor(address, context)).toList();
        master = nodes.getFirst();
        primary = new RelayListener(clientLinks, timers, this::routeWriter, this::onMasterClosed);
        reader = new RelayListener(clientLinks, timers, this::routeReader, Relay::close);
        status = new Status(master.address(), List.of(), false, 0);
    }

    public void start() {
        tick();
    }

    /// Stops monitoring and closes all connections.
    public void stop() {
        isStopped = true;
        nodes.forEach(NodeMonitor::disconnect);
        allRelays().forEach(Relay::close);
        failOrder("the managed primary has been stopped");
    }

    public LinkListener primaryListener() {
        return primary;
    }

    public LinkListener readerListener() {
        return reader;
    }

    /// Returns the current state. May be called on any thread.
    public Status status() {
        return status;
    }

    /// Sets a listener that runs after each change of [#status]. May be called on any thread.
    public void onStatusChange(Runnable listener) {
        statusListener = listener;
    }

    /// Returns the node that serves an open connection, or null if there is none from that
    /// `ip:port`.
    public @Nullable NodeAddress backendOf(String clientAddress) {
        return allRelays()
                .filter(relay -> relay.clientAddress().equals(clientAddress))
                .map(Relay::serverAddress)
                .findFirst()
                .orElse(null);
    }

    private Stream<Relay> allRelays() {
        return Stream.concat(primary.relays().stream(), reader.relays().stream());
    }

    /// Moves the primary address to a replica. No write is lost unless the master has failed.
    ///
    /// @return the new master, once the address has moved; or an [IllegalStateException]
    public CompletableFuture<NodeAddress> failover(OldConnections oldConnections) {
        var result = new CompletableFuture<NodeAddress>();
        var refusal = findRefusal(oldConnections);
        if (refusal.isPresent()) {
            result.completeExceptionally(new IllegalStateException(refusal.get()));
        } else if (isStopped) {
            result.completeExceptionally(
                    new IllegalStateException("the managed primary has been stopped"));
        } else if (!(phase instanceof Stable)) {
            result.completeExceptionally(
                    new IllegalStateException("a failover is already under way"));
        } else if (candidates().isEmpty()) {
            result.completeExceptionally(
                    new IllegalStateException(
                            "no running replica has a copy of the master's data"));
        } else {
            order = new Order(oldConnections, result);
            long pauseMillis = 2 * CATCH_UP_MILLIS + config.downAfterMillis();
            master.order("CLIENT", "PAUSE", Long.toString(pauseMillis), "WRITE");
            candidates().forEach(NodeMonitor::refresh);
            enter(new CatchingUp(nowMillis + CATCH_UP_MILLIS), "failover ordered");
        }
        return result;
    }

    private Optional<String> findRefusal(OldConnections oldConnections) {
        try {
            if (oldConnections == OldConnections.DROPPED) clientLinks.checkCanDropPackets();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(
                    "old-connections = dropped does not work here: %s; use silent instead"
                            .formatted(e.getMessage()));
        }
    }

    private Optional<NodeAddress> routeWriter() {
        // A master that has restarted may have lost its data, and is about to be replaced.
        boolean isUnfit = master.hasCrashed() && !(phase instanceof Stable);
        return isStopped || isUnfit ? Optional.empty() : Optional.of(master.address());
    }

    /// Chooses the replicas in turn, or the master if none can serve.
    private Optional<NodeAddress> routeReader() {
        var replicas = candidates();
        if (isStopped || replicas.isEmpty()) return routeWriter();
        readerConnections = (readerConnections + 1) % replicas.size();
        return Optional.of(replicas.get(readerConnections).address());
    }

    /// Handles a connection that its node has closed. If old connections go silent, the client must
    /// not learn of a crash, so it is disconnected only once the master proves to be alive.
    private void onMasterClosed(Relay relay) {
        boolean drops = config.oldConnections() == OldConnections.DROPPED;
        if ((!drops && config.oldConnections() != OldConnections.SILENT)
                || !relay.serverAddress().equals(master.address())) {
            relay.close();
            return;
        }
        if (drops) dropPackets(relay);
        else relay.silence();
        closedByMaster.add(relay);
        master.refresh();
    }

    /// A connection whose packets cannot be dropped stays silent, and fails an ordered failover, so
    /// that no test takes it for a dead host.
    private void dropPackets(Relay relay) {
        try {
            relay.dropPackets();
        } catch (IOException e) {
            String problem =
                    "cannot drop the packets of %s: %s"
                            .formatted(relay.clientAddress(), e.getMessage());
            eventLog.accept(problem);
            failOrder(problem);
        }
    }

    private void tick() {
        if (isStopped) return;
        nowMillis += TICK_MILLIS;
        for (var node : nodes) node.tick(TICK_MILLIS);
        step();
        timers.schedule(TICK_MILLIS * 1_000_000, this::tick);
    }

    private void step() {
        if (isStopped) return;
        switch (phase) {
            case Stable _ -> supervise();
            case CatchingUp(long deadlineMillis) -> awaitCatchUp(deadlineMillis);
            case Selecting(long moveAtMillis) -> select(moveAtMillis);
            case Promoting(var candidate, long moveAtMillis) ->
                    awaitPromotion(candidate, moveAtMillis);
        }
        publishStatus();
    }

    private void supervise() {
        if (hasMasterFailed() && !candidates().isEmpty()) {
            beginSelecting();
            return;
        }
        if (!master.isCurrent()) return;
        if (!master.hasCrashed()) closedByMaster.forEach(Relay::close);
        closedByMaster.clear();
        // Without a candidate, a master that has come back keeps its role.
        master.acknowledgeCrash();
        if (!master.isMaster()) master.order("REPLICAOF", "NO", "ONE");
        else for (var node : nodes) if (!isMaster(node) && node.isCurrent()) superviseReplica(node);
    }

    private void superviseReplica(NodeMonitor node) {
        var address = master.address();
        node.acknowledgeCrash();
        if (!node.follows(address)) {
            // A node that has been a master may have writes that the group does not.
            if (node.isMaster()) node.setSynced(false);
            node.order("REPLICAOF", address.host(), Integer.toString(address.port()));
            node.order("CLIENT", "UNPAUSE");
            return;
        }
        if (node.isInSyncWith(address)) node.setSynced(true);
        for (var relay : relaysTo(node)) relay.setHeld(false);
    }

    private boolean hasMasterFailed() {
        return master.hasCrashed() || !master.isResponsive();
    }

    private void beginSelecting() {
        candidates().forEach(NodeMonitor::refresh);
        long remainingMillis = order == null ? config.downAfterMillis() - master.silentMillis() : 0;
        var reason = master.hasCrashed() ? " has crashed" : " does not answer";
        enter(new Selecting(nowMillis + remainingMillis), "master " + master.address() + reason);
    }

    private void awaitCatchUp(long deadlineMillis) {
        var best = bestCandidate().orElse(null);
        if (hasMasterFailed()) beginSelecting();
        else if (best != null && master.isCurrent() && best.offset() >= master.offset())
            promote(best, nowMillis);
        else if (nowMillis >= deadlineMillis)
            abandon("no replica has caught up within " + CATCH_UP_MILLIS + " ms");
    }

    private void select(long moveAtMillis) {
        if (!candidates().stream().allMatch(NodeMonitor::isCurrent)) return;
        bestCandidate()
                .ifPresentOrElse(
                        best -> promote(best, moveAtMillis), () -> abandon("no replica answers"));
    }

    private void promote(NodeMonitor candidate, long moveAtMillis) {
        candidate.order("REPLICAOF", "NO", "ONE");
        enter(new Promoting(candidate, moveAtMillis), "promoting " + candidate.address());
    }

    private void awaitPromotion(NodeMonitor candidate, long moveAtMillis) {
        if (!candidate.isResponsive() || !candidate.hasSynced())
            abandon(candidate.address() + " failed during its promotion");
        else if (candidate.isCurrent() && !candidate.isMaster())
            abandon(candidate.address() + " refused its promotion");
        else if (candidate.isCurrent() && nowMillis >= moveAtMillis) moveAddressTo(candidate);
    }

    private void moveAddressTo(NodeMonitor newMaster) {
        var finished = order;
        var oldConnections = finished == null ? config.oldConnections() : finished.oldConnections();
        var oldMaster = master;
        master = newMaster;
        newMaster.acknowledgeCrash();
        oldMaster.setSynced(false);
        failovers++;
        closedByMaster.clear();
        for (var relay : relaysTo(oldMaster)) {
            switch (oldConnections) {
                case CLOSE -> relay.close();
                case SILENT -> relay.silence();
                case DROPPED -> dropPackets(relay);
                // Until the old master has been demoted, it would accept writes.
                case READONLY -> relay.setHeld(true);
            }
        }
        order = null;
        enter(
                new Stable(),
                "the primary address has moved from %s to %s (old connections: %s)"
                        .formatted(
                                oldMaster.address(), master.address(), oldConnections.keyword()));
        supervise();
        if (finished != null) finished.result().complete(master.address());
    }

    private void abandon(String reason) {
        if (order != null) master.order("CLIENT", "UNPAUSE");
        enter(new Stable(), "failover abandoned: " + reason);
        failOrder(reason);
    }

    private void failOrder(String reason) {
        var failed = order;
        order = null;
        if (failed != null)
            failed.result().completeExceptionally(new IllegalStateException(reason));
    }

    private void enter(Phase next, String event) {
        phase = next;
        publishStatus();
        eventLog.accept(event);
    }

    private void publishStatus() {
        var address = master.address();
        var others = nodes.stream().filter(node -> !isMaster(node) && node.isResponsive()).toList();
        var synced =
                others.stream()
                        .filter(node -> node.hasSynced() && node.isInSyncWith(address))
                        .map(NodeMonitor::address)
                        .toList();
        boolean isHealthy =
                phase instanceof Stable
                        && !hasMasterFailed()
                        && master.isMaster()
                        && synced.size() == others.size();
        var current = new Status(address, synced, isHealthy, failovers);
        if (current.equals(status)) return;
        status = current;
        statusListener.run();
    }

    private boolean isMaster(NodeMonitor node) {
        return Objects.equals(node, master);
    }

    private List<NodeMonitor> candidates() {
        return nodes.stream()
                .filter(node -> !isMaster(node) && node.isResponsive() && node.hasSynced())
                .toList();
    }

    /// Returns the candidate with the highest offset, or the first of several.
    private Optional<NodeMonitor> bestCandidate() {
        return candidates().stream()
                .filter(NodeMonitor::isCurrent)
                .max(Comparator.comparingLong(NodeMonitor::offset));
    }

    private List<Relay> relaysTo(NodeMonitor node) {
        return primary.relays().stream()
                .filter(relay -> relay.serverAddress().equals(node.address()))
                .toList();
    }
}
