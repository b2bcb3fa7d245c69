/// `check protocol`: runs tests by steps on models and real servers, and reports rules by server.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.command.specification;
