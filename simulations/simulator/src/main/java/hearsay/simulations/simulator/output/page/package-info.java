/// The HTML report: converts a run to page data and writes the page as a single file. The browser
/// side is in `src/main/resources/hearsay/simulations/simulator/output/page/`.
@org.jspecify.annotations.NullMarked
package hearsay.simulations.simulator.output.page;
