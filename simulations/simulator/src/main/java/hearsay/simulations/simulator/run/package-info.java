/// One run of a scenario, from its boot to its result.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.run;
