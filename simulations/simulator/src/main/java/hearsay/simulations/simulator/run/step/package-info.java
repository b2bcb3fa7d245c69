/// The steps of a scenario: what must happen next, and what must not.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.run.step;
