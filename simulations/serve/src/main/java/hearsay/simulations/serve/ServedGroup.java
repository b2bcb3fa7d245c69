package hearsay.simulations.serve;

import hearsay.simulations.faults.fault.Quantities;
import hearsay.simulations.serve.http.ApiException;
import hearsay.simulations.testkit.embedded.GroupControl;
import hearsay.simulations.testkit.hosting.NodeGroup;
import hearsay.simulations.testkit.hosting.TimedOut;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/// A running group, with the requests that are in progress on it.
final class ServedGroup implements AutoCloseable {

    /// Limit for the requests that are in progress at once, including event streams.
    static final int MAX_REQUESTS = 64;

    private static final long SHUTDOWN_TIMEOUT_SECONDS = 15;

    /// Timeout for sending the last events of a removed group to a client that does not read them.
    private static final long STREAM_TIMEOUT_SECONDS = 2;

    private final String id;
    private final GroupSpec spec;
    private final NodeGroup nodes;
    private final GroupControl control;
    private final FaultRegistry nemesis;

    /// Runs the requests, so that removing the group can interrupt them.
    private final ExecutorService requests;

    /// Each event stream holds the read lock, so that a removal can wait for all of them.
    private final ReadWriteLock streams = new ReentrantReadWriteLock();

    private volatile boolean isClosing;

    ServedGroup(String id, GroupSpec spec, NodeGroup nodes) {
        this.id = id;
        this.spec = spec;
        this.nodes = nodes;
        control = new GroupControl(nodes);
        nemesis = new FaultRegistry(control.nemesis());
        requests =
                new ThreadPoolExecutor(
                        0,
                        MAX_REQUESTS,
                        1,
                        TimeUnit.MINUTES,
                        new SynchronousQueue<>(),
                        Thread.ofPlatform().name("hearsay-group-" + id).daemon().factory());
        clearCommandLog();
        if (spec.commandLogCapacity() == 0) control.ignoreClientCommands();
    }

    String id() {
        return id;
    }

    GroupSpec spec() {
        return spec;
    }

    NodeGroup nodes() {
        return nodes;
    }

    GroupControl control() {
        return control;
    }

    FaultRegistry nemesis() {
        return nemesis;
    }

    void clearCommandLog() {
        if (spec.commandLogCapacity() > 0) nodes.startCommandLog(spec.commandLogCapacity());
    }

    /// Returns the ports of the nodes that the field `target` selects.
    List<Integer> select(String target) {
        return ApiException.validate(
                "target", () -> Arrays.stream(nodes.select(target)).boxed().toList());
    }

    /// Returns the port of the only node that the field `target` selects. The default is the
    /// master, which in a cluster is that of slot 0.
    int selectOne(Optional<String> target) {
        List<Integer> ports = select(target.orElse("master of slot 0"));
        if (ports.size() == 1) return ports.getFirst();
        throw ApiException.invalid("target", "expected one node, but it selects " + ports.size());
    }

    /// Runs a request's work on a thread that is interrupted if the group is removed.
    <T> T run(Callable<T> task) throws IOException, InterruptedException {
        return resultOf(submit(task));
    }

    /// Runs an event stream, which must send its remaining events and end once [#isClosing] is
    /// true.
    <T> T runStream(Callable<T> stream) throws IOException, InterruptedException {
        return run(() -> {
            streams.readLock().lockInterruptibly();
            try {
                return stream.call();
            } finally {
                streams.readLock().unlock();
            }
        });
    }

    boolean isClosing() {
        return isClosing;
    }

    /// @throws ApiException with status 504 if the condition does not hold in time
    void await(Condition condition, Duration timeout) throws IOException, InterruptedException {
        Future<Boolean> result = submit(Executors.callable(condition.await(), true));
        try {
            result.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException _) {
            resultOf(result);
        } catch (TimeoutException _) {
            result.cancel(true);
            throw new ApiException(
                    504,
                    "timed out after %s, waiting until %s\n%s"
                            .formatted(
                                    Quantities.of(timeout),
                                    condition.description(),
                                    control.describeState().strip()));
        }
    }

    private <T> Future<T> submit(Callable<T> task) {
        try {
            return requests.submit(task);
        } catch (RejectedExecutionException _) {
            if (requests.isShutdown()) throw removed();
            throw ApiException.conflict(
                    "A group serves at most %s requests at once, including event streams."
                            .formatted(MAX_REQUESTS));
        }
    }

    private <T> T resultOf(Future<T> result) throws IOException, InterruptedException {
        try {
            return result.get();
        } catch (ExecutionException e) {
            if (requests.isShutdown()) throw removed();
            if (e.getCause() instanceof IOException cause) throw cause;
            if (e.getCause() instanceof RuntimeException cause) throw translate(cause);
            throw new IllegalStateException(e.getCause());
        }
    }

    /// Maps the exceptions of the test kit to HTTP.
    static RuntimeException translate(RuntimeException error) {
        return switch (error) {
            case TimedOut timeout ->
                    new ApiException(504, timeout.getMessage() + "\n" + timeout.state().strip());
            case IllegalStateException e -> ApiException.conflict(String.valueOf(e.getMessage()));
            case UncheckedIOException e -> ApiException.conflict(String.valueOf(e.getMessage()));
            default -> error;
        };
    }

    private ApiException removed() {
        return ApiException.notFound("Group '" + id + "' was removed during the request.");
    }

    @Override
    public void close() {
        finishStreams();
        requests.shutdownNow();
        try {
            requests.awaitTermination(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            nodes.close();
        }
    }

    /// Lets the streams send their last events, which an interrupt would drop.
    private void finishStreams() {
        isClosing = true;
        // This event also wakes the streams.
        control.log("serve", "the group is removed");
        try {
            if (streams.writeLock().tryLock(STREAM_TIMEOUT_SECONDS, TimeUnit.SECONDS))
                streams.writeLock().unlock();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
