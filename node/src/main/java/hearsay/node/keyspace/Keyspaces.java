package hearsay.node.keyspace;

import hearsay.gossip.migration.MigrationSpec;
import hearsay.gossip.model.Slot;
import hearsay.gossip.model.SlotSet;
import hearsay.node.encoding.Dictionary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// All databases of a node and their shared state: the current time, the observer and the expiry
/// mode.
public final class Keyspaces implements Dictionary.GrowthCheck {

    /// The treatment of expired keys.
    public enum ExpiryMode {
        /// On a master: an expired key is removed when a command accesses it.
        REMOVE,
        /// On a replica: an expired key is hidden from clients, but only the master removes it.
        HIDE,
        /// For commands from the replication stream: an expired key is still visible.
        IGNORE
    }

    /// Observes the replacement of all data, which ends atomic slot migrations.
    public interface ReplacementListener {

        /// Called after all keys have been dropped or replaced.
        ///
        /// @param imports the imports that the new data records
        void onReplaced(List<MigrationSpec> imports);
    }

    private static final KeyspaceObserver NO_OP_OBSERVER =
            new KeyspaceObserver() {
                @Override
                public void onChanged(
                        Keyspace db, byte[] key, EventClass eventClass, String event) {}

                @Override
                public void onEvent(Keyspace db, byte[] key, EventClass eventClass, String event) {}

                @Override
                public void beforeExpire(Keyspace db) {}

                @Override
                public void onExpired(Keyspace db, byte[] key) {}

                @Override
                public void onFieldsExpired(Keyspace db, byte[] key, List<byte[]> fields) {}

                @Override
                public void onEvicted(Keyspace db, byte[] key) {}

                @Override
                public void onAdded(Keyspace db, Entry entry) {}

                @Override
                public void onValueRemoved(Keyspace db, Entry entry, Value value) {}

                @Override
                public void beforeFlush(Keyspace db) {}

                @Override
                public void beforeAdopt(Keyspace db, Keyspace other) {}

                @Override
                public void onAdopted(Keyspace db) {}

                @Override
                public void onSwapped(Keyspace first, Keyspace second) {}
            };

    private final List<Keyspace> databases;
    private final boolean indexBySlot;
    private final KeyspaceObserver observer;
    private final RandomGenerator random;
    private long nowMillis;
    private int nowSeconds;
    private ExpiryMode expiry = ExpiryMode.REMOVE;
    private final long emptyDatabaseMemory;
    private int usedDatabaseCount;
    private boolean touchOnAccess = true;
    private EvictionPolicy policy = EvictionPolicy.NOEVICTION;
    private boolean lfuEnabled;
    private int lfuLogFactor = 10;
    private int lfuDecayMinutes = 1;
    private long memoryLimit = Long.MAX_VALUE;
    private Runnable onGrowth = () -> {};
    private boolean reportsMisses;
    private final KeysInFlight inFlight = new KeysInFlight();
    private final ImportingSlots importing = new ImportingSlots();
    private ReplacementListener replacementListener = _ -> {};
    private final ReplicaLocalExpiries replicaLocalExpiries = new ReplicaLocalExpiries();
    private @Nullable Snapshot snapshot;
    private int snapshotCount;
    private long hits;
    private long misses;
    private long expiredKeys;
    private long expiredFields;

