package hearsay.simulations.search;

import hearsay.simulations.faults.fault.MessageType;
import java.util.List;
import java.util.stream.Stream;

/// Something that an operator or a network does. Each keeps to what TCP allows: a link may be slow,
/// held, cut or reset, but never loses or reorders a message.
enum StepKind {
    CRASH(Scope.ANY),
    POWER_CUT(Scope.ANY),
    STOP(Scope.ANY),
    PAUSE(Scope.ANY),
    ISOLATE(Scope.ANY),
    HOLD_LINK(Scope.ANY),
    HOLD_NODE(Scope.ANY),
    RESET_LINKS(Scope.ANY),
    FAILOVER(Scope.ANY),

    /// An fsync takes up to 1.5 times the timeout.
    SLOW_DISK(Scope.ANY),
    /// All processes crash at once, so that each must start from the files that it has written.
    CRASH_ALL(Scope.CLUSTER),

    /// A restart with the files from the start of the run.
    RESTORE(Scope.CLUSTER),

    FORCED_FAILOVER(Scope.CLUSTER),
    TAKEOVER(Scope.CLUSTER),
    REPLICATE(Scope.CLUSTER),
    MOVE_SOME_SLOTS(Scope.CLUSTER),
    MOVE_A_SHARD(Scope.CLUSTER),
    MEET(Scope.CLUSTER),

    /// SETSLOT IMPORTING and MIGRATING by an operator who then gives up.
    OPEN_SLOT(Scope.CLUSTER),

    /// FORGET on all nodes, then RESET, as `redis-cli --cluster del-node` does.
    REMOVE(Scope.CLUSTER),

    /// RESET, MEET, and perhaps REPLICATE.
    REJOIN(Scope.CLUSTER),

    /// A restart without files, then MEET, and perhaps REPLICATE.
    REPLACE(Scope.CLUSTER),

    /// A crash, and later a restart without files that nobody introduces to the cluster.
    LOSE(Scope.CLUSTER),

    NEW_ADDRESS(Scope.PODS),

    SENTINEL_RESET(Scope.SENTINEL),

    /// REPLICAOF behind the Sentinels' back, which they must undo.
    MISCONFIGURE_REPLICA(Scope.SENTINEL),

    /// REPLICAOF NO ONE.
    PROMOTE(Scope.CHOSEN),

    /// REPLICAOF another node, which may be a replica.
    REPARENT(Scope.CHOSEN),

    /// BGSAVE or BGREWRITEAOF.
    SAVE(Scope.PLAIN),

    /// A write that only this node gets, if it is a master.
    WRITE(Scope.CHOSEN),

    /// Holds back a message that another step causes.
    HOLD_MESSAGE(Scope.CHOSEN);

    private enum Scope {
        ANY,
        CLUSTER,
        PODS,
        SENTINEL,
        PLAIN,

        /// Is never drawn by itself, but chosen to fit other steps.
        CHOSEN
    }

    private static final List<MessageType> SYNC =
            List.of(
                    MessageType.PSYNC,
                    MessageType.FULLRESYNC,
                    MessageType.CONTINUE,
                    MessageType.DUAL_CHANNEL,
                    MessageType.SNAPSHOT,
                    MessageType.SNAPSHOT_END,
                    MessageType.REPL_ACK);
    private static final List<MessageType> ELECTION =
            List.of(
                    MessageType.FAIL,
                    MessageType.AUTH_REQ,
                    MessageType.AUTH_ACK,
                    MessageType.UPDATE);
    private static final List<MessageType> HANDOVER =
            List.of(
                    MessageType.MFSTART,
                    MessageType.PING,
                    MessageType.AUTH_REQ,
                    MessageType.AUTH_ACK);
    private static final List<MessageType> SENTINEL_FAILOVER =
            List.of(
                    MessageType.LEADER_REQ,
                    MessageType.LEADER_ACK,
                    MessageType.REPLICAOF,
                    MessageType.HELLO);

    private final Scope scope;

    StepKind(Scope scope) {
        this.scope = scope;
    }

