/// Access to the internals of JDK 25: instrumentation, continuations and identity hashes.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.virtual.jvm.jdk;
