/// Runs the cells of the table: many clients at once against one group of servers.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.clients.run;
