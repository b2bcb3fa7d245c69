/// `hearsay run`: runs a scenario in one or several worlds, and reports the results.
@NullMarked
package hearsay.simulations.run;

import org.jspecify.annotations.NullMarked;
