package hearsay.simulations.clients.load;

/// A message that the harness has published, or an element that it has pushed.
///
/// @param subject the channel or list
public record Item(String subject, String text, long at) {}
