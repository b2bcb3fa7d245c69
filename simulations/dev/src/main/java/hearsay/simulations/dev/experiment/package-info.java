/// Experiments that repeatedly inject faults into clusters of real processes and measure the
/// effects.
@NullMarked
package hearsay.simulations.dev.experiment;

import org.jspecify.annotations.NullMarked;
