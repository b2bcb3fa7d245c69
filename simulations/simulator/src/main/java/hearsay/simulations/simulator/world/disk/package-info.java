/// A simulated disk in virtual time that can lose unsynced data.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.world.disk;
