/// The exception for an invalid scenario, under the name that the manual shows.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.syntax;