    boolean appliesTo(Setting setting) {
        return switch (scope) {
            case ANY -> true;
            case CLUSTER -> setting.isCluster();
            case PODS -> setting.hasPods();
            case SENTINEL -> setting.hasSentinels();
            case PLAIN -> setting.isPlain();
            case CHOSEN -> false;
        };
    }

    /// Names the sort of this kind, which it shares with those that have much the same effect.
    String action() {
        return switch (this) {
            case CRASH, CRASH_ALL, STOP -> "restart";
            case POWER_CUT -> "power cut";
            case PAUSE, ISOLATE, HOLD_LINK, HOLD_NODE, RESET_LINKS, SLOW_DISK -> "delay";
            case FAILOVER, FORCED_FAILOVER, TAKEOVER -> "failover";
            case MOVE_SOME_SLOTS, MOVE_A_SHARD -> "migration";
            case OPEN_SLOT -> "open slot";
            case RESTORE -> "old files";
            case LOSE -> "lost files";
            case REPLACE -> "new node";
            case NEW_ADDRESS -> "new address";
            case REMOVE -> "FORGET";
            case REJOIN, SENTINEL_RESET -> "RESET";
            case MEET -> "MEET";
            case REPLICATE -> "REPLICATE";
            case MISCONFIGURE_REPLICA, REPARENT -> "REPLICAOF";
            case PROMOTE -> "REPLICAOF NO ONE";
            case SAVE -> "save";
            case WRITE -> "write";
            case HOLD_MESSAGE -> "hold";
        };
    }

    /// Returns the types of the messages that such a step leads to.
    List<MessageType> messages(Setting setting) {
        if (movesSlots())
            return List.of(
                    MessageType.RESTORE,
                    MessageType.SYNCSLOTS,
                    MessageType.SYNCSLOTS,
                    MessageType.PONG);
        if (this == REPLICATE || this == REPARENT) return SYNC;
        if (this == MEET || wipesNode())
            return List.of(MessageType.MEET, MessageType.PONG, MessageType.PSYNC);
        List<MessageType> failover =
                setting.hasSentinels() ? SENTINEL_FAILOVER : this == FAILOVER ? HANDOVER : ELECTION;
        return Stream.of(failover, failover, SYNC).flatMap(List::stream).toList();
    }

    /// Returns whether the node forgets the rest of the cluster, or its changes.
    boolean wipesNode() {
        return this == REMOVE
                || this == REJOIN
                || this == REPLACE
                || this == LOSE
                || this == RESTORE;
    }

    /// Returns whether an operator changes the members, their roles or their slots.
    boolean changesTopology() {
        return promotes() || movesSlots() || wipesNode() || this == REPLICATE || this == OPEN_SLOT;
    }

    /// Returns whether a lost write can be the operator's own doing. A node refuses REPLICATE while
    /// it has keys of its own, and an open slot moves no key.
    boolean mayDiscardData(Setting setting) {
        return overridesProtocol(setting) && this != REPLICATE && this != OPEN_SLOT;
    }

    /// Returns whether the step only makes messages late.
    boolean delays() {
        return this == PAUSE || this == HOLD_LINK || this == HOLD_NODE || this == HOLD_MESSAGE;
    }

    boolean promotes() {
        return this == FAILOVER || this == FORCED_FAILOVER || this == TAKEOVER;
    }

    boolean movesSlots() {
        return this == MOVE_SOME_SLOTS || this == MOVE_A_SHARD;
    }

    /// Returns whether the operator bypasses elections or discards state. The documentation then
    /// promises agreement in the end, but not distinct epochs on the way, nor the data.
    boolean overridesProtocol(Setting setting) {
        return switch (this) {
            // SENTINEL FAILOVER asks no other Sentinel.
            case FAILOVER -> !setting.isCluster();
            case TAKEOVER,
                    REPLICATE,
                    REMOVE,
                    REJOIN,
                    REPLACE,
                    LOSE,
                    RESTORE,
                    OPEN_SLOT,
                    SENTINEL_RESET,
                    MISCONFIGURE_REPLICA ->
                    true;
            default -> false;
        };
    }
}
