package hearsay.simulations.clients.run;

import hearsay.simulations.clients.driver.Driver;
import hearsay.simulations.clients.driver.Manifest;
import hearsay.simulations.clients.driver.Session;
import hearsay.simulations.clients.driver.Settings;
import hearsay.simulations.faults.fault.Topology;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A column of the table: a library in one configuration. Thread-safe.
public final class Client {

    /// The number of failed starts, without any success, after which a driver counts as broken.
    private static final int MAX_FAILED_STARTS = 3;

    private final Driver driver;
    private final Settings settings;
    private final Map<Topology.Kind, List<String>> startFailures =
            new EnumMap<>(Topology.Kind.class);
    private boolean hasStarted;

    public Client(Driver driver, Settings settings) {
        this.driver = driver;
        this.settings = settings;
    }

    public Manifest manifest() {
        return driver.manifest();
    }

    public Settings settings() {
        return settings;
    }

    Session openSession() throws IOException {
        return driver.openSession(settings);
    }

    synchronized void onStarted() {
        hasStarted = true;
    }

    synchronized boolean hasStarted() {
        return hasStarted;
    }

    synchronized void onStartFailed(Topology.Kind topology, String reason) {
        startFailures.computeIfAbsent(topology, _ -> new ArrayList<>()).add(reason);
    }

    /// Returns why further starts are pointless, so that a broken driver costs no timeout per row.
    synchronized Optional<String> findBreakage(Topology.Kind topology) {
        List<String> failures = startFailures.getOrDefault(topology, List.of());
        return hasStarted || failures.size() < MAX_FAILED_STARTS
                ? Optional.empty()
                : Optional.of(failures.getFirst());
    }
}
