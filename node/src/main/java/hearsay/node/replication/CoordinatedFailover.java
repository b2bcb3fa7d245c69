package hearsay.node.replication;

import hearsay.node.config.HostPort;
import hearsay.node.server.Conditions.Condition;
import hearsay.node.server.Pause;
import hearsay.node.server.Server;
import org.jspecify.annotations.Nullable;

/// Implements FAILOVER: a master hands its role to one of its replicas without losing writes.
///
/// ```
/// Idle ──→ Syncing ──a replica has caught up──→ Promoting ──accepted──→ Idle, as its replica
///            │                                     │
///            └── timeout, ABORT ──→ Idle           └── refused, ABORT ──→ Idle, as master
/// ```
///
/// Writes are paused throughout. Afterwards they are either executed here or rejected as on any
/// replica. The replica is promoted with `PSYNC id offset FAILOVER`, so this node is already a
/// replica when the other becomes a master. If the reply is lost, the new master refuses the next
/// attempt and there are two masters, as in Redis.
///
/// With FORCE, the replica is promoted after the timeout even if it has not caught up.
///
/// Source: Redis documentation of FAILOVER.
public final class CoordinatedFailover {

    public static final String CLUSTER_MODE_ERROR =
            "ERR FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command instead.";

    /// Queries and changes this node's replication role.
    interface Role {

        boolean isMaster();

        void replicate(HostPort master);

        /// Called when the target has become the master.
        void onHandedOver(HostPort master);

        void becomeMaster();
    }

    private sealed interface Phase {
        record Idle() implements Phase {}

        /// @param target the replica to promote, or null for the first that catches up
        /// @param deadlineMillis Unix time in milliseconds, 0 for none
        record Syncing(@Nullable HostPort target, long deadlineMillis, boolean force)
                implements Phase {}

        record Promoting(HostPort target) implements Phase {}
    }

    private static final Phase IDLE = new Phase.Idle();

    private final Server server;
    private final Replicas replicas;
    private final Role role;
    private Phase phase = IDLE;

    CoordinatedFailover(Server server, Replicas replicas, Role role) {
        this.server = server;
        this.replicas = replicas;
        this.role = role;
    }

    /// Returns whether a failover is in progress.
    public boolean isRunning() {
        return phase != IDLE;
    }

    /// Returns whether the promotion request is about to be sent or awaits its reply.
    boolean isRequestingPromotion() {
        return phase instanceof Phase.Promoting;
    }

    /// Returns whether the failover is syncing with no deadline, and so may outlast the replicas'
    /// timeout for their master.
    boolean isSyncingWithoutDeadline() {
        return phase instanceof Phase.Syncing syncing && syncing.deadlineMillis() == 0;
    }

    /// Returns the state's name for INFO.
    String stateName() {
        return switch (phase) {
            case Phase.Idle _ -> "no-failover";
            case Phase.Syncing _ -> "waiting-for-sync";
            case Phase.Promoting _ -> "failover-in-progress";
        };
    }

    /// Starts a failover.
    ///
    /// @param target null for any replica
    /// @param timeoutMillis 0 for none
    /// @param force true to promote the target after the timeout instead of aborting
    /// @return an error reply, or null if the failover has started
    public @Nullable String begin(@Nullable HostPort target, long timeoutMillis, boolean force) {
        var error = validate(target, timeoutMillis, force);
        if (error != null) return error;
        server.log().notice("FAILOVER requested to " + describe(target) + ".");
        long deadline = timeoutMillis == 0 ? 0 : server.nowMillis() + timeoutMillis;
        phase = new Phase.Syncing(target, deadline < 0 ? Long.MAX_VALUE : deadline, force);
        // Request acknowledgements now, because none are requested while writes are paused.
        replicas.requestAcksNow();
        server.pause(Pause.Purpose.FAILOVER, Pause.Scope.WRITES, Long.MAX_VALUE);
        return null;
    }

