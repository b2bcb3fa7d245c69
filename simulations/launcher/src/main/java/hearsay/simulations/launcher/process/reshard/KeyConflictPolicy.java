package hearsay.simulations.launcher.process.reshard;

/// Selects which value to keep when a key has different values on the slot's owner and on another
/// node.
public enum KeyConflictPolicy {
    /// Keep both until the user decides.
    NEITHER,
    /// Keep the owner's value and delete the other.
    OWNER,
    /// Keep the stray copy, which an interrupted reshard left on the other node.
    COPY
}
