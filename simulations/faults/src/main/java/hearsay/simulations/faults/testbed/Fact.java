package hearsay.simulations.faults.testbed;

import hearsay.gossip.model.NodeId;
import hearsay.node.fault.ClientFaultRule;
import java.util.List;

/// The meaning of an event for the checks, where its type is too general. Checks never read its
/// text.
public sealed interface Fact {

    /// The facts that have no parameters.
    enum Kind implements Fact {
        NONE,
        CLOCK_CHANGED,
        FILE_UNREADABLE,
        /// The process starts at an address that nobody knows.
        ADDRESS_CHANGED,
        /// One file or the whole disk is gone.
        FILES_LOST,
        /// The node has the files with which the scenario began, and no others.
        FILES_RESTORED,
        /// The node has executed CLUSTER RESET, or may have.
        NODE_RESET,
        /// The node has accepted a command that assigns roles or slots.
        ROLES_ORDERED,
        /// A migration has failed, and the operator is going to run it again.
        MIGRATION_REPEATED,
        /// The node does not know a command, or its arguments.
        COMMAND_NOT_UNDERSTOOD,
        /// The node no longer answers BUSY.
        SCRIPT_ENDED,
        /// The role is the one with which the process starts.
        INITIAL_ROLE,
        /// The process cannot read its nodes.conf.
        LOAD_FAILED
    }

    /// A partition, or a fault of the network or of clients' connections, is over.
    ///
    /// @param start the text of the event with which it began
    record FaultEnded(String start) implements Fact {}

    /// A node was already running when the event log began.
    ///
    /// @param master the node with which it was in sync; "" for a master
    record AlreadyRunning(String master) implements Fact {}

    /// A client fault has hit a command or a connection.
    record RuleHit(ClientFaultRule rule) implements Fact {}

    /// A partition separates its targets only from these nodes.
    record LinksCut(List<Integer> others) implements Fact {}

    /// The node has accepted CLUSTER FORGET.
    record NodeForgotten(NodeId id) implements Fact {}

    /// The node has accepted any other command of the scenario, or may have.
    ///
    /// @param line the command, without its secrets
    /// @param isDone false if the node may still execute it later
    record CommandAccepted(String line, boolean isDone) implements Fact {}

    /// An operator begins to move a range of slots.
    record SlotsMoving(int first, int last) implements Fact {}

    /// All slots of a [SlotsMoving] have arrived.
    record SlotsMoved(int first, int last) implements Fact {}
}
