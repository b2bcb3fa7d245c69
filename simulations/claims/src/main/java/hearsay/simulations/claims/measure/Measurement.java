package hearsay.simulations.claims.measure;

import java.io.IOException;

/// A measurement taken on one node at a time. It reports the same rows for every node.
public interface Measurement {

    /// Returns a description of the values, with their unit.
    String title();

    void run(MeasuredNode node, Readings readings) throws IOException, InterruptedException;
}
