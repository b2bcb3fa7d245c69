package hearsay.simulations.simulator.load.workload;

import hearsay.client.connection.ConnectionSettings;
import hearsay.client.connection.Loop;
import hearsay.client.connection.Ports;
import hearsay.client.routing.ErrorKind;
import java.util.EnumMap;
import java.util.Map;
import java.util.random.RandomGenerator;

/// The settings, timers and counters that the parts of one imitated client share.
final class LibraryContext {

    private final Workload workload;
    private final LibraryOptions options;
    private final Loop loop;
    private final RandomGenerator rng;
    private final LibraryConnector connector;
    private final Map<ErrorKind, Long> handledErrors = new EnumMap<>(ErrorKind.class);
    private boolean isClosed;

    LibraryContext(
            Workload workload, ConnectionSettings settings, Ports ports, RandomGenerator rng) {
        this.workload = workload;
        this.rng = rng;
        options = workload.connection().library().orElseThrow();
        loop = ports.loop();
        connector =
                new LibraryConnector(
                        options.kind(),
                        settings,
                        workload.timeout(),
                        ports,
                        new ThreadWakeups(loop, rng),
                        () -> isClosed);
    }

    /// Runs a task later, unless the client is closed by then.
    void after(long millis, Runnable task) {
        var _ =
                loop.schedule(
                        millis * 1_000_000,
                        () -> {
                            if (!isClosed) task.run();
                        });
    }

    void count(ErrorKind error) {
        handledErrors.merge(error, 1L, Long::sum);
    }

    Map<ErrorKind, Long> handledErrors() {
        return handledErrors;
    }

    boolean closesOnTimeout() {
        return workload.retry().orElseThrow().reconnect();
    }

    Workload workload() {
        return workload;
    }

    LibraryOptions options() {
        return options;
    }

    Library library() {
        return options.kind();
    }

    LibraryConnector connector() {
        return connector;
    }

    Loop loop() {
        return loop;
    }

    RandomGenerator rng() {
        return rng;
    }

    boolean isClosed() {
        return isClosed;
    }

    void close() {
        isClosed = true;
    }
}
