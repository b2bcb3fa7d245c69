/// Real servers that run without the launcher.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.claims.plain;
