package hearsay.simulations.launcher.deployment;

/// A slot whose migration has started and not finished.
///
/// @param sourceId the master that it is migrating from
/// @param targetId the master that is importing it; empty if the input does not show it
public record OpenSlot(int slot, String sourceId, String targetId) {}
