package hearsay.node.replication;

import hearsay.gossip.version.Difference;
import hearsay.node.config.HostPort;
import hearsay.node.config.ReplicationSettings;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Server;
import org.jspecify.annotations.Nullable;

/// This node's replication role, master or replica of a given node, and the effects of role changes
/// on the node and its clients.
final class NodeRole {

    private final Server server;
    private final Replicas replicas;
    private final ReplicationStream stream;
    private final ReplicationFeed feed;
    private final DatasetReplacement replacement;
    private final OffsetWaiters offsetWaiters;
    private final CoordinatedFailover failover;
    private final Runnable onCommandsExecuted;
    private @Nullable MasterLink master;

    /// Whether the node is a replica that does not know its master's address yet, as after a
    /// restart in cluster mode.
    private boolean isAwaitingMaster;

    /// @param onCommandsExecuted called after all commands received from the master so far have
    ///   been executed
    NodeRole(
            Server server,
            Replicas replicas,
            ReplicationFeed feed,
            DatasetReplacement replacement,
            OffsetWaiters offsetWaiters,
            CoordinatedFailover failover,
            Runnable onCommandsExecuted) {
        this.server = server;
        this.replicas = replicas;
        this.feed = feed;
        this.replacement = replacement;
        this.offsetWaiters = offsetWaiters;
        this.failover = failover;
        this.onCommandsExecuted = onCommandsExecuted;
        stream = replicas.stream();
    }

    boolean isMaster() {
        return master == null && !isAwaitingMaster;
    }

    /// Returns the link to the master, or null if there is none.
    @Nullable MasterLink master() {
        return master;
    }

    private ReplicationSettings settings() {
        return server.settings().replication();
    }

    /// Assumes the role configured in redis.conf or nodes.conf.
    ///
    /// @param isReplicaInCluster true if nodes.conf marks the node as a replica; the cluster
    ///   supplies the master later
    void begin(boolean isReplicaInCluster) {
        settings().master().ifPresent(address -> setMaster(address.host(), address.port(), false));
        isAwaitingMaster = isReplicaInCluster;
        updateConditions();
        server.updateExpiryMode();
    }

    /// Starts replicating from a master, with a partial resync if possible. Reconnects if it is
    /// already this node's master.
    void replicateFrom(String host, int port) {
        setMaster(host, port, true).connect();
    }

    void replicateFromScratch(String host, int port) {
        // Valkey discards the offset only if the link is up. An offset cached after an earlier
        // disconnect is kept.
        boolean keepsOffset = master != null && !master.isUp();
        var link = setMaster(host, port, false);
        if (!keepsOffset) stream.setResumable(false);
        link.connect();
    }

    /// @param canResume true if the local data matches an offset of the stream, so that a partial
    ///   resync is possible
    private MasterLink setMaster(String host, int port, boolean canResume) {
        var previous = master;
        boolean wasMaster = previous == null;
        var history = new MasterLinkStatistics(0, 0);
        if (previous != null) {
            long now = server.nowMillis();
            long downSince = previous.isUp() ? now : previous.downSinceMillis();
            long previousDownMillis =
                    downSince == 0 ? 0 : previous.statistics().downMillis(downSince);
            history = new MasterLinkStatistics(previousDownMillis, downSince);
        }
        if (previous != null) previous.disconnect();
        var version = server.settings().server().version();
        // In a cluster, Valkey 9 has redirected the clients that wait for keys, and lets others
        // wait. In a FAILOVER, it keeps all of them until the target has taken over.
        boolean keepsClients =
                server.settings().cluster().enabled() || failover.isRequestingPromotion();
        if (!keepsClients || !version.has(Difference.BLOCKED_CLIENTS_ARE_REDIRECTED))
            offsetWaiters.unblockOnDemotion(new HostPort(host, port), version);
        if (wasMaster) {
            stream.setResumable(canResume);
            if (canResume) {
                server.log()
                        .notice(
                                "Before turning into a replica, using my own master parameters to synthesize a cached master: I may be able to synchronize with the new master with just a partial transfer.");
            }
            stream.saveSelectedDatabase(0);
        }
        var link =
                new MasterLink(
                        server,
                        host,
                        port,
                        history,
                        replicas,
                        replacement,
                        failover,
                        new MasterLinkListener());
        master = link;
        isAwaitingMaster = false;
        feed.updateSubscription();
        updateConditions();
        server.updateExpiryMode();
        return link;
    }

    /// Promotes this node to master. Replicas of the same former master can partially resync with
    /// it.
    void becomeMaster() {
        if (isMaster()) return;
        if (master != null) master.disconnect();
        master = null;
        isAwaitingMaster = false;
        stream.shiftReplicationId();
        var history = stream.history();
        server.log()
                .notice(
                        "Setting secondary replication ID to %s, valid up to offset: %s. New replication ID is %s"
                                .formatted(
                                        history.secondId(), history.secondOffset(), history.id()));
        replicas.disconnectAll();
        replicas.resetBacklogTtl(server.nowMillis());
        feed.updateSubscription();
        updateConditions();
        server.updateExpiryMode();
        replacement.abort();
    }

    /// Updates the server conditions that reject certain commands.
    void updateConditions() {
        var now = settings();
        var link = master;
        boolean isReplica = !isMaster();
        boolean isStale = isReplica && (link == null || !link.isUp());
        boolean tooFewReplicas =
                !isReplica
                        && now.minReplicasToWrite() > 0
                        && now.minReplicasMaxLagSeconds() > 0
                        && replicas.goodCount() < now.minReplicasToWrite();
        var conditions = server.conditions();
        conditions.set(Condition.REPLICA, isReplica);
        conditions.set(Condition.READ_ONLY, isReplica && now.readOnly());
        conditions.set(Condition.STALE, isStale && !now.serveStaleData());
        conditions.set(Condition.TOO_FEW_REPLICAS, tooFewReplicas);
        conditions.set(Condition.REPLACING_DATA, link != null && link.isAsyncLoading());
    }

    private final class MasterLinkListener implements MasterLink.Listener {

        @Override
        public void onStateChanged() {
            updateConditions();
        }

        @Override
        public void onCommandsExecuted() {
            onCommandsExecuted.run();
        }
    }
}
