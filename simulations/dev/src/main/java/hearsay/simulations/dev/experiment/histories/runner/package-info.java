/// Runs a history of any kind on real servers and on Hearsay, compares their output after each
/// step, tells races from differences, and reduces a difference to a short schedule.
@NullMarked
package hearsay.simulations.dev.experiment.histories.runner;

import org.jspecify.annotations.NullMarked;
