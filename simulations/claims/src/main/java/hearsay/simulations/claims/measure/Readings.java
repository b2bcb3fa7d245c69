package hearsay.simulations.claims.measure;

import hearsay.simulations.console.CommandFailedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The values that a [Measurement] reports for one node.
public final class Readings {

    private final List<String> rows = new ArrayList<>();
    private final List<Double> values = new ArrayList<>();
    private final Consumer<String> progress;

    private Readings(Consumer<String> progress) {
        this.progress = progress;
    }

    /// Takes a measurement.
    ///
    /// @param progress receives a description of each step before it starts
    public static Readings of(
            Measurement measurement, MeasuredNode node, Consumer<String> progress) {
        var readings = new Readings(progress);
        readings.reportStep(measurement.title());
        try {
            measurement.run(node, readings);
            return readings;
        } catch (IOException e) {
            throw new CommandFailedException(
                    "The connection to " + node.kind() + " was lost: " + e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("Interrupted.");
        }
    }

    /// Announces a step that takes a while.
    void reportStep(String description) {
        progress.accept(description);
    }

    /// @param row the row's name, by which claim files refer to the value
    public void add(String row, double value) {
        rows.add(row);
        values.add(value);
    }

    public List<String> rows() {
        return rows;
    }

    public List<Double> values() {
        return values;
    }
}
