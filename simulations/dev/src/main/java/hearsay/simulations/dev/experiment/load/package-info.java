/// Load for a real cluster: keys of all types, the clients that use them, and checks of both.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.dev.experiment.load;
