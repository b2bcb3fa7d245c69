/// The processes of a launched cluster: their directories and state file, and how they are started,
/// found, paused, stopped and queried.
@NullMarked
package hearsay.simulations.launcher.process;

import org.jspecify.annotations.NullMarked;
