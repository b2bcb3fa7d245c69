/// The state of each node over time, as far as its log shows it.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.explain.state;
