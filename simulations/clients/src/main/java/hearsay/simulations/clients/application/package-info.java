/// Runs situations against a user's own application, and reports what the servers saw.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.clients.application;
