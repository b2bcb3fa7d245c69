/// Runs scenarios on real processes: their faults, their clients, and the invariants that can be
/// checked from outside.
@NullMarked
package hearsay.simulations.run.realtime;

import org.jspecify.annotations.NullMarked;
