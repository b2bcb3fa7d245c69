/// The fault contract, which the tests of every testbed run.
@NullMarked
package hearsay.simulations.helpers.contract;

import org.jspecify.annotations.NullMarked;
