/// The vocabulary of results: verdicts, findings and classes of time.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.clients.verdict;
