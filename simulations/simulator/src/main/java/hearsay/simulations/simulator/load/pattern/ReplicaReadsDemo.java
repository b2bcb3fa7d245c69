package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.ReadsTheLast;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Usually;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.cache.ReplicaReads;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Demonstrates read-your-writes with replica reads: users update their own page and read it back.
public final class ReplicaReadsDemo implements Demonstration {

    private static final String WRITE_LABEL = "writes a page";
    private static final String READ_LABEL = "reads a page";

    private final Duration maxLag;
    private @Nullable ReplicaReads pages;
    private long version;

    /// Settings: `behind` is the maximum replication lag that the code assumes.
    public ReplicaReadsDemo(Settings settings) {
        maxLag = settings.duration("behind", Duration.ofSeconds(1));
    }

    @Override
    public void work(Worker worker) {
        var world = worker.world();
        if (pages == null) pages = new ReplicaReads(worker.redis(), world, maxLag);
        var page = "page-" + worker.number();
        var writeSpan = worker.begins(WRITE_LABEL, page);
        pages.set(page, "" + ++version);
        writeSpan.end(version);
        for (int i = 0; i < 5; i++) {
            world.sleep(Duration.ofMillis(world.random().nextLong(maxLag.toMillis())));
            var readSpan = worker.begins(READ_LABEL, page);
            readSpan.end(pages.get(page).map(Long::parseLong).orElse(0L));
        }
    }

    @Override
    public List<Promise> promises() {
        return List.of(
                // The actual replication lag may exceed the assumed one.
                new Usually(
                        new ReadsTheLast(
                                WRITE_LABEL,
                                READ_LABEL,
                                Duration.ZERO,
                                "Each writer of a page read what it had written.",
                                "A writer read an old page")));
    }
}
