/// Checks the simulator's models of data size and of Kubernetes against real servers.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.dev.experiment.pods;
