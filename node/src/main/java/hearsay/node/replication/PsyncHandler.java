package hearsay.node.replication;

import hearsay.node.server.Server;
import hearsay.node.server.Session;
import org.jspecify.annotations.Nullable;

/// PSYNC and SYNC: turns a client into a replica of this node. The replica receives the missing
/// part of the stream if it is still in the backlog, and a full snapshot otherwise.
///
/// Source: Redis documentation of replication, "Replication ID explained".
public final class PsyncHandler {

    private final Server server;
    private final Replicas replicas;
    private final ReplicationStream stream;
    private final ReplicationFeed feed;
    private final NodeRole role;
    private final CoordinatedFailover failover;

    PsyncHandler(
            Server server,
            Replicas replicas,
            ReplicationFeed feed,
            NodeRole role,
            CoordinatedFailover failover) {
        this.server = server;
        this.replicas = replicas;
        this.feed = feed;
        this.role = role;
        this.failover = failover;
        stream = replicas.stream();
    }

    /// Accepts a session as a replica.
    ///
    /// @param replicationId the replica's replication ID, or null if it cannot resume
    /// @param requestedOffset the offset of the first byte that the replica lacks
    /// @return an error reply, or null if the sync has started and will send its own reply
    public @Nullable String acceptReplica(
            Session session, @Nullable String replicationId, long requestedOffset) {
        if (session.isReplica()) return null;
        if (failover.isRunning()) return "NOMASTERLINK Can't SYNC while failing over";
        var master = role.master();
        if (!role.isMaster() && (master == null || !master.isUp())) {
            return "NOMASTERLINK Can't SYNC while not connected with my master";
        }
        if (session.replies().length() > 0) {
            return "ERR SYNC and PSYNC are invalid with pending output";
        }
        var replica = replicas.of(session);
        if ((replica.withoutKeys || replica.isSnapshotConnection) && !replica.supportsEof) {
            return "ERR Filtered replica requires EOF capability";
        }
        server.log().notice("Replica " + replica.name() + " asks for synchronization");
        replica.usesLegacySync = replicationId == null;
        if (replicationId != null && canContinue(replica, replicationId, requestedOffset)) {
            server.statistics().partialSyncsAccepted++;
            server.log()
                    .notice(
                            "Partial resynchronization request from %s accepted. Sending %s bytes of backlog starting from offset %s."
                                    .formatted(
                                            replica.name(),
                                            stream.offset() + 1 - requestedOffset,
                                            requestedOffset));
            replicas.continueFrom(replica, requestedOffset);
            return null;
        }
        if (replicationId != null && !replicationId.startsWith("?")) {
            server.statistics().partialSyncsRefused++;
        }
        if (replicationId != null && replica.supportsDualChannel) {
            server.log()
                    .notice(
                            "Dual channel replication: Replica %s is capable of dual channel synchronization, and partial sync isn't possible. Full sync will continue with dedicated RDB channel."
                                    .formatted(replica.name()));
            Replicas.send(replica, "+DUALCHANNELSYNC\r\n");
            return null;
        }
        server.statistics().fullSyncs++;
        if (replicas.count() == 0) feed.ensureBacklog();
        replicas.waitForSnapshot(replica);
        return null;
    }

    private boolean canContinue(Replica replica, String id, long requestedOffset) {
        var history = stream.history();
        if (!history.canContinue(id, requestedOffset)) {
            server.log().notice(rejectionMessage(replica, id, requestedOffset));
            return false;
        }
        var backlog = stream.backlog();
        long declaredBytes =
                replicas.psyncWaits().contains(replica.snapshotClientId)
                        ? 0
                        : replicas.declaredWrites().bytesAfter(requestedOffset - 1);
        if (backlog != null
                && backlog.contains(requestedOffset)
                && declaredBytes <= server.settings().replication().backlogSize()) return true;
        server.log()
                .notice(
                        "Unable to partial resync with replica %s for lack of backlog (Replica request was: %s)."
                                .formatted(replica.name(), requestedOffset));
        if (requestedOffset > stream.offset()) {
            server.log()
                    .warning(
                            "Warning: replica %s tried to PSYNC with an offset that is greater than the master replication offset."
                                    .formatted(replica.name()));
        }
        return false;
    }

    /// Returns the log message that explains why the replica's history cannot be continued.
    private String rejectionMessage(Replica replica, String id, long requestedOffset) {
        var history = stream.history();
        if (id.startsWith("?")) return "Full resync requested by replica " + replica.name();
        if (id.equalsIgnoreCase(history.secondId())) {
            return "Partial resynchronization not accepted: Requested offset for second ID was %s, but I can reply up to %s"
                    .formatted(requestedOffset, history.secondOffset());
        }
        return "Partial resynchronization not accepted: Replication ID mismatch (Replica asked for '%s', my replication IDs are '%s' and '%s')"
                .formatted(id, history.id(), history.secondId());
    }

    /// Implements `PSYNC id offset FAILOVER`: a master promotes this fully synced replica and will
    /// then replicate from it.
    ///
    /// @param id the replication ID that both nodes share
    /// @return an error reply, or null if this node is now a master
    public @Nullable String acceptFailover(String id) {
        server.log().notice("Failover request received for replid " + id + ".");
        if (server.isClusterEnabled()) return CoordinatedFailover.CLUSTER_MODE_ERROR;
        if (role.isMaster()) return "ERR PSYNC FAILOVER can't be sent to a master.";
        if (!id.equalsIgnoreCase(stream.history().id())) {
            return "ERR PSYNC FAILOVER replid must match my replid.";
        }
        role.becomeMaster();
        server.settings().assign("replicaof", "no", "one");
        return null;
    }
}
