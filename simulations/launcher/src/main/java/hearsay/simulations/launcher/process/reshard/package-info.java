/// Migration of slots and their keys between real Hearsay or Redis nodes, using only RESP.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.launcher.process.reshard;
