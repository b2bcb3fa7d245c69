/// Writes the fixture of the protocol specification, and reads and compares the data of nodes. It
/// uses only commands, so it works on the model and on real servers.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.run.data;
