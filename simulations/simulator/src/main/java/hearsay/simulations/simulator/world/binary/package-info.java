/// Real Redis and Valkey servers as processes of a simulated world: their turns, connections, files
/// and logs. The operating system is reached only through `ServerProgram`.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.world.binary;
