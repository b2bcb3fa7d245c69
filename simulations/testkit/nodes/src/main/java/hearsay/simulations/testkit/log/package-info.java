/// Logging for the libraries that the test kit's nodes run on.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.testkit.log;
