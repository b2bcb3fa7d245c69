/// Assigns tests to tiers, and finds the programs and stored data that they need. CONTRIBUTING.md
/// describes the tiers.
@NullMarked
package hearsay.tiers;

import org.jspecify.annotations.NullMarked;
