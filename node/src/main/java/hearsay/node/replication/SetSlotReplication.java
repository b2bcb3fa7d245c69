package hearsay.node.replication;

import hearsay.gossip.member.SetSlot;
import hearsay.gossip.version.Difference;
import hearsay.node.cluster.Membership;
import hearsay.node.config.Settings;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Blocked;
import hearsay.node.server.BlockedClients;
import hearsay.node.server.Pause;
import hearsay.node.server.Session;
import hearsay.node.server.TurnClock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Replicates CLUSTER SETSLOT from a master to its replicas.
///
/// Gossip does not carry which slots are open. If only the master knew, a replica promoted during a
/// migration would not know that part of a slot is elsewhere. The command is therefore put into the
/// stream among client commands, so that a replica that has any migrated key has also seen it.
///
/// The master waits for its replicas only where losing the command with the master would go
/// unnoticed: when the master is assigned a slot. The source deletes none of its own state before
/// that. If the replicas do not acknowledge in time, the command has no local effect and the
/// operator gets an error.
///
/// Only replicas that sent `REPLCONF capa setslot` support this; a real redis-server would reply
/// with an error. If any replica lacks support, none receives the command. If no replica is
/// connected, the command still goes into the backlog, for a replica that reconnects, unless the
/// last replica lacked support.
///
/// That is [Difference#SETSLOT_REACHES_REPLICAS], which no real Redis has. Valkey has
/// [Difference#SETSLOT_WAITS_FOR_REPLICAS] instead: one online replica that supports the command is
/// enough to send it to all, and the master waits before every command.
public final class SetSlotReplication {

    private static final long VALKEY_TIMEOUT_MILLIS = 2_000;

    /// Longer than Valkey's, which is too short on an overloaded machine: redis-cli aborts a
    /// reshard on a timeout.
    private static final long TIMEOUT_MILLIS = 10_000;

    private final Settings settings;
    private final Replicas replicas;
    private final BlockedClients blockedClients;
    private final TurnClock clock;
    private final Pause pause;
    private final BooleanSupplier isMaster;
    private final Consumer<Arguments> stream;
    private @Nullable Membership membership;

    /// Whether a replica has joined that has not yet been sent the open slots.
    private boolean resendPending;

    /// @param stream appends a command to the replication stream
    SetSlotReplication(
            Settings settings,
            Replicas replicas,
            BlockedClients blockedClients,
            TurnClock clock,
            Pause pause,
            BooleanSupplier isMaster,
            Consumer<Arguments> stream) {
        this.settings = settings;
        this.replicas = replicas;
        this.blockedClients = blockedClients;
        this.clock = clock;
        this.pause = pause;
        this.isMaster = isMaster;
        this.stream = stream;
    }

    /// Attaches the cluster membership, which enables slot commands.
    void attach(Membership newMembership) {
        membership = newMembership;
    }

    /// Returns whether slot commands are replicated: there is a replica to notify first, or one
    /// that may reconnect.
    public boolean isReplicated() {
        if (!isMaster.getAsBoolean()) return false;
        return alwaysWaits()
                ? replicas.countOnlineWithSetSlot() > 0
                : replicas.stream().backlog() != null && replicas.allSupportSetSlot();
    }

    private boolean alwaysWaits() {
        return settings.server().version().has(Difference.SETSLOT_WAITS_FOR_REPLICAS);
    }

    /// Returns whether slot commands must wait. While a manual failover waits for a replica to
    /// catch up, nothing may be appended to the stream, not even a PING.
    public boolean mustWait() {
        return pause.scope(Pause.Purpose.FAILOVER) != Pause.Scope.NONE;
    }

    /// Replicates a command and runs `localEffect`, either immediately or after the replicas have
    /// acknowledged, blocking the session meanwhile. Never blocks inside a transaction.
    public void replicate(Session session, SetSlot command, Runnable localEffect) {
        propagate(command);
        int onlineCount = replicas.countOnlineWithSetSlot();
        if (onlineCount == 0 || session.transaction() != null || !requiresAck(command)) {
            localEffect.run();
            return;
        }
        long defaultTimeout = alwaysWaits() ? VALKEY_TIMEOUT_MILLIS : TIMEOUT_MILLIS;
        long timeout =
                command.timeoutMillis() == SetSlot.NO_TIMEOUT_GIVEN
                        ? defaultTimeout
                        : command.timeoutMillis();
        long deadline = timeout == 0 ? Blocked.NO_DEADLINE : clock.nowMillis() + timeout;
        long offset = replicas.stream().offset();
        blockedClients.block(
                session, new Blocked.OnSetSlotAck(onlineCount, offset, deadline, localEffect));
        replicas.requestAcks();
    }

    private boolean requiresAck(SetSlot command) {
        if (alwaysWaits() || command.timeoutMillis() != SetSlot.NO_TIMEOUT_GIVEN) return true;
        var currentMembership = membership;
        return command.action() == SetSlot.Action.NODE
                && currentMembership != null
                && currentMembership.member().myId().hex().equals(command.node());
    }

    /// Resends the open slots for a new replica, which has the data but not the slot state. Valkey
    /// has them in its snapshot instead.
    void resendOpenSlots() {
        resendPending = !alwaysWaits();
        resendIfPending();
    }

    /// Resends the open slots if that is pending, unless a manual failover forbids appending to the
    /// stream.
    void resendIfPending() {
        if (!resendPending || mustWait()) return;
        resendPending = false;
        var currentMembership = membership;
        if (currentMembership == null || !isMaster.getAsBoolean() || !replicas.allSupportSetSlot())
            return;
        for (var command : currentMembership.member().openSlots()) propagate(command);
    }

    private void propagate(SetSlot command) {
        stream.accept(toArguments(command));
    }

    private static Arguments toArguments(SetSlot command) {
        var slot = Integer.toString(command.slot());
        var action = command.action().name();
        return command.node().isEmpty()
                ? Arguments.of("CLUSTER", "SETSLOT", slot, action)
                : Arguments.of("CLUSTER", "SETSLOT", slot, action, command.node());
    }
}
