/// The metrics that claims can use: how they are collected from a run, named, and aggregated.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.claims.claim.metric;
