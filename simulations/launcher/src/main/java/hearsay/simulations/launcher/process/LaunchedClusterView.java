package hearsay.simulations.launcher.process;

import hearsay.simulations.launcher.packets.DirectedLink;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/// An external view of a launched cluster, on this machine or on several.
public interface LaunchedClusterView {

    /// Returns the cluster's location for display, such as `in .hearsay`.
    String location();

    /// Returns the directory with the cluster's password, its certificates and one log subdirectory
    /// per node.
    Path directory();

    default ClusterJournal journal() {
        return new ClusterJournal(directory());
    }

    /// Returns the cluster's state file; empty if the cluster has been removed.
    Optional<StateFile> state();

    /// Queries the status of every node. An unresponsive node does not delay the others.
    List<NodeStatus> probeNodes(StateFile state) throws InterruptedException;

    /// Returns the links that are currently cut.
    SortedSet<DirectedLink> cuts(StateFile state);

    /// Returns a view of a cluster launched on this machine.
    static LaunchedClusterView of(Path directory) {
        return new LaunchedClusterView() {
            @Override
            public String location() {
                return "in " + directory.getFileName();
            }

            @Override
            public Path directory() {
                return directory;
            }

            @Override
            public Optional<StateFile> state() {
                return StateFile.read(directory);
            }

            @Override
            public List<NodeStatus> probeNodes(StateFile state) throws InterruptedException {
                return NodeStatus.probeAllConcurrently(directory, state);
            }

            @Override
            public SortedSet<DirectedLink> cuts(StateFile state) {
                return new PartitionManager(directory, state).activeCuts();
            }
        };
    }

    /// Runs all queries concurrently. Uses platform threads, because after a virtual thread has
    /// waited for a socket, the JVM takes 300 ms to exit: it waits for the poller thread.
    static <T> List<T> invokeAll(List<Callable<T>> queries) throws InterruptedException {
        List<T> results = new ArrayList<>();
        try (var executor = Executors.newCachedThreadPool()) {
            for (Future<T> future : executor.invokeAll(queries)) results.add(future.get());
            return results;
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException unexpected) throw unexpected;
            throw new IllegalStateException(String.valueOf(e.getCause()), e);
        }
    }
}
