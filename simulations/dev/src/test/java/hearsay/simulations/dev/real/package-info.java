/// Tests of nodes on real ports, using standard clients and tools.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.dev.real;
