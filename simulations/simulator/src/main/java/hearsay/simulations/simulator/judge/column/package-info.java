/// Compact lists for the millions of values that a long run records.
@NullMarked
package hearsay.simulations.simulator.judge.column;

import org.jspecify.annotations.NullMarked;
