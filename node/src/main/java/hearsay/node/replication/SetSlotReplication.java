package hearsay.node.replication;

import hearsay.gossip.member.SetSlot;
import hearsay.gossip.version.Difference;
import hearsay.node.config.Settings;
import hearsay.node.resp.Arguments;
import hearsay.node.server.Blocked;
import hearsay.node.server.BlockedClients;
import hearsay.node.server.Pause;
import hearsay.node.server.Session;
import hearsay.node.server.TurnClock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Replicates CLUSTER SETSLOT from a master to its replicas.
///
/// Gossip does not carry which slots are open. If only the master knew, a replica promoted during a
/// migration would not know that part of a slot is elsewhere. The command is therefore put into the
/// stream among client commands, so that a replica that has any migrated key has also seen it.
///
/// The master waits for its replicas before every command. If they do not acknowledge in time, the
/// command has no local effect and the operator gets an error. One online replica that supports the
/// command is enough to send it to all.
///
/// Only Valkey does this; see [Difference#SETSLOT_WAITS_FOR_REPLICAS].
public final class SetSlotReplication {

    private static final long TIMEOUT_MILLIS = 2_000;

    private final Settings settings;
    private final Replicas replicas;
    private final BlockedClients blockedClients;
    private final TurnClock clock;
    private final Pause pause;
    private final BooleanSupplier isMaster;
    private final Consumer<Arguments> stream;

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

    /// Returns whether slot commands are replicated, because there is a replica to notify first.
    public boolean isReplicated() {
        return isMaster.getAsBoolean()
                && settings.server().version().has(Difference.SETSLOT_WAITS_FOR_REPLICAS)
                && replicas.countOnlineWithSetSlot() > 0;
    }

    /// Returns whether slot commands must wait. While a manual failover waits for a replica to
    /// catch up, nothing may be appended to the stream, not even a PING.
    public boolean mustWait() {
        return pause.scope(Pause.Purpose.FAILOVER) != Pause.Scope.NONE;
    }

    /// Replicates a command and runs `localEffect`, either immediately or after the replicas have
    /// acknowledged, blocking the session meanwhile. Never blocks inside a transaction.
    public void replicate(Session session, SetSlot command, Runnable localEffect) {
        stream.accept(toArguments(command));
        int onlineCount = replicas.countOnlineWithSetSlot();
        if (onlineCount == 0 || session.transaction() != null) {
            localEffect.run();
            return;
        }
        long timeout =
                command.timeoutMillis() == SetSlot.NO_TIMEOUT_GIVEN
                        ? TIMEOUT_MILLIS
                        : command.timeoutMillis();
        long deadline = timeout == 0 ? Blocked.NO_DEADLINE : clock.nowMillis() + timeout;
        long offset = replicas.stream().offset();
        blockedClients.block(
                session, new Blocked.OnSetSlotAck(onlineCount, offset, deadline, localEffect));
        replicas.requestAcks();
    }

    private static Arguments toArguments(SetSlot command) {
        var slot = Integer.toString(command.slot());
        var action = command.action().name();
        return command.node().isEmpty()
                ? Arguments.of("CLUSTER", "SETSLOT", slot, action)
                : Arguments.of("CLUSTER", "SETSLOT", slot, action, command.node());
    }
}
