/// Patches the JDK's classes so that simulated threads reach the simulation instead of the
/// operating system.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.virtual.jvm.patch;