    private @Nullable String validate(
            @Nullable HostPort target, long timeoutMillis, boolean force) {
        if (isRunning()) return "ERR FAILOVER already in progress.";
        if (!role.isMaster()) return "ERR FAILOVER is not valid when server is a replica.";
        if (replicas.count() == 0) return "ERR FAILOVER requires connected replicas.";
        if (force && (timeoutMillis == 0 || target == null)) {
            return "ERR FAILOVER with force option requires both a timeout and target HOST and IP.";
        }
        if (target == null) return null;
        var replica = find(target);
        if (replica == null) return "ERR FAILOVER target HOST and PORT is not a replica.";
        return replica.isOnline() ? null : "ERR FAILOVER target replica is not online.";
    }

    /// Implements FAILOVER ABORT.
    ///
    /// @return an error reply, or null on success
    public @Nullable String abort() {
        if (!isRunning()) return "ERR No failover in progress.";
        abort("Failover manually aborted");
        return null;
    }

    private void abort(String reason) {
        var previous = phase;
        var target =
                switch (previous) {
                    case Phase.Idle _ -> null;
                    case Phase.Syncing syncing -> syncing.target();
                    case Phase.Promoting promoting -> promoting.target();
                };
        server.log().notice("FAILOVER to " + describe(target) + " aborted: " + reason);
        phase = IDLE;
        if (previous instanceof Phase.Promoting) role.becomeMaster();
        server.unpause(Pause.Purpose.FAILOVER);
    }

    /// Checks whether a replica has caught up or the deadline has passed. Must be called at the end
    /// of each turn.
    void checkProgress() {
        if (!(phase instanceof Phase.Syncing syncing)) return;
        boolean timedOut =
                syncing.deadlineMillis() != 0 && syncing.deadlineMillis() <= server.nowMillis();
        if (timedOut && !syncing.force()) {
            abort("Replica never caught up before timeout");
            return;
        }
        if (!isSafeToHandOver()) return;
        var target = syncing.target();
        if (timedOut && target != null) {
            server.log().notice("FAILOVER to " + target + " time out exceeded, failing over.");
            requestPromotion(target);
            return;
        }
        var replica = findSynced(target);
        if (replica == null) return;
        var resolvedTarget = target == null ? addressOf(replica) : target;
        server.log().notice("Failover target " + resolvedTarget + " is synced, failing over.");
        requestPromotion(resolvedTarget);
    }

    /// Returns whether it is safe to hand over: no script is half executed, and no key is being
    /// migrated, which could leave it on both nodes.
    private boolean isSafeToHandOver() {
        return !server.conditions().isSet(Condition.BUSY)
                && server.keyspaces().inFlight().isEmpty();
    }

    private void requestPromotion(HostPort target) {
        phase = new Phase.Promoting(target);
        role.replicate(target);
    }

    /// Completes the failover: the target is now a master, and this node is its replica.
    void onAccepted() {
        if (!(phase instanceof Phase.Promoting(HostPort target))) return;
        phase = IDLE;
        role.onHandedOver(target);
        server.unpause(Pause.Purpose.FAILOVER);
    }

    void onRefused() {
        if (isRequestingPromotion()) abort("Failover target rejected psync request");
    }

    private @Nullable Replica findSynced(@Nullable HostPort target) {
        long offset = replicas.stream().offset();
        for (var replica : replicas.all()) {
            boolean isCandidate = target == null || hasAddress(replica, target);
            if (isCandidate && replica.isOnline() && replica.acknowledgedOffset == offset) {
                return replica;
            }
        }
        return null;
    }

    private @Nullable Replica find(HostPort target) {
        for (var replica : replicas.all()) if (hasAddress(replica, target)) return replica;
        return null;
    }

    private static boolean hasAddress(Replica replica, HostPort target) {
        return replica.listeningPort == target.port()
                && replica.address().equalsIgnoreCase(target.host());
    }

    private static HostPort addressOf(Replica replica) {
        return new HostPort(replica.address(), replica.listeningPort);
    }

    private static String describe(@Nullable HostPort target) {
        return target == null ? "any replica" : target.toString();
    }
}
