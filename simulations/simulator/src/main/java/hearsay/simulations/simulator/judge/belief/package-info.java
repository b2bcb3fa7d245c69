/// Each node's view of the cluster over time. There is no global view apart from theirs.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.judge.belief;
