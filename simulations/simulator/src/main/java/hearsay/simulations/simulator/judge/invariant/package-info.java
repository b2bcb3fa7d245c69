/// The invariants. They read raw events, so that they check the run independently of its timeline.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.judge.invariant;
