/// Records bus messages, and writes the event log in the formats of other tools.
@NullMarked
package hearsay.simulations.simulator.judge.trace;

import org.jspecify.annotations.NullMarked;
