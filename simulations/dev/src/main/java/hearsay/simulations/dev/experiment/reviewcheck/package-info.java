/// Checks a review's predictions for a cluster on real processes.
@NullMarked
package hearsay.simulations.dev.experiment.reviewcheck;

import org.jspecify.annotations.NullMarked;
