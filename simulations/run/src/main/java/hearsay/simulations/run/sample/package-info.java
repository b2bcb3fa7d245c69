/// Statistical inference: the confidence interval of a median, and the distance between two
/// samples.
@NullMarked
package hearsay.simulations.run.sample;

import org.jspecify.annotations.NullMarked;
