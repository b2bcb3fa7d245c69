package hearsay.simulations.clients.servers;

/// An event on the servers' side, for timelines.
///
/// @param at milliseconds since the epoch
public record Mark(long at, String text) {}
