/// Redis nodes and Sentinels inside one JVM, for tests: the real actors on real ports, with an
/// in-memory bus and disks, and fault injection.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.testkit.embedded;
