package hearsay.simulations.simulator.load.pattern;

import hearsay.client.demonstration.Breach;
import hearsay.client.demonstration.Demonstration;
import hearsay.client.demonstration.Entry;
import hearsay.client.demonstration.OneAtATime;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Usually;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.naive.LockByIncr;
import hearsay.client.pattern.naive.LockWithoutOwner;
import java.time.Duration;
import java.util.List;

/// Demonstrates the naive locks that many tutorials recommend.
public final class NaiveLockDemo implements Demonstration {

    private static final String NAME = "stock";
    private static final String HOLD_LABEL = "holds the lock";
    private static final String RELEASE_LABEL = "releases the lock";
    private static final String ACQUIRE_LABEL = "asks for the lock";

    /// Longer than any normal wait for the lock, so a longer wait counts as a permanent lockout.
    private static final Duration LOCKOUT_THRESHOLD = Duration.ofSeconds(25);

    private final Duration ttl;
    private final Duration maxWorkTime;
    private final boolean usesIncr;

    /// Settings: `by` is `incr` for INCR and EXPIRE, or `del` for a release that does not check the
    /// owner; `time` is the lock's TTL; `work` is the maximum time a worker holds it.
    public NaiveLockDemo(Settings settings) {
        ttl = settings.duration("time", Duration.ofSeconds(5));
        maxWorkTime = settings.duration("work", Duration.ofSeconds(2));
        var strategy = settings.text("by", "del");
        if (!List.of("incr", "del").contains(strategy))
            throw new IllegalArgumentException(
                    "by: '%s' is neither incr nor del".formatted(strategy));
        usesIncr = strategy.equals("incr");
    }

    @Override
    public void work(Worker worker) {
        var incrLock = new LockByIncr(worker.redis(), NAME, ttl);
        var delLock = new LockWithoutOwner(worker.redis(), NAME, ttl);
        var world = worker.world();
        try (var _ = worker.begins(ACQUIRE_LABEL, NAME, worker.number())) {
            while (!(usesIncr ? incrLock.tryAcquire() : delLock.tryAcquire())) {
                worker.notes("is refused", NAME, worker.number());
                world.sleep(Duration.ofMillis(world.random().nextLong(200) + 1));
            }
        }
        try (var _ = worker.begins(HOLD_LABEL, NAME, worker.number())) {
            world.sleep(Duration.ofMillis(world.random().nextLong(maxWorkTime.toMillis()) + 1));
        }
        worker.notes(RELEASE_LABEL, NAME, worker.number());
        if (usesIncr) incrLock.release();
        else delLock.release();
    }

    @Override
    public List<Promise> promises() {
        return List.of(new Usually(usesIncr ? new NoLockout() : new OnlyOwnerReleases()));
    }

    /// Guarantees mutual exclusion, and explains violations in which a late worker released another
    /// worker's lock.
    private record OnlyOwnerReleases() implements Promise {

        private static final OneAtATime MUTUAL_EXCLUSION =
                new OneAtATime(HOLD_LABEL, "held the lock");

        @Override
        public String says() {
            return MUTUAL_EXCLUSION.says();
        }

        @Override
        public List<Breach> breaches(List<Entry> entries) {
            return MUTUAL_EXCLUSION.breaches(entries).stream()
                    .map(breach -> explain(breach, entries))
                    .toList();
        }

        private static Breach explain(Breach breach, List<Entry> entries) {
            Entry first = breach.involved().getFirst();
            long secondStartNanos = breach.involved().getLast().fromNanos();
            boolean releasedByOther =
                    entries.stream()
                            .filter(entry -> entry.what().equals(RELEASE_LABEL))
                            .filter(entry -> entry.worker() != first.worker())
                            .anyMatch(entry ->
                                    entry.fromNanos() > first.fromNanos()
                                            && entry.fromNanos() < secondStartNanos);
            if (!releasedByOther) return breach;
            return new Breach(
                    "A late worker released the lock of the next, and two held it at once",
                    breach.involved(),
                    breach.fromNanos(),
                    breach.untilNanos());
        }
    }

    /// Guarantees that every worker that requests the lock eventually acquires it.
    private record NoLockout() implements Promise {

        @Override
        public String says() {
            return "Each worker eventually got the lock.";
        }

        @Override
        public List<Breach> breaches(List<Entry> entries) {
            long end = entries.isEmpty() ? 0 : entries.getLast().fromNanos();
            var lockedOut =
                    entries.stream()
                            .filter(entry ->
                                    entry.what().equals(ACQUIRE_LABEL)
                                            && entry.untilNanos() == Entry.NEVER)
                            .filter(entry -> end - entry.fromNanos() > LOCKOUT_THRESHOLD.toNanos())
                            .toList();
            if (lockedOut.isEmpty()) return List.of();
            return List.of(new Breach("All workers were locked out for ever", lockedOut, end, end));
        }
    }
}
