/// Kubernetes' rules for the pods of a StatefulSet, as state machines: an event and the time go in,
/// and effects come out. They follow the Kubernetes documentation, not any operator or chart.
@NullMarked
package hearsay.simulations.simulator.world.kubernetes;

import org.jspecify.annotations.NullMarked;
