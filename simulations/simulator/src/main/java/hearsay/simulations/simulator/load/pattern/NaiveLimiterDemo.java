package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Regularly;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Usually;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.naive.LimitThatNeverEnds;
import java.time.Duration;
import java.util.List;

/// Demonstrates the naive rate limiter found in many tutorials: servers check one user's requests
/// against it.
public final class NaiveLimiterDemo implements Demonstration {

    private static final String ALLOWED_LABEL = "lets a request pass";

    private final int limit;
    private final Duration window;

    /// Settings: `limit` is the number of requests that should pass per `window`.
    public NaiveLimiterDemo(Settings settings) {
        limit = Math.toIntExact(settings.whole("limit", 20));
        window = settings.duration("window", Duration.ofSeconds(10));
    }

    @Override
    public void work(Worker worker) {
        boolean allowed =
                new LimitThatNeverEnds(worker.redis(), "api", limit, window).mayPass("Ada");
        worker.notes(allowed ? ALLOWED_LABEL : "refuses a request", "Ada", 0);
    }

    @Override
    public List<Promise> promises() {
        var description = "Some requests passed in each %s s.".formatted(window.toSeconds());
        return List.of(
                new Usually(
                        new Regularly(ALLOWED_LABEL, window, description, "No request passed")));
    }
}
