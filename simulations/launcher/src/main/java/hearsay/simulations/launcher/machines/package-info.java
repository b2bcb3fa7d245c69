/// Clusters that span several machines: node placement, and how commands reach the agent on each
/// machine.
@NullMarked
package hearsay.simulations.launcher.machines;

import org.jspecify.annotations.NullMarked;
