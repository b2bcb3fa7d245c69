/// The operations of a test's group of nodes, which are the same in real and in virtual time.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.testkit.group;
