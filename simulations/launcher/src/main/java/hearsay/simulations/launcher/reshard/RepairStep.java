package hearsay.simulations.launcher.reshard;

/// A single repair action on one slot. Nodes are identified by ID.
public sealed interface RepairStep {

    int slot();

    /// SETSLOT STABLE: clears the slot's migrating or importing state on the node.
    record Close(int slot, String node) implements RepairStep {}

    /// The node takes an unassigned slot: ADDSLOTS, then an epoch bump so that its claim wins.
    record Claim(int slot, String node) implements RepairStep {}

    /// The node keeps a contested slot by bumping its epoch above all others.
    record BumpEpoch(int slot, String node) implements RepairStep {}

    /// The node stops serving the slot, but keeps its keys until they are moved to the owner:
    /// SETSLOT NODE, then IMPORTING. Without IMPORTING, the new owner's next heartbeat would make
    /// it delete them.
    record Release(int slot, String node, String owner) implements RepairStep {}

    /// Moves all keys of the slot from a node that does not own it to the owner.
    record MoveKeys(int slot, String from, String owner) implements RepairStep {}

    /// Completes the migration of an open slot: the remaining keys, then SETSLOT NODE.
    record Finish(int slot, String from, String to) implements RepairStep {}

    /// Announces the slot's owner to all masters with SETSLOT NODE.
    record Announce(int slot, String owner) implements RepairStep {}
}
