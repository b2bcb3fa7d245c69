/// Child processes that end with this JVM.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.clients.process;
