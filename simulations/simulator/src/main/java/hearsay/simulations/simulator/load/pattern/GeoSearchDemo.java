package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.ReadsTheLast;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.Nearby;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Demonstrates geo search: drivers move north, report their positions and search for nearby
/// drivers, then go offline without notice.
public final class GeoSearchDemo implements Demonstration {

    private static final String MOVE_LABEL = "moves";
    private static final String FIND_LABEL = "finds";
    private static final double DEGREES_PER_STEP = 0.001;
    private static final double METRES_PER_STEP = 111.2;

    private final Duration offlineTimeout;
    private long stepCount;

    /// Settings: `silent` is the time without a report after which a driver is no longer found.
    public GeoSearchDemo(Settings settings) {
        offlineTimeout = settings.duration("silent", Duration.ofSeconds(5));
    }

    @Override
    public void work(Worker worker) {
        var world = worker.world();
        var drivers = new Nearby(worker.redis(), "drivers", offlineTimeout);
        for (int i = 0; i < 10; i++) {
            var moveSpan = worker.begins(MOVE_LABEL, driverName(worker));
            drivers.moved(driverName(worker), 13.4, DEGREES_PER_STEP * ++stepCount);
            moveSpan.end(stepCount);
            search(worker, drivers);
            world.sleep(Duration.ofMillis(world.random().nextLong(500)));
        }
        // Redis has one-second resolution here.
        world.sleep(offlineTimeout.plusSeconds(2));
        worker.begins(MOVE_LABEL, driverName(worker)).end(++stepCount);
        world.sleep(Duration.ofMillis(world.random().nextLong(3_000)));
    }

    /// Searches for all drivers that may be present. A driver's distance from the start identifies
    /// the step at which it was found.
    private static void search(Worker worker, Nearby drivers) {
        Map<String, Worker.Span> searchSpans = new LinkedHashMap<>();
        for (int i = 0; i <= worker.place(); i++)
            searchSpans.put("driver " + i, worker.begins(FIND_LABEL, "driver " + i));
        for (var match : drivers.find(13.4, 0, 1_000_000, 100)) {
            var span = searchSpans.remove(match.who());
            if (span != null) span.end(Math.round(match.metres() / METRES_PER_STEP));
        }
        // The worker's own driver must be found; others may have gone offline.
        searchSpans.forEach(
                (driver, span) -> span.end(driver.equals(driverName(worker)) ? 0 : Long.MAX_VALUE));
    }

    private static String driverName(Worker worker) {
        return "driver " + worker.place();
    }

    @Override
    public List<Promise> promises() {
        return List.of(
                new ReadsTheLast(
                                MOVE_LABEL,
                                FIND_LABEL,
                                Duration.ZERO,
                                "Each driver was found at the latest position, and not after going offline.",
                                "A driver was found at an old place")
                        .unlessDisturbed());
    }
}
