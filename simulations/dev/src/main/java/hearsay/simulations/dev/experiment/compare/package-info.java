/// Runs the same experiment in several worlds: on redis-server, on Hearsay JVMs and in virtual
/// time.
@NullMarked
package hearsay.simulations.dev.experiment.compare;

import org.jspecify.annotations.NullMarked;
