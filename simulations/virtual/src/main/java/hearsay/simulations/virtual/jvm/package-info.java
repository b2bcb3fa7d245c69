/// Runs unmodified Java code, such as a Redis client library, inside a simulated world.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.virtual.jvm;
