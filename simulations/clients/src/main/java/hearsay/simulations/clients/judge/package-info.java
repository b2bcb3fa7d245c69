/// Verdicts, as pure functions of the command log and the driver's answers.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.clients.judge;
