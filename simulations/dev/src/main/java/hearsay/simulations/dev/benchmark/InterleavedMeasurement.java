package hearsay.simulations.dev.benchmark;

import hearsay.simulations.claims.measure.MeasuredNode;
import java.util.List;
import java.util.function.Consumer;

/// A measurement that alternates between several nodes, so that a temporary slowdown of the machine
/// affects all of them. The rows are the same for every node.
interface InterleavedMeasurement {

    /// Returns a description of the values, with their unit.
    String title();

    List<String> rows();

    /// @param progress receives a description of each step before it starts
    /// @return for each node, one value per row
    List<List<Double>> of(List<MeasuredNode> nodes, Consumer<String> progress);
}
