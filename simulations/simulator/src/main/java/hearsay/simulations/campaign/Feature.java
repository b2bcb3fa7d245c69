package hearsay.simulations.campaign;

/// A kind of log message or belief, and where a run first had it.
///
/// @param id the hash of a description without names and numbers
/// @param millis the time since the world started
/// @param node the name of the node that logged or believed it
/// @param subject the name of the node that a belief is about; for a message, `node`
public record Feature(int id, long millis, String node, String subject) {}
