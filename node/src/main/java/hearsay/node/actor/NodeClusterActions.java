package hearsay.node.actor;

import hearsay.gossip.bus.Payload;
import hearsay.gossip.member.ReplicationStatus;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.Redirect;
import hearsay.gossip.version.Difference;
import hearsay.node.cluster.ClusterActions;
import hearsay.node.parts.NodeComponents;
import hearsay.node.resp.Bytes;
import hearsay.node.server.Blocked;
import hearsay.node.server.Pause;
import hearsay.node.server.Server;
import hearsay.node.slotmigration.SlotKeyDeleter;
import java.util.function.Consumer;

/// Applies the decisions of the cluster protocol to the rest of the node.
public final class NodeClusterActions implements ClusterActions {

    private final NodeComponents components;
    private final Server server;
    private final Consumer<String> abort;

    private boolean needsFullSync;

    /// @param abort stops the node with the given reason
    public NodeClusterActions(NodeComponents components, Consumer<String> abort) {
        this.components = components;
        server = components.server();
        this.abort = abort;
    }

    @Override
    public ReplicationStatus replicationStatus() {
        var replication = components.replication();
        var master = replication.master();
        if (master == null) return ReplicationStatus.master(replication.offset());
        return new ReplicationStatus(
                replication.reportedOffset(),
                master.isUp(),
                master.downSinceMillis(),
                master.lastIoMillis());
    }

    @Override
    public void replicateFrom(Address address) {
        updateSlotMigrations();
        var ip = address.ip();
        boolean tls = server.settings().tls().replication();
        int port = tls ? address.tlsPort() : address.port();
        if (server.settings().server().version().has(Difference.BLOCKED_CLIENTS_ARE_REDIRECTED))
            onRoutesChanged();
        if (needsFullSync) components.replication().replicateFromScratch(ip, port);
        else components.replication().replicateFrom(ip, port);
        needsFullSync = false;
    }

    @Override
    public void forgetOffset() {
        needsFullSync = true;
    }

    @Override
    public void becomeMaster() {
        components.replication().becomeMaster();
        var migrations = components.slotMigrations();
        if (migrations != null) migrations.abortMirrored("A failover occurred during slot import");
    }

    @Override
    public void checkKeys() {
        var membership = components.membership();
        if (membership == null || server.keyspaces().isEmpty()) return;
        var keyspaces = server.keyspaces();
        // The keys of an unfinished import are incomplete, and its job deletes them.
        var slots = keyspaces.slotsWithKeys().minus(keyspaces.importing().slots());
        membership.applyEffects(membership.member().adoptKeys(slots, server.nowMillis()));
    }

    @Override
    public void dropKeys(SlotSet slots) {
        updateSlotMigrations();
        SlotKeyDeleter.drop(server, slots);
    }

    private void updateSlotMigrations() {
        var migrations = components.slotMigrations();
        if (migrations != null) migrations.onTopologyChanged();
    }

    @Override
    public void dropAllKeys() {
        server.keyspaces().clear();
        server.dataset().observer().onDataDropped();
        server.dataset().resizeDeclared(0);
    }

    @Override
    public void pauseWrites(long untilMillis) {
        server.pause(Pause.Purpose.FAILOVER, Pause.Scope.WRITES, untilMillis);
    }

    @Override
    public boolean isDataStable() {
        return server.keyspaces().inFlight().isEmpty();
    }

    @Override
    public void resumeWrites() {
        server.unpause(Pause.Purpose.FAILOVER);
    }

    @Override
    public void publish(Payload channel, Payload message, boolean sharded) {
        var name = new Bytes(channel.bytes());
        var payload = message.bytes();
        if (sharded) {
            components.pubsub().publishSharded(name, payload, 0, payload.length);
        } else {
            components.pubsub().publish(name, payload, 0, payload.length);
        }
    }

    @Override
    public void onSlotsChanged(SlotSet slots) {
        updateSlotMigrations();
        components.pubsub().slotsChanged(slots);
    }

    @Override
    public void onRoutesChanged() {
        var membership = components.membership();
        if (membership == null) return;
        for (var session : server.blockedClients().all()) {
            if (!(session.blocked() instanceof Blocked.OnKeys wait)) continue;
            boolean readOnly = session.isReadOnly() && wait.readOnly();
            var redirect = membership.member().routeBlocked(wait.slot(), readOnly);
            if (redirect instanceof Redirect.Serve) continue;
            server.blockedClients().fail(session, redirect.error(session.link().isEncrypted()));
        }
    }

    @Override
    public void onSaveFailed(String reason) {
        abort.accept("Fatal: can't update cluster config file: " + reason);
    }
}
