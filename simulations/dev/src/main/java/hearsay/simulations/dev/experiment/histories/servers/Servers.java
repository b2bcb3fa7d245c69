package hearsay.simulations.dev.experiment.histories.servers;

import hearsay.simulations.dev.experiment.histories.runner.HistoryClient;
import hearsay.simulations.faults.nemesis.NodeControl;
import java.io.IOException;

/// The six servers of a cluster history, numbered from 0, and the clock that they run on. A history
/// uses nothing else, so the same code drives processes and virtual time.
public interface Servers extends AutoCloseable {

    /// Returns the name for reports and file names, such as `redis-7.2.11` or `virtual`.
    String name();

    /// Prepares for a history. Afterwards each server is either stopped and has no files, or is
    /// still running from the previous history.
    ///
    /// @param run the number of earlier runs of this history; seeds whatever can be seeded
    void prepare(int run) throws IOException;

    /// Starts a server without waiting until it serves requests.
    void start(int node) throws IOException;

    /// Returns the faults of the current history, by [#port]. A kill waits for the exit.
    NodeControl control();

    /// Deletes nodes.conf and the data of a server that is not running.
    void deleteFiles(int node) throws IOException;

    String host(int node);

    int port(int node);

    HistoryClient connect(int node) throws IOException;

    /// Returns the time on a monotonic clock.
    long millis();

    void sleep(long millis) throws InterruptedException;

    /// Adds a line to the log.
    void log(String text);

    /// Ends a history, and returns the logs of all servers, merged by time.
    String finish() throws IOException;

    /// Marks the experiment as successful, so that closing deletes all files.
    void markSucceeded();

    @Override
    void close();
}