    /// @param indexBySlot whether to index the keys by hash slot, for cluster mode
    public Keyspaces(
            int count, boolean indexBySlot, RandomGenerator random, KeyspaceObserver observer) {
        this.random = random;
        this.indexBySlot = indexBySlot;
        this.observer = observer;
        databases = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            databases.add(new Keyspace(i, this, indexBySlot, random.nextLong()));
        }
        emptyDatabaseMemory = databases.getFirst().memory();
    }

    /// Returns the same number of empty databases without an observer, to be filled and then
    /// [adopted][#adopt].
    public Keyspaces emptyCopy() {
        var copy = new Keyspaces(count(), indexBySlot, random, NO_OP_OBSERVER);
        copy.now(nowMillis);
        copy.expiry(ExpiryMode.IGNORE);
        copy.configureAccessTracking(policy, lfuLogFactor, lfuDecayMinutes);
        return copy;
    }

    /// Replaces all contents with those of `source`, which must not be used afterwards. A running
    /// snapshot keeps the old contents.
    public void adopt(Keyspaces source) {
        usedDatabaseCount = count();
        for (int i = 0; i < databases.size(); i++) databases.get(i).adopt(source.get(i));
        replacementListener.onReplaced(source.importing.imports());
    }

    public Keyspace get(int index) {
        return databases.get(index);
    }

    public int count() {
        return databases.size();
    }

    public List<Keyspace> all() {
        return Collections.unmodifiableList(databases);
    }

    /// Rehashes the given number of buckets in each table that is being resized.
    public void rehash(int bucketCount) {
        for (int i = 0; i < databases.size(); i++) databases.get(i).rehash(bucketCount);
    }

    /// Returns whether any hash has fields with a TTL.
    boolean hasExpiringFields() {
        for (int i = 0; i < databases.size(); i++) {
            if (databases.get(i).expiringHashCount() > 0) return true;
        }
        return false;
    }

    /// Returns the cached time, which all commands see until it is next updated.
    public long nowMillis() {
        return nowMillis;
    }

    public void now(long millis) {
        nowMillis = millis;
        nowSeconds = (int) (millis / 1000);
    }

    /// Configures key access tracking: access frequency under an LFU policy, otherwise the last
    /// access time.
    ///
    /// @param logFactor the higher, the more accesses it takes to increment the counter
    ///   (`lfu-log-factor`)
    /// @param decayMinutes idle minutes after which the counter is decremented; 0 disables decay
    public void configureAccessTracking(EvictionPolicy newPolicy, int logFactor, int decayMinutes) {
        policy = newPolicy;
        lfuEnabled = newPolicy.isLfu();
        lfuLogFactor = logFactor;
        lfuDecayMinutes = decayMinutes;
    }

    /// Returns the policy set by [#configureAccessTracking].
    public EvictionPolicy policy() {
        return policy;
    }

    int lfuDecayMinutes() {
        return lfuDecayMinutes;
    }

    void touch(Entry entry) {
        entry.lruOrLfu =
                lfuEnabled
                        ? LfuCounter.recordAccess(
                                entry.lruOrLfu, nowMillis, lfuDecayMinutes, lfuLogFactor, random)
                        : nowSeconds;
    }

    /// Sets the memory limit for all databases together. Their tables do not grow beyond it unless
    /// they must.
    public void setMemoryLimit(long bytes) {
        memoryLimit = bytes;
    }

    @Override
    public boolean hasRoomFor(long bytes) {
        return memoryLimit == Long.MAX_VALUE || memory() + bytes <= memoryLimit;
    }

    /// Registers a callback that runs whenever a single value has grown substantially.
    public void onGrowth(Runnable callback) {
        onGrowth = callback;
    }

    void notifyGrowth() {
        onGrowth.run();
    }

    int nowSeconds() {
        return nowSeconds;
    }

    ReplicaLocalExpiries replicaLocalExpiries() {
        return replicaLocalExpiries;
    }

    /// Returns the number of keys that were given a TTL by this replica's own clients.
    public int replicaLocalExpiryCount() {
        return replicaLocalExpiries.count();
    }

    public ExpiryMode expiry() {
        return expiry;
    }

    public void expiry(ExpiryMode policy) {
        expiry = policy;
    }

    /// Sets whether a lookup counts as an access to the key (`CLIENT NO-TOUCH`).
    public void setTouchOnAccess(boolean enabled) {
        touchOnAccess = enabled;
    }

    /// Sets whether key misses are reported to the observer.
    public void setReportMisses(boolean enabled) {
        reportsMisses = enabled;
    }

    boolean reportsMisses() {
        return reportsMisses;
    }

    boolean touchesOnAccess() {
        return touchOnAccess;
    }

    /// Returns the heap used by all databases, in bytes.
    public long memory() {
        long total = 0;
        for (int i = 0; i < usedDatabaseCount; i++) total += databases.get(i).memory();
        return total + (databases.size() - usedDatabaseCount) * emptyDatabaseMemory;
    }

    /// Marks a database as used, so that memory accounting need not visit all (usually 16)
    /// databases.
    void markUsed(int index) {
        if (index >= usedDatabaseCount) usedDatabaseCount = index + 1;
    }

    public boolean isEmpty() {
        return databases.stream().allMatch(Keyspace::isEmpty);
    }

    /// Returns the number of keys in a hash slot, in all databases. Only for cluster mode.
    public int countKeysInSlot(int slot) {
        int count = 0;
        for (int i = 0; i < usedDatabaseCount; i++)
            count += databases.get(i).slotKeys().count(slot);
        return count;
    }

    /// Returns the hash slots that contain keys. Only for cluster mode.
    public SlotSet slotsWithKeys() {
        var slots = new SlotSet.Builder();
        for (int slot = 0; slot < Slot.COUNT; slot++)
            if (countKeysInSlot(slot) > 0) slots.add(slot);
        return slots.build();
    }

    public void clear() {
        databases.forEach(Keyspace::clear);
        replacementListener.onReplaced(List.of());
    }

    /// Exchanges the content of two databases.
    public void swap(int first, int second) {
        if (first == second) return;
        markUsed(Math.max(first, second));
        get(first).swapWith(get(second));
        observer.onSwapped(get(first), get(second));
    }

    public long hits() {
        return hits;
    }

    public long misses() {
        return misses;
    }

    public long expiredKeys() {
        return expiredKeys;
    }

    /// Returns the number of hash fields that have expired.
    public long expiredFields() {
        return expiredFields;
    }

    public void resetStatistics() {
        expiredFields = 0;
        hits = 0;
        misses = 0;
        expiredKeys = 0;
    }

    /// Returns the keys that are being migrated to another node.
    public KeysInFlight inFlight() {
        return inFlight;
    }

    /// Returns the slots that are being imported atomically.
    public ImportingSlots importing() {
        return importing;
    }

    /// Returns whether a migration keeps this key from expiring and from being evicted.
    boolean isPinned(byte[] key) {
        return inFlight.contains(key) || importing.containsKey(key);
    }

    public void setReplacementListener(ReplacementListener listener) {
        replacementListener = listener;
    }

    /// Starts a point-in-time snapshot of all databases.
    ///
    /// @throws IllegalStateException if a snapshot is already running
    public Snapshot startSnapshot(Snapshot.Sink sink) {
        if (snapshot != null) throw new IllegalStateException("a snapshot is already in progress");
        var content = new ArrayList<Snapshot.DatabaseContent>();
        for (var db : databases)
            content.add(new Snapshot.DatabaseContent(db.dictionary(), db.expiringKeyCount()));
        snapshot = new Snapshot(content, ++snapshotCount, sink, this::onSnapshotEnd);
        return snapshot;
    }

    public boolean hasSnapshot() {
        return snapshot != null;
    }

    private void onSnapshotEnd() {
        snapshot = null;
    }

    void beforeChange(Keyspace db, Entry entry) {
        if (snapshot != null) snapshot.beforeChange(db.dictionary(), entry);
    }

    void beforeRemoval(Keyspace db, Entry entry) {
        if (snapshot != null) snapshot.beforeRemoval(db.dictionary(), entry);
    }

    int snapshotNumber() {
        return snapshotCount;
    }

    void recordHit() {
        hits++;
    }

    void recordMiss() {
        misses++;
    }

    void recordExpiredFields(int count) {
        expiredFields += count;
    }

    void recordExpiredKey() {
        expiredKeys++;
    }

    KeyspaceObserver observer() {
        return observer;
    }

    RandomGenerator random() {
        return random;
    }
}
