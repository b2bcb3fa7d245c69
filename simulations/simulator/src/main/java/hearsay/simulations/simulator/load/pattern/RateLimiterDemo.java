package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.AtMost;
import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Disturbance;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Regularly;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Usually;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.limit.FixedWindow;
import hearsay.client.pattern.limit.IfDown;
import hearsay.client.pattern.limit.RateLimiter;
import hearsay.client.pattern.limit.SlidingCounter;
import hearsay.client.pattern.limit.SlidingLog;
import hearsay.client.pattern.limit.TokenBucket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Demonstrates rate limiting: servers check one user's requests against a shared limiter, and the
/// user exceeds the limit.
public final class RateLimiterDemo implements Demonstration {

    private static final List<String> ALGORITHMS =
            List.of("fixed-window", "sliding-log", "sliding-counter", "token-bucket");

    private static final String ALLOWED_LABEL = "lets a request pass";

    private static final Set<Disturbance> EXCUSED_DISTURBANCES =
            Set.of(Disturbance.FAILOVER, Disturbance.RESTART, Disturbance.CLOCK);

    private final String algorithm;
    private final int limit;
    private final Duration window;
    private final IfDown ifDown;
    private final Duration maxGap;
    private @Nullable RateLimiter limiter;

    /// Settings: `by` is `fixed-window`, `sliding-log`, `sliding-counter` or `token-bucket`;
    /// `limit` is the number of requests allowed per `window`; `if-down` is `let-pass` or `refuse`;
    /// `silence` is the longest acceptable period in which no request passes while the user stays
    /// below the limit.
    public RateLimiterDemo(Settings settings) {
        algorithm = settings.text("by", "sliding-log");
        if (!ALGORITHMS.contains(algorithm))
            throw new IllegalArgumentException(
                    "by: '%s' is not a limiter; expected one of %s"
                            .formatted(algorithm, String.join(", ", ALGORITHMS)));
        limit = Math.toIntExact(settings.whole("limit", 10));
        window = settings.duration("window", Duration.ofSeconds(5));
        maxGap = settings.duration("silence", Duration.ZERO);
        var ifDownSetting = settings.text("if-down", "refuse");
        if (!List.of("let-pass", "refuse").contains(ifDownSetting))
            throw new IllegalArgumentException(
                    "if-down: '%s' is neither let-pass nor refuse".formatted(ifDownSetting));
        ifDown = ifDownSetting.equals("refuse") ? IfDown.REFUSE : IfDown.LET_PASS;
    }

    @Override
    public void work(Worker worker) {
        if (limiter == null) limiter = createLimiter(worker);
        long requestNanos = worker.world().nanoTime();
        if (limiter.ask("Ada").isZero()) worker.notes(ALLOWED_LABEL, "Ada", 0, requestNanos);
    }

    private RateLimiter createLimiter(Worker worker) {
        var redis = worker.redis();
        var world = worker.world();
        double perSecond = limit * 1000.0 / window.toMillis();
        return switch (algorithm) {
            case "fixed-window" -> new FixedWindow(redis, world, "api", limit, window, ifDown);
            case "sliding-log" -> new SlidingLog(redis, world, "api", limit, window, ifDown);
            case "sliding-counter" ->
                    new SlidingCounter(redis, world, "api", limit, window, ifDown);
            default -> new TokenBucket(redis, world, "api", limit, perSecond, ifDown);
        };
    }

    /// Only the sliding log is exact. Windows admit up to twice the limit in the worst case. A
    /// token bucket admits the limit in one burst and as many again as it refills.
    @Override
    public List<Promise> promises() {
        var exactLimit = new AtMost(ALLOWED_LABEL, limit, window, "requests passed");
        // The limiter is configured to fail open while Redis is down.
        if (ifDown.equals(IfDown.LET_PASS)) return List.of(new Usually(exactLimit));
        if (maxGap.isPositive())
            return List.of(exactLimit.unless(EXCUSED_DISTURBANCES), noLongGaps());
        if (algorithm.equals("sliding-log"))
            return List.of(exactLimit.unless(EXCUSED_DISTURBANCES));
        var doubleLimit = new AtMost(ALLOWED_LABEL, 2 * limit, window, "requests passed");
        if (algorithm.equals("token-bucket"))
            return List.of(doubleLimit.unless(EXCUSED_DISTURBANCES));
        return List.of(new Usually(exactLimit), doubleLimit.unless(EXCUSED_DISTURBANCES));
    }

    private Promise noLongGaps() {
        return new Usually(
                new Regularly(
                        ALLOWED_LABEL,
                        maxGap,
                        "Requests passed all the time.",
                        "No request passed"));
    }
}
