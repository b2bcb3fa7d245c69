/// Starts real servers with the preloaded C library, whose sources are in `src/main/c`. The build
/// makes them resources of this package.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.world.preload;
