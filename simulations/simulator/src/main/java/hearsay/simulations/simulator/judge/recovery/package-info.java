/// Counts the load on nodes that have a capacity, and judges whether the service recovers.
@NullMarked
package hearsay.simulations.simulator.judge.recovery;

import org.jspecify.annotations.NullMarked;
