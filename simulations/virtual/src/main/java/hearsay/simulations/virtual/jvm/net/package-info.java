/// Sockets, channels, selectors and name resolution on top of the simulated network.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.virtual.jvm.net;
