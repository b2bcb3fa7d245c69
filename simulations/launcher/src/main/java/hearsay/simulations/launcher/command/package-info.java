/// The `hearsay` commands that launch, change, break and stop a cluster of real processes.
@NullMarked
package hearsay.simulations.launcher.command;

import org.jspecify.annotations.NullMarked;
