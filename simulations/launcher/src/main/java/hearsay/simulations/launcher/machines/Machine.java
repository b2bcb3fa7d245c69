package hearsay.simulations.launcher.machines;

/// A machine with an agent.
///
/// @param name the name shown by `./hearsay host list`
/// @param ip the address on which its nodes listen
public record Machine(String name, String ip) {}
