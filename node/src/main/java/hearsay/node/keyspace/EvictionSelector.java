package hearsay.node.keyspace;

import org.jspecify.annotations.Nullable;

/// Selects the next key to evict when memory is full.
///
/// Policies that compare keys sample every database, score the samples and add them to the
/// [pool][EvictionPool], whose best candidate is evicted. Random policies pick one key, rotating
/// through the databases.
public final class EvictionSelector {

    private static final int COUNTER_MAX = 255;

    /// Maximum number of sampling attempts. If they yield only keys being migrated, nothing is
    /// considered evictable.
    private static final int MAX_ATTEMPTS = 64;

    private final Keyspaces keyspaces;
    private final EvictionPool pool = new EvictionPool();
    private EvictionPolicy policy = EvictionPolicy.NOEVICTION;
    private int sampleSize = 5;
    private int nextDatabase;
    private @Nullable Keyspace selectedDatabase;

    public EvictionSelector(Keyspaces keyspaces) {
        this.keyspaces = keyspaces;
    }

    /// @param sampleCount the number of keys sampled from each database (`maxmemory-samples`)
    public void configure(EvictionPolicy newPolicy, int sampleCount) {
        if (policy != newPolicy) pool.clear();
        policy = newPolicy;
        sampleSize = sampleCount;
    }

    /// Returns the next key to evict, or null if none is evictable. Does not remove the key.
    public @Nullable Entry next() {
        if (policy == EvictionPolicy.NOEVICTION) return null;
        return policy.isRandom() ? pickRandom() : pickBest();
    }

    /// Returns the database of the key last returned by [#next].
    public Keyspace selectedDatabase() {
        if (selectedDatabase == null) throw new IllegalStateException("nothing chosen yet");
        return selectedDatabase;
    }

    private @Nullable Entry pickRandom() {
        for (int i = 0; i < keyspaces.count(); i++) {
            nextDatabase = (nextDatabase + 1) % keyspaces.count();
            var db = keyspaces.get(nextDatabase);
            if (candidateCount(db) == 0) continue;
            selectedDatabase = db;
            for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
                var entry = randomEntry(db);
                if (!keyspaces.isPinned(entry.key())) return entry;
            }
        }
        return null;
    }

    private @Nullable Entry pickBest() {
        for (int attempt = 0; attempt < MAX_ATTEMPTS && fillPool(); attempt++) {
            for (var key = pool.poll(); key != null; key = pool.poll()) {
                var db = keyspaces.get(pool.lastPolledDatabase());
                var entry = db.find(key);
                if (entry == null || (policy.isVolatile() && !entry.expires())) continue;
                if (keyspaces.isPinned(key)) continue;
                selectedDatabase = db;
                return entry;
            }
        }
        return null;
    }

    /// Adds samples from every database to the pool and returns whether there were any candidates.
    private boolean fillPool() {
        boolean hasCandidates = false;
        for (int i = 0; i < keyspaces.count(); i++) {
            var db = keyspaces.get(i);
            int count = Math.min(sampleSize, candidateCount(db));
            for (int sampleIndex = 0; sampleIndex < count; sampleIndex++) {
                var entry = randomEntry(db);
                pool.offer(i, entry.key(), score(db, entry));
                hasCandidates = true;
            }
        }
        return hasCandidates;
    }

    private int candidateCount(Keyspace db) {
        return policy.isVolatile() ? db.expiringKeyCount() : db.size();
    }

    private Entry randomEntry(Keyspace db) {
        return policy.isVolatile() ? db.randomExpiringEntry() : db.randomEntry();
    }

    /// Returns the eviction score. Keys with higher scores are evicted first.
    private long score(Keyspace db, Entry entry) {
        if (policy == EvictionPolicy.VOLATILE_TTL) return ~entry.expireAt();
        return policy.isLfu() ? COUNTER_MAX - db.frequency(entry) : db.idleSeconds(entry);
    }
}
