/// The state of a server as an observer sees it, whether the server is modelled or real.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.observer.status;
