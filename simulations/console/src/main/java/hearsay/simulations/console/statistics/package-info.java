/// Summary statistics. Every median and percentile that Hearsay reports is defined here.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.console.statistics;
