package hearsay.simulations.virtual.jvm;

import hearsay.simulations.observer.eventlog.EventLogEntry;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.world.World;
import hearsay.simulations.simulator.world.network.NetworkRoute;
import hearsay.simulations.virtual.jvm.rewrite.ApplicationLoader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/// A seeded run of several processes that use a client library, each at 20 operations a second.
/// Every result goes into the event log.
final class LibraryRun {

    private static final long SECOND = 1_000_000_000;
    private static final long OPERATION_INTERVAL_NANOS = SECOND / 20;
    private static final int KEYS = 10;

    /// Longer than any library's timeouts and retries.
    private static final long DRAIN_NANOS = 600 * SECOND;

    record Result(long hash, int succeeded, int failed, long nanos, List<EventLogEntry> log) {}

    private final Library.Setup setup;
    private final World world;
    private final VirtualJvm jvm;
    private final ApplicationLoader loader;
    private final long endNanos;
    private int succeeded;
    private int failed;

    private LibraryRun(
            Library.Setup setup,
            World world,
            VirtualJvm jvm,
            ApplicationLoader loader,
            Duration duration) {
        this.setup = setup;
        this.world = world;
        this.jvm = jvm;
        this.loader = loader;
        endNanos = world.nanos() + duration.toNanos();
    }

    static Result run(
            ApplicationLoader loader,
            Library.Setup setup,
            long seed,
            int clients,
            Duration duration,
            int faults) {
        return VirtualJvm.supervise(() -> {
            try (var world = setup.topology().start(seed);
                    var jvm = VirtualJvm.open(world, loader, seed)) {
                return new LibraryRun(setup, world, jvm, loader, duration)
                        .run(new SplittableRandom(seed), clients, faults);
            }
        });
    }

    static LibraryClient newClient(ApplicationLoader loader, String simpleName) throws Exception {
        var type = loader.loadClass("example.runtime." + simpleName);
        return (LibraryClient) type.getConstructor().newInstance();
    }

    private Result run(SplittableRandom random, int clients, int faults) {
        long startNanos = world.nanos();
        var threads = new ArrayList<CompletableFuture<Void>>();
        for (int number = 0; number < clients; number++) {
            int worker = number;
            var choices = random.split();
            threads.add(jvm.newProcess(worker).start("main", () -> work(worker, choices)));
        }
        for (int i = 0; i < faults; i++) scheduleFault(random.split(), clients);
        var all = CompletableFuture.allOf(threads.toArray(CompletableFuture[]::new));
        if (!jvm.runUntilDone(all, endNanos + DRAIN_NANOS))
            throw new AssertionError(setup + " hangs:\n" + jvm.threadDump());
        all.join();
        long hash = world.eventLog().hash() * 31 + world.network().fingerprint();
        return new Result(
                hash, succeeded, failed, world.nanos() - startNanos, world.eventLog().entries());
    }

    private Void work(int worker, SplittableRandom random) throws Exception {
        var client = newClient(loader, setup.client());
        client.connect(setup.topology(), setup.topology().addresses(world));
        for (long next = jvm.nanos(); jvm.nanos() < endNanos; ) {
            String key = "key" + random.nextInt(KEYS);
            String outcome;
            try {
                outcome =
                        switch (random.nextInt(5)) {
                            case 0, 1 -> "SET: " + client.set(key, "v" + random.nextInt(1000));
                            case 2, 3 -> "GET: " + client.get(key);
                            default -> "INCR: " + client.incrementLocked("counter:" + key);
                        };
                succeeded++;
            } catch (RuntimeException e) {
                outcome = e.toString();
                failed++;
            }
            world.worker(worker).logEvent(WorldEvent.WORKER_ENDS, key + " " + outcome);
            next = Math.max(next + OPERATION_INTERVAL_NANOS, jvm.nanos());
            jvm.sleep(next - jvm.nanos());
        }
        client.close();
        return null;
    }

    /// Schedules a fault of up to four seconds, after the clients have connected.
    private void scheduleFault(SplittableRandom random, int clients) {
        var events = world.eventQueue();
        events.at(
                random.nextLong(world.nanos() + SECOND, endNanos),
                () -> events.after(random.nextLong(4 * SECOND), beginFault(random, clients)));
    }

    /// Returns the action that ends the fault.
    private Runnable beginFault(SplittableRandom random, int clients) {
        var host = world.processes().get(random.nextInt(world.processes().size()));
        var machine = List.of(host.ip());
        var worker = world.worker(random.nextInt(clients));
        switch (random.nextInt(6)) {
            case 0 -> {
                host.crash();
                return host::start;
            }
            case 1 -> {
                host.powerCut();
                return host::start;
            }
            case 2 -> {
                host.pause();
                return host::resume;
            }
            case 3 -> {
                return world.network().isolate(machine)::end;
            }
            case 4 -> {
                worker.pause();
                return worker::resume;
            }
            default -> {
                world.network().reset(NetworkRoute.boundaryOf(machine));
                return () -> {};
            }
        }
    }
}
