/// Histories of a master, its replicas and the Sentinels that monitor them.
@NullMarked
package hearsay.simulations.dev.experiment.histories.sentinels;

import org.jspecify.annotations.NullMarked;
