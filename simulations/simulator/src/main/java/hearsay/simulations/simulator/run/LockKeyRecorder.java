package hearsay.simulations.simulator.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.node.keyspace.Entry;
import hearsay.node.keyspace.Keyspace;
import hearsay.node.keyspace.StringValue;
import hearsay.simulations.observer.eventlog.WorldEvent;
import hearsay.simulations.simulator.judge.history.KeyLifetime;
import hearsay.simulations.simulator.judge.history.WorkerRecords;
import hearsay.simulations.simulator.world.Host;
import hearsay.simulations.simulator.world.World;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Samples the expiring keys on all masters, so that the report page can show a lock's key, its
/// owner and its expiry. Sampling does not change the run.
final class LockKeyRecorder {

    private static final long PERIOD_NANOS = 20_000_000;

    /// Maximum key count of a sampled master. One with more keys holds a cache or data rather than
    /// locks, and sampling it would be slow.
    private static final int MAX_KEYS = 20;

    private static final class TrackedKey {
        final String key;
        final String master;
        final long fromNanos;
        final long ttlMillis;
        String owner = "";
        long expiresNanos;

        TrackedKey(String key, String master, long fromNanos, long ttlMillis) {
            this.key = key;
            this.master = master;
            this.fromNanos = fromNanos;
            this.ttlMillis = ttlMillis;
        }
    }

    private final World world;
    private final WorkerRecords records;
    private final Map<List<String>, TrackedKey> liveKeys = new LinkedHashMap<>();

    LockKeyRecorder(World world, WorkerRecords records) {
        this.world = world;
        this.records = records;
        var _ =
                world.eventLog()
                        .subscribe(WorldEvent.WORKER_BEGINS, entry -> claim(entry.source()));
        sampleRepeatedly();
    }

    void finish() {
        liveKeys.values().forEach(this::close);
        liveKeys.clear();
    }

    /// Attributes all unowned keys to the worker, which reports holding the lock right after it has
    /// set the key.
    private void claim(String worker) {
        sample();
        for (TrackedKey tracked : liveKeys.values())
            if (tracked.owner.isEmpty()) tracked.owner = worker;
    }

    private void sampleRepeatedly() {
        sample();
        var _ = world.eventQueue().after(PERIOD_NANOS, this::sampleRepeatedly);
    }

    private void sample() {
        Set<List<String>> presentKeys = new HashSet<>();
        for (Host host : world.hosts()) {
            var components = host.components();
            if (components == null || components.replication().master() != null) continue;
            Keyspace keys = components.server().keyspaces().get(0);
            if (keys.size() <= MAX_KEYS) keys.forEach(entry -> sample(host, entry, presentKeys));
        }
        for (List<String> id : List.copyOf(liveKeys.keySet()))
            if (!presentKeys.contains(id)) close(Objects.requireNonNull(liveKeys.remove(id)));
    }

    private void sample(Host host, Entry entry, Set<List<String>> presentKeys) {
        long ttlMillis = entry.expireAt() - host.clock().millis();
        if (!entry.expires() || ttlMillis <= 0 || !(entry.value() instanceof StringValue string))
            return;
        var value = new byte[string.length()];
        string.copyTo(value, 0);
        String key = new String(entry.key(), UTF_8);
        List<String> id = List.of(host.name(), key, new String(value, UTF_8));
        presentKeys.add(id);
        TrackedKey tracked =
                liveKeys.computeIfAbsent(
                        id, _ -> new TrackedKey(key, host.name(), world.nanos(), ttlMillis));
        tracked.expiresNanos = world.nanos() + ttlMillis * 1_000_000;
    }

    private void close(TrackedKey tracked) {
        boolean hasExpired = tracked.expiresNanos <= world.nanos() + 1_000_000;
        long until = Math.min(world.nanos(), tracked.expiresNanos);
        records.add(
                new KeyLifetime(
                        tracked.key,
                        tracked.master,
                        tracked.owner,
                        tracked.fromNanos,
                        until,
                        tracked.ttlMillis,
                        hasExpired));
    }
}
