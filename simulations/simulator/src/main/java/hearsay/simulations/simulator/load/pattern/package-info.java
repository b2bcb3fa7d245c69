/// Demonstrations of the patterns in [hearsay.client.pattern], for use in scenarios: `kind = lock`
/// runs the lock pattern. The package [hearsay.client.demonstration] explains how to write one;
/// register its name in [hearsay.simulations.simulator.load.pattern.Demonstrations].
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.load.pattern;
