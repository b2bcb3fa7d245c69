/// Tests of common claims about Redis. Each claim is a resource file, and running it shows whether
/// it holds.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.claims.claim;
