/// Records bus messages, and writes the event log in the formats of other tools.
@NullMarked
package hearsay.simulations.trace;

import org.jspecify.annotations.NullMarked;
