/// The command-line options that experiments share.
@NullMarked
package hearsay.simulations.run.option;

import org.jspecify.annotations.NullMarked;
