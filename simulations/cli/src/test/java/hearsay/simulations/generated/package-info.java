/// Draws scenarios from the whole language, and checks Hearsay's answers with independent oracles.
///
/// The oracles read only what a user gets: exit codes, text, JSON and saved files. They share no
/// code with the metrics, so they also run against an earlier build.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.generated;
