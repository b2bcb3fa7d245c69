/// The servers that a cluster history runs on: real servers, Hearsay JVMs or nodes in virtual time.
@NullMarked
package hearsay.simulations.dev.experiment.histories.servers;

import org.jspecify.annotations.NullMarked;
