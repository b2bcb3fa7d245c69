/// `hearsay search`: generates trials, and shrinks those that violate an invariant.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.search;
