/// A network namespace and an address for each node, and a relay that forwards every packet between
/// them. This allows network faults to be injected for any kind of node.
@NullMarked
package hearsay.simulations.launcher.packets;

import org.jspecify.annotations.NullMarked;
