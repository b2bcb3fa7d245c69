/// The verdict on runs, its causes as records, and the sentences for both.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.answer;
