package hearsay.simulations.dev.experiment.histories.runner;

import hearsay.simulations.run.realtime.WorldKind;
import java.io.IOException;
import java.util.List;

/// A deployment that runs histories: its processes and the clients that query them.
///
/// Output refers to processes by index, because ports and IDs differ between the sides.
public interface Side extends AutoCloseable {

    /// Creates a side without launching it.
    interface Factory {
        Side create(WorldKind world) throws IOException;
    }

    /// Returns the name for reports and file names.
    String name();

    /// Resets the deployment to its initial state and executes the steps. After each, waits until
    /// the deployment has settled, and queries all processes.
    ///
    /// @param run the number of earlier runs of these steps on this side
    Transcript run(List<Step> steps, int run) throws IOException, InterruptedException;

    /// Returns the servers' log of the last run; empty if this side does not collect it.
    default String log() {
        return "";
    }

    /// Marks the experiment as successful, so that closing deletes all files.
    void markSucceeded();

    @Override
    void close();
}
