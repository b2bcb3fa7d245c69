package hearsay.simulations.simulator.load.pattern;

import hearsay.client.connection.Reply;
import hearsay.client.demonstration.OnlyOnce;
import hearsay.client.demonstration.Promise;
import hearsay.client.demonstration.Settings;
import hearsay.client.demonstration.Usually;
import hearsay.client.demonstration.Worker;
import hearsay.client.pattern.FencedValue;
import hearsay.client.routing.RedisClient;
import hearsay.client.routing.RequestOptions;
import hearsay.client.routing.TimeLimit;
import java.time.Duration;

/// A counter in a database that lock holders increment in turn: each reads it, works, and writes
/// the next value. If two holders replace the same value, an update is lost.
///
/// @param isFenced whether the database checks the fencing token and rejects stale holders
/// @param maxWorkTime the maximum time between a worker's read and its write
/// @param limit the timeout of each database request, so that the lock does not expire meanwhile
record GuardedCounter(boolean isFenced, Duration maxWorkTime, TimeLimit limit) {

    static final String KEY = "number";

    private static final String UPDATE_LABEL = "replaces the number";

    /// Reads the settings: `fenced` is whether the database checks the fencing token; `work` is the
    /// maximum time a worker needs the number.
    ///
    /// @param ttl the TTL after which a crashed holder's lock is released
    static GuardedCounter of(Settings settings, Duration ttl) {
        return new GuardedCounter(
                settings.flag("fenced", true),
                settings.duration("work", Duration.ofSeconds(2)),
                new TimeLimit(Math.max(1, ttl.toMillis() / 10)));
    }

    /// @param fencingToken the lock holder's fencing token
    void increment(Worker worker, RedisClient database, long fencingToken) {
        try {
            if (isFenced)
                incrementFenced(worker, new FencedValue(database, KEY, limit), fencingToken);
            else increment(worker, database);
        } catch (FencedValue.TooLate _) {
            worker.notes("comes too late", KEY, 0);
        }
    }

    private void incrementFenced(Worker worker, FencedValue value, long fencingToken) {
        var current = value.read(fencingToken);
        long number = current.isEmpty() ? 0 : Long.parseLong(current);
        simulateWork(worker);
        value.write(fencingToken, "" + (number + 1));
        worker.notes(UPDATE_LABEL, KEY, number);
    }

    private void increment(Worker worker, RedisClient database) {
        var timeout = RequestOptions.NONE.within(limit);
        var current = database.call(timeout, "GET", KEY).orThrow();
        long number = current == Reply.Nil.NIL ? 0 : Long.parseLong(current.text());
        simulateWork(worker);
        var _ = database.call(timeout, "SET", KEY, "" + (number + 1)).orThrow();
        worker.notes(UPDATE_LABEL, KEY, number);
    }

    private void simulateWork(Worker worker) {
        var world = worker.world();
        world.sleep(Duration.ofMillis(world.random().nextLong(maxWorkTime.toMillis()) + 1));
    }

    /// Returns the guarantee that no update is lost. With fencing, it holds under any fault.
    Promise promise() {
        var noLostUpdate =
                new OnlyOnce(
                        UPDATE_LABEL,
                        "No change was lost.",
                        "A change was lost, since two workers replaced the same number");
        return isFenced ? noLostUpdate : new Usually(noLostUpdate);
    }
}
