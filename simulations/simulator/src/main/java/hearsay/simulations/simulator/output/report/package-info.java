/// Presents the results of experiments as text, JSON, files and pages.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.output.report;
