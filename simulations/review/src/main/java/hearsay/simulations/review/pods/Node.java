package hearsay.simulations.review.pods;

import hearsay.simulations.review.manifest.ManifestException;
import hearsay.simulations.review.manifest.Resource;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// The one Kubernetes node on which all pods run: what they share, and the record of their events.
final class Node implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);
    private static final int MAX_DIFFERENCES = 20;

    interface Task {
        boolean isDone();
    }

    private final List<Resource> resources;
    private final Sandbox sandbox;
    private final PodNetwork network;
    private final Services services;
    private final Images images;
    private final PodClient client;
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("pod").factory());
    private final long startNanos = System.nanoTime();
    private final List<PodEvent> events = new ArrayList<>();
    private final Set<String> differences = new LinkedHashSet<>();
    private volatile boolean probesRestart = true;
    private volatile Duration firstBackOff = Duration.ofSeconds(1);

    Node(List<Resource> resources, Sandbox sandbox, ImageSources sources) {
        this.resources = resources;
        this.sandbox = sandbox;
        try {
            network = new PodNetwork(sandbox);
        } catch (UncheckedIOException e) {
            throw Sandbox.unavailable(String.valueOf(e.getMessage()));
        }
        images = new Images(sandbox.stage(), sources);
        client = new PodClient(sandbox);
        services =
                new Services(
                        resources.stream().filter(each -> each.kind().equals("Service")).toList(),
                        this);
    }

    static String namespaceOf(Resource resource) {
        return resource.namespace().isEmpty() ? "default" : resource.namespace();
    }

    Optional<Resource> find(String kind, String name, Resource user) {
        return resources.stream()
                .filter(each ->
                        each.kind().equals(kind)
                                && each.name().equals(name)
                                && user.isInNamespaceOf(each))
                .findFirst();
    }

    Sandbox sandbox() {
        return sandbox;
    }

    /// Returns this machine's path of a file that is in `/stage` inside the sandbox.
    Path staged(String path) {
        return sandbox.stage().resolve(path);
    }

    PodNetwork network() {
        return network;
    }

    Services services() {
        return services;
    }

    Images images() {
        return images;
    }

    PodClient client() {
        return client;
    }

    boolean probesRestart() {
        return probesRestart;
    }

    void setProbesRestart(boolean value) {
        probesRestart = value;
    }

    Duration firstBackOff() {
        return firstBackOff;
    }

    void setFirstBackOff(Duration value) {
        firstBackOff = value;
    }

    long millis() {
        return (System.nanoTime() - startNanos) / 1_000_000;
    }

    /// Runs a task in the background. Its failure makes the copy useless, and so is a difference.
    Task spawn(Runnable task) {
        if (threads.isShutdown()) return () -> true;
        Future<?> future =
                threads.submit(() -> {
                    try {
                        task.run();
                    } catch (ManifestException e) {
                        differ(String.valueOf(e.getMessage()).replaceFirst("\\.$", ""));
                    } catch (RuntimeException e) {
                        if (!isStopped())
                            differ("the copy failed: " + String.valueOf(e.getMessage()).strip());
                    }
                });
        return future::isDone;
    }

    boolean isStopped() {
        return threads.isShutdown()
                || sandbox.exceededLimit().isPresent()
                || Thread.currentThread().isInterrupted();
    }

    /// Returns false if the time is over or the node has stopped.
    boolean await(Duration timeout, BooleanSupplier condition) {
        long deadline = millis() + timeout.toMillis();
        while (!condition.getAsBoolean()) {
            if (isStopped() || millis() >= deadline) return false;
            try {
                Thread.sleep(POLL_INTERVAL);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        return true;
    }

    boolean await(BooleanSupplier condition) {
        return await(Duration.ofDays(1), condition);
    }

    synchronized void record(String pod, String container, PodEvent.Kind kind, String detail) {
        events.add(new PodEvent(millis(), pod, container, kind, detail));
    }

    synchronized List<PodEvent> events() {
        return List.copyOf(events);
    }

    /// Records a clause about a way in which the copy differs from the real deployment.
    synchronized void differ(String clause) {
        if (differences.size() < MAX_DIFFERENCES) differences.add(clause);
    }

    synchronized List<String> differences() {
        return sandbox.exceededLimit()
                .map(limit -> List.of("the copy was stopped, because " + limit))
                .orElse(List.copyOf(differences));
    }

    @Override
    public void close() {
        threads.shutdownNow();
        // A thread that outlived the stage would create it again.
        boolean wasInterrupted = Thread.interrupted();
        try {
            threads.awaitTermination(10, TimeUnit.SECONDS);
        } catch (InterruptedException _) {
            wasInterrupted = true;
        } finally {
            sandbox.close();
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }
}
