/// Reads HOCON files from the jar and from the user.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.clients.input;
