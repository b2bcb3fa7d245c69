/// Differential testing: runs the same random history on real servers and on Hearsay, and compares
/// what nodes and clients see after each step.
/// [hearsay.simulations.dev.experiment.histories.runner.Side] is the interface shared by cluster
/// and Sentinel deployments.
@NullMarked
package hearsay.simulations.dev.experiment.histories;

import org.jspecify.annotations.NullMarked;
