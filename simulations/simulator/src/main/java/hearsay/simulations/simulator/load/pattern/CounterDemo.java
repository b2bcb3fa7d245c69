package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.CountsAll;
import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.count.DailyActivity;
import hearsay.client.pattern.count.TimeBuckets;
import hearsay.client.pattern.count.UniqueVisitors;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;

/// Demonstrates counters: workers count distinct visitors and periodically read the total.
public final class CounterDemo implements Demonstration {

    private static final String NAME = "visitors";
    private static final int BUCKET_COUNT = 60;
    private static final int MAX_VISITORS_PER_WORKER = 10_000;

    private final String strategy;
    private final String countLabel;
    private final String sumLabel;
    private int counted;

    /// Settings: `by` selects the counter, `buckets` (of ten seconds), `unique-visitors` or
    /// `daily-activity`.
    public CounterDemo(Settings settings) {
        strategy = settings.text("by", "buckets");
        if (!List.of("buckets", "unique-visitors", "daily-activity").contains(strategy))
            throw new IllegalArgumentException(
                    "by: '%s' is unknown; expected buckets, unique-visitors or daily-activity"
                            .formatted(strategy));
        countLabel = "counts a visitor by " + strategy;
        sumLabel = "sums the visitors by " + strategy;
    }

    @Override
    public void work(Worker worker) {
        for (int i = 0; i < 5; i++) {
            int visitor = worker.place() * MAX_VISITORS_PER_WORKER + ++counted;
            var addSpan = worker.begins(countLabel, NAME);
            recordVisitor(worker, visitor);
            addSpan.end();
        }
        var readSpan = worker.begins(sumLabel, NAME);
        readSpan.end(sum(worker));
    }

    private void recordVisitor(Worker worker, int visitor) {
        switch (strategy) {
            case "buckets" -> buckets(worker).add(1);
            case "unique-visitors" -> visitors(worker).came("visitor " + visitor);
            default -> activity(worker).on(visitor);
        }
    }

    /// Returns the total for yesterday and today, because the run may cross midnight.
    private long sum(Worker worker) {
        var today = LocalDate.EPOCH.plusDays(worker.world().currentTimeMillis() / 86_400_000);
        return switch (strategy) {
            case "buckets" ->
                    buckets(worker).last(BUCKET_COUNT).stream().mapToLong(Long::longValue).sum();
            case "unique-visitors" -> visitors(worker).count(today.minusDays(1), today);
            default -> activity(worker).count(today.minusDays(1)) + activity(worker).count(today);
        };
    }

    @Override
    public List<Promise> promises() {
        boolean isExact = !strategy.equals("unique-visitors");
        return List.of(
                new CountsAll(
                                countLabel,
                                sumLabel,
                                isExact ? 0 : 0.05,
                                "The count by %s was right%s."
                                        .formatted(strategy, isExact ? "" : " within 5 %"),
                                "The count by %s was wrong".formatted(strategy))
                        .unlessDisturbed());
    }

    private TimeBuckets buckets(Worker worker) {
        return new TimeBuckets(
                worker.redis(), worker.world(), strategy, Duration.ofSeconds(10), BUCKET_COUNT);
    }

    private UniqueVisitors visitors(Worker worker) {
        return new UniqueVisitors(worker.redis(), worker.world(), strategy, 7);
    }

    private DailyActivity activity(Worker worker) {
        return new DailyActivity(worker.redis(), worker.world(), strategy, 10_000_000, 7);
    }
}
