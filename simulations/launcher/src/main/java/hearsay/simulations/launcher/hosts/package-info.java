/// Multi-machine support: one agent per machine, joined in an Akka cluster, and the services they
/// provide to commands run on any of the machines.
@NullMarked
package hearsay.simulations.launcher.hosts;

import org.jspecify.annotations.NullMarked;
