/// Side-by-side measurements of a Hearsay node and redis-server, with the same data and commands.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.claims.measure;
