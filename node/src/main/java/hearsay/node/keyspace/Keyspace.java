package hearsay.node.keyspace;

import hearsay.node.encoding.Dictionary;
import hearsay.node.keyspace.KeyspaceObserver.EventClass;
import hearsay.node.keyspace.Keyspaces.ExpiryMode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// One database: keys with their values and TTLs.
///
/// Commands look keys up with [#lookupRead], or with [#lookupWrite] if they will modify them. These
/// lookups remove expired keys, update statistics, and pass the old value to a running snapshot.
/// Every change is reported to the observer.
public final class Keyspace {

    /// Growth of a value in bytes, in one step, above which the node checks its free memory.
    private static final int LARGE_GROWTH_BYTES = 64 * 1024;

    private final int index;
    private final Keyspaces keyspaces;
    private final long seed;
    private @Nullable SlotKeys slotKeys;
    private Dictionary<Entry> dictionary;
    private ExpiringEntries expiringEntries = new ExpiringEntries();
    private ExpiringHashes expiringHashes = new ExpiringHashes();
    private int expiryCursor;
    private long meanTtlMillis;
    private long contentBytes;

    Keyspace(int index, Keyspaces keyspaces, boolean bySlot, long seed) {
        this.index = index;
        this.keyspaces = keyspaces;
        this.seed = seed;
        dictionary = new Dictionary<>(seed, keyspaces);
        slotKeys = bySlot ? new SlotKeys() : null;
    }

    public int index() {
        return index;
    }

    public int size() {
        return dictionary.size();
    }

    public boolean isEmpty() {
        return dictionary.size() == 0;
    }

    /// Returns the number of keys that are not [hidden][#isHidden].
    public int visibleSize() {
        var hidden = keyspaces.importing().slots();
        int count = size();
        for (int slot = hidden.next(0); slot >= 0; slot = hidden.next(slot + 1))
            count -= slotKeys().count(slot);
        return count;
    }

    /// Returns whether the key is in a slot that is being imported; see [ImportingSlots].
    public boolean isHidden(Entry entry) {
        return keyspaces.importing().containsKey(entry.key());
    }

    public int expiringKeyCount() {
        return expiringEntries.size();
    }

    /// Returns the number of hashes that have fields with a TTL.
    public int expiringHashCount() {
        return expiringHashes.size();
    }

    /// Returns the database's heap size in bytes: entries, keys, values and tables.
    public long memory() {
        return contentBytes + tableMemory();
    }

    /// Returns the heap size in bytes of the tables alone, without entries.
    public long tableMemory() {
        return dictionary.memory()
                + expiringEntries.memory()
                + expiringHashes.memory()
                + slotsMemory();
    }

    /// Returns the part of [#tableMemory] that indexes keys with a TTL.
    public long expiringMemory() {
        return expiringEntries.memory();
    }

    /// Returns the part of [#tableMemory] that indexes keys by hash slot; 0 outside cluster mode.
    public long slotsMemory() {
        return slotKeys == null ? 0 : SlotKeys.MEMORY_BYTES;
    }

    /// Returns the heap size in bytes of all entries, without their keys and values.
    public long entriesMemory() {
        return size() * (slotKeys == null ? Entry.SHALLOW_SIZE : Entry.SlotEntry.SHALLOW_SIZE);
    }

    /// Returns the estimated mean TTL, a moving average over the keys that active expiry samples.
    public long meanTimeToLiveMillis() {
        return expiringEntries.size() == 0 ? 0 : meanTtlMillis;
    }

    /// Looks up a key for reading, or returns null. Counts as a hit or miss, and touches the key.
    public @Nullable Entry lookupRead(byte[] bytes, int offset, int length) {
        var entry = readNoTouch(bytes, offset, length);
        if (entry != null && keyspaces.touchesOnAccess()) keyspaces.touch(entry);
        return entry;
    }

    /// Looks up a key for a command that reads only its metadata, or returns null. Counts as a hit
    /// or miss, but does not touch the key.
    public @Nullable Entry readNoTouch(byte[] bytes, int offset, int length) {
        var entry = inspect(bytes, offset, length);
        if (entry == null && keyspaces.reportsMisses()) {
            var key = java.util.Arrays.copyOfRange(bytes, offset, offset + length);
            keyspaces.observer().onEvent(this, key, EventClass.MISS, "keymiss");
        }
        return entry;
    }

    /// Looks up a key for a command that inspects how it is stored. Like [#readNoTouch], but a miss
    /// emits no keyspace event.
    public @Nullable Entry inspect(byte[] bytes, int offset, int length) {
        var entry = findLive(bytes, offset, length);
        if (entry == null) {
            keyspaces.recordMiss();
        } else {
            keyspaces.recordHit();
        }
        return entry;
    }

    /// Looks up a key for modification, or returns null. A running snapshot receives the old value.
    ///
    /// Even a writable replica removes an expired key here, so that it does not block a new one.
    public @Nullable Entry lookupWrite(byte[] bytes, int offset, int length) {
        var entry = find(bytes, offset, length);
        if (entry == null) return null;
        if (isExpired(entry)) {
            deleteExpired(entry);
            return null;
        }
        keyspaces.beforeChange(this, entry);
        if (keyspaces.touchesOnAccess()) keyspaces.touch(entry);
        return entry;
    }

    /// Looks up a key for a command that removes or replaces it regardless of its value. An expired
    /// key is returned like any other, without being expired first.
    public @Nullable Entry lookupIncludingExpired(byte[] bytes, int offset, int length) {
        var entry = find(bytes, offset, length);
        if (entry != null) keyspaces.beforeRemoval(this, entry);
        return entry;
    }

    /// Looks up a key without updating statistics or touching it.
    public @Nullable Entry peek(byte[] bytes, int offset, int length) {
        return findLive(bytes, offset, length);
    }

    /// Prefetches several keys into the CPU cache for later lookups. Does not affect the keyspace.
    ///
    /// @param offsets the keys' offsets in `bytes`; overwritten
    /// @return a meaningless number derived from the loaded data
    public int prefetch(byte[] bytes, int[] offsets, int[] lengths, int count) {
        for (int i = 0; i < count; i++) {
            offsets[i] = dictionary.hash(bytes, offsets[i], lengths[i]);
        }
        return dictionary.prefetch(offsets, count, Keyspace::prefetch);
    }

    private static int prefetch(Entry entry) {
        int sink = entry.key().length;
        var text = entry.embeddedBytes();
        if (text != null) return sink + text.length;
        return entry.value() instanceof StringValue.Raw raw ? sink + (int) raw.memory() : sink;
    }

    /// Returns a key's bucket index, which is valid until the table grows. Inserting keys in bucket
    /// order is fast.
    public int bucketIndex(byte[] key) {
        return dictionary.bucketIndex(dictionary.hash(key, 0, key.length));
    }

    /// Returns a key's value, or null, for an observer that must not affect the node in any way.
    public @Nullable Value observe(byte[] key) {
        var entry = dictionary.observe(key);
        return entry == null ? null : entry.value();
    }

    /// Returns a key's entry even if it [#isExpired], without removing anything.
    public @Nullable Entry find(byte[] key) {
        return dictionary.find(key, 0, key.length, dictionary.hash(key, 0, key.length));
    }

    /// Looks up a key for removal, or returns null. The value will not be modified, so a running
    /// snapshot may write it later.
    public @Nullable Entry lookupForRemoval(byte[] bytes, int offset, int length) {
        var entry = find(bytes, offset, length);
        if (entry == null) return null;
        if (isExpired(entry)) {
            deleteExpired(entry);
            return null;
        }
        keyspaces.beforeRemoval(this, entry);
        return entry;
    }

    /// Adds a key that must not exist (see [#lookupWrite]). The key's bytes are copied.
    public Entry add(byte[] bytes, int offset, int length, Value value) {
        var key = java.util.Arrays.copyOfRange(bytes, offset, offset + length);
        return add(key, dictionary.hash(key, 0, length), value, value.memory());
    }

    /// Adds a key unless it exists, expired or not, and takes ownership of the array.
    ///
    /// @param memory the value's heap size, computed by the thread that created the value while it
    ///   is still in the CPU cache
    /// @return the new entry, or null if the key exists
    public @Nullable Entry addIfAbsent(byte[] key, Value value, long memory) {
        int hash = dictionary.hash(key, 0, key.length);
        boolean exists = dictionary.find(key, 0, key.length, hash) != null;
        return exists ? null : add(key, hash, value, memory);
    }

    private Entry add(byte[] key, int hash, Value value, long memory) {
        var entry =
                slotKeys == null
                        ? new Entry(key, hash, value)
                        : new Entry.SlotEntry(key, hash, value);
        entry.lruOrLfu =
                keyspaces.policy().isLfu()
                        ? LfuCounter.of(LfuCounter.INITIAL, keyspaces.nowMillis())
                        : keyspaces.nowSeconds();
        entry.snapshotNumber = keyspaces.snapshotNumber();
        dictionary.add(entry);
        keyspaces.markUsed(index);
        if (slotKeys != null) slotKeys.add((Entry.SlotEntry) entry);
        entry.accountedSize = 0;
        contentBytes += entry.memory();
        updateMemory(entry, memory);
        keyspaces.observer().onAdded(this, entry);
        return entry;
    }

    /// Replaces the value of an entry obtained from [#lookupWrite].
    public void replace(Entry entry, Value value) {
        var before = entry.value();
        entry.value(value);
        expiringHashes.onDetached(entry, before);
        updateMemory(entry);
        keyspaces.observer().onValueRemoved(this, entry, before);
    }

    /// Removes an entry obtained from [#lookupWrite]. Does not report a change: the caller reports
    /// it with the right event.
    public void remove(Entry entry) {
        expiringEntries.remove(entry);
        var value = entry.value();
        expiringHashes.onDetached(entry, value);
        if (slotKeys != null) slotKeys.remove((Entry.SlotEntry) entry);
        dictionary.remove(entry);
        contentBytes -= entry.memory() + 8L * entry.accountedSize;
        entry.accountedSize = -1;
        keyspaces.observer().onValueRemoved(this, entry, value);
    }

    /// Removes an entry of this database that was not looked up. If it has expired, it is removed
    /// as expired; otherwise the caller reports the change.
    ///
    /// @return false if the entry had expired
    public boolean removeIfLive(Entry entry) {
        if (isExpired(entry)) {
            deleteExpired(entry);
            return false;
        }
        keyspaces.beforeRemoval(this, entry);
        remove(entry);
        return true;
    }

    /// Sets the expiry time of an entry obtained from [#lookupWrite].
    ///
    /// @param atMillis Unix time in milliseconds; negative values are clamped to 0
    public void expireAt(Entry entry, long atMillis) {
        expiringEntries.set(entry, Math.max(0, atMillis));
        if (keyspaces.expiry() == ExpiryMode.HIDE)
            keyspaces.replicaLocalExpiries().add(index, entry);
    }

    /// Removes the entry's TTL and returns whether it had one.
    public boolean persist(Entry entry) {
        if (!entry.expires()) return false;
        expiringEntries.remove(entry);
        return true;
    }

    /// Reports a change to the observer, and recomputes the value's memory use.
    public void signalModified(Entry entry, EventClass eventClass, String event) {
        if (entry.accountedSize >= 0) updateMemory(entry);
        keyspaces.observer().onChanged(this, entry.key(), eventClass, event);
    }

    /// Recomputes the value's memory use after a change that does not affect watching clients, such
    /// as one to a stream's groups. The observer is not notified.
    public void signalMetadataModified(Entry entry) {
        if (entry.accountedSize >= 0) updateMemory(entry);
    }

    /// Reports an additional event for an entry whose change the observer already knows of.
    public void notifyEvent(Entry entry, EventClass eventClass, String event) {
        keyspaces.observer().onEvent(this, entry.key(), eventClass, event);
    }

    /// Removes all keys and returns how many there were.
    public int clear() {
        int count = size();
        keyspaces.observer().beforeFlush(this);
        // A running snapshot keeps the old table.
        dictionary = new Dictionary<>(seed, keyspaces);
        expiringEntries = new ExpiringEntries();
        expiringHashes = new ExpiringHashes();
        meanTtlMillis = 0;
        contentBytes = 0;
        if (slotKeys != null) slotKeys.clear();
        return count;
    }

    /// Visits the entries at `cursor`, including expired ones, and returns the next cursor, or 0 at
    /// the end. The visitor may remove the entry it is given, but no other.
    public long scan(long cursor, Consumer<? super Entry> visitor) {
        return isEmpty() ? 0 : dictionary.scan(cursor, visitor);
    }

    /// Visits every entry once. The visitor must not modify the keyspace.
    public void forEach(Consumer<Entry> visitor) {
        dictionary.forEach(visitor);
    }

    /// Returns a random unexpired key, or null if there is none. A node that may not remove expired
    /// keys can return one after 100 attempts.
    public @Nullable Entry random() {
        boolean mayAllHaveTtl = expiringEntries.size() >= visibleSize();
        for (int attempts = 0; visibleSize() > 0; attempts++) {
            var entry = randomVisibleEntry();
            // A replica keeps expired keys, so do not search forever for a live one.
            if (!isExpired(entry)) return entry;
            if (keyspaces.expiry() != ExpiryMode.REMOVE && mayAllHaveTtl && attempts >= 100)
                return entry;
            removeExpired(entry);
        }
        return null;
    }

    private Entry randomVisibleEntry() {
        if (keyspaces.importing().isEmpty()) return randomEntry();
        var hidden = keyspaces.importing().slots();
        int rank = keyspaces.random().nextInt(visibleSize());
        for (int slot = 0; ; slot++) {
            int count = hidden.contains(slot) ? 0 : slotKeys().count(slot);
            if (rank < count) return slotKeys().entries(slot, rank + 1).getLast();
            rank -= count;
        }
    }

    /// Returns a random key, expired or not. The database must not be empty.
    Entry randomEntry() {
        return dictionary.random(keyspaces.random());
    }

    /// Returns a random key with a TTL. There must be one.
    Entry randomExpiringEntry() {
        return expiringEntries.get(keyspaces.random().nextInt(expiringEntries.size()));
    }

    /// Evicts an entry because memory is full.
    public void evict(Entry entry) {
        keyspaces.beforeChange(this, entry);
        remove(entry);
        keyspaces.observer().onEvicted(this, entry.key());
    }

    /// Returns whether the entry is logically expired, although it may not have been removed yet.
    public boolean isExpired(Entry entry) {
        return entry.expireAt != Entry.NEVER
                && entry.expireAt < keyspaces.nowMillis()
                && keyspaces.expiry() != ExpiryMode.IGNORE
                && !keyspaces.isPinned(entry.key());
    }

    /// Removes an entry that [#isExpired], if this node may remove expired keys.
    public void removeExpired(Entry entry) {
        if (keyspaces.expiry() == ExpiryMode.REMOVE) deleteExpired(entry);
    }

    /// Sets the entry's idle time in seconds, capped at 68 years.
    public void setIdleSeconds(Entry entry, long seconds) {
        entry.lruOrLfu = keyspaces.nowSeconds() - (int) Math.min(seconds, Integer.MAX_VALUE);
    }

    /// Returns the seconds since the entry was last accessed.
    public long idleSeconds(Entry entry) {
        return Integer.toUnsignedLong(keyspaces.nowSeconds() - entry.lruOrLfu);
    }

    /// Returns the eviction policy.
    public EvictionPolicy policy() {
        return keyspaces.policy();
    }

    /// Returns the entry's LFU counter, from 0 to 255; see [LfuCounter].
    public int frequency(Entry entry) {
        return LfuCounter.decayedCounter(
                entry.lruOrLfu, keyspaces.nowMillis(), keyspaces.lfuDecayMinutes());
    }

    /// Restores an entry's access statistics from another node or an earlier run, using whichever
    /// value the eviction policy needs.
    ///
    /// @param idleSeconds time since the last access; negative if unknown
    /// @param counter the LFU counter, see [LfuCounter]; negative if unknown
    public void restoreAccessStats(Entry entry, long idleSeconds, int counter) {
        if (keyspaces.policy().isLfu()) {
            if (counter >= 0) entry.lruOrLfu = LfuCounter.of(counter, keyspaces.nowMillis());
        } else if (idleSeconds >= 0) {
            setIdleSeconds(entry, idleSeconds);
        }
    }

    /// Records an access to the entry.
    public void touch(Entry entry) {
        keyspaces.touch(entry);
    }

    /// Returns whether setting this expiry time deletes the key immediately. It never does on a
    /// replica, where the master decides.
    public boolean expiresImmediately(long atMillis) {
        return atMillis <= keyspaces.nowMillis() && keyspaces.expiry() == ExpiryMode.REMOVE;
    }

    /// Checks the next `count` keys with a TTL, in rotation, and removes the expired ones.
    ///
    /// @return the number of keys removed
    public int expireSample(int count) {
        if (keyspaces.expiry() != ExpiryMode.REMOVE) return 0;
        int removed = 0;
        long scaledTtlSum = 0;
        int liveCount = 0;
        for (int sampled = 0; sampled < count && expiringEntries.size() > 0; sampled++) {
            if (expiryCursor >= expiringEntries.size()) expiryCursor = 0;
            var entry = expiringEntries.get(expiryCursor);
            if (isExpired(entry)) {
                // Another entry moves into this position, so the cursor does not advance.
                deleteExpired(entry);
                removed++;
            } else {
                scaledTtlSum += (entry.expireAt - keyspaces.nowMillis()) / count;
                liveCount++;
                expiryCursor++;
            }
        }
        if (liveCount > 0) {
            long mean = (long) ((double) scaledTtlSum * count / liveCount);
            // As in Redis, each sample has a weight of 1/50 in the moving average.
            if (meanTtlMillis == 0) meanTtlMillis = mean;
            meanTtlMillis = meanTtlMillis / 50 * 49 + mean / 50;
        }
        return removed;
    }

    /// Removes at most `limit` expired fields from the hash with the earliest field expiry.
    ///
    /// @return whether there may be more
    boolean expireFields(int limit) {
        var entry = expiringHashes.earliest();
        if (entry == null || keyspaces.expiry() != ExpiryMode.REMOVE || !hasExpiredFields(entry)) {
            return false;
        }
        removeExpiredFields(entry, limit);
        return true;
    }

    /// Returns statistics for the key table; see [Dictionary#tableStats].
    public Dictionary.TableStats[] tableStats(boolean full) {
        return dictionary.tableStats(full);
    }

    /// Continues a rehash by at most this many buckets, and returns whether there is more to do.
    public boolean rehash(int bucketCount) {
        return dictionary.rehash(bucketCount);
    }

    /// Returns whether the key table is being resized.
    public boolean isRehashing() {
        return dictionary.isRehashing();
    }

    public void expand(int entryCount) {
        keyspaces.markUsed(index);
        dictionary.expand(entryCount);
    }

    /// @throws IllegalStateException if not in cluster mode
    public SlotKeys slotKeys() {
        if (slotKeys == null) throw new IllegalStateException("not in cluster mode");
        return slotKeys;
    }

    Dictionary<Entry> dictionary() {
        return dictionary;
    }

    void adopt(Keyspace other) {
        keyspaces.observer().beforeAdopt(this, other);
        dictionary = other.dictionary;
        expiringEntries = other.expiringEntries;
        expiringHashes = other.expiringHashes;
        contentBytes = other.contentBytes;
        slotKeys = other.slotKeys;
        expiryCursor = 0;
        keyspaces.observer().onAdopted(this);
    }

    void swapWith(Keyspace other) {
        var otherDictionary = other.dictionary;
        var otherExpiring = other.expiringEntries;
        var otherHashes = other.expiringHashes;
        long otherMean = other.meanTtlMillis;
        long otherContentBytes = other.contentBytes;
        other.dictionary = dictionary;
        other.expiringEntries = expiringEntries;
        other.expiringHashes = expiringHashes;
        other.meanTtlMillis = meanTtlMillis;
        other.contentBytes = contentBytes;
        dictionary = otherDictionary;
        expiringEntries = otherExpiring;
        expiringHashes = otherHashes;
        meanTtlMillis = otherMean;
        contentBytes = otherContentBytes;
    }

    void deleteExpired(Entry entry) {
        keyspaces.beforeRemoval(this, entry);
        keyspaces.observer().beforeExpire(this);
        remove(entry);
        keyspaces.recordExpiredKey();
        keyspaces.observer().onExpired(this, entry.key());
    }

    /// Returns whether reads remove expired data. A replica, or a paused master, only hides it.
    public boolean removesExpired() {
        return keyspaces.expiry() == ExpiryMode.REMOVE;
    }

    /// Returns whether the entry is a hash with logically expired fields. Lookups leave them in
    /// place.
    public boolean hasExpiredFields(Entry entry) {
        return !expiringHashes.isEmpty()
                && entry.value() instanceof HashValue hash
                && hash.earliestExpiry() < keyspaces.nowMillis()
                && keyspaces.expiry() != ExpiryMode.IGNORE
                && !keyspaces.isPinned(entry.key());
    }

    public boolean isFieldExpired(Entry entry, byte[] bytes, int offset, int length) {
        if (!hasExpiredFields(entry)) return false;
        long expireAt = ((HashValue) entry.value()).expireAt(bytes, offset, length);
        return expireAt != Entry.NEVER && expireAt < keyspaces.nowMillis();
    }

    /// Returns the Unix time in milliseconds before which a field of this hash counts as expired.
    public long fieldExpiryCutoff(Entry entry) {
        return hasExpiredFields(entry) ? keyspaces.nowMillis() : Long.MIN_VALUE;
    }

    /// Removes at most `limit` expired fields.
    ///
    /// @return whether the hash still exists; it is deleted with its last field
    public boolean removeExpiredFields(Entry entry, int limit) {
        keyspaces.beforeChange(this, entry);
        var hash = (HashValue) entry.value();
        return finishFieldExpiry(entry, hash.removeExpired(keyspaces.nowMillis(), limit));
    }

    /// Removes the given fields, which have expired.
    ///
    /// @return whether the hash still exists
    public boolean removeExpiredFields(Entry entry, List<byte[]> fields) {
        keyspaces.beforeChange(this, entry);
        return finishFieldExpiry(entry, removeFields(entry, fields));
    }

    /// Removes expired fields that the caller is about to set again. The removal is not propagated,
    /// and the key stays even if it has no field left.
    public void discardExpiredFields(Entry entry, List<byte[]> fields) {
        keyspaces.recordExpiredFields(removeFields(entry, fields).size());
        notifyEvent(entry, EventClass.HASH, "hexpired");
    }

    /// @return the fields without duplicates
    private static List<byte[]> removeFields(Entry entry, List<byte[]> fields) {
        var hash = (HashValue) entry.value();
        var removed = new ArrayList<byte[]>();
        for (var field : fields) if (hash.remove(field, 0, field.length)) removed.add(field);
        return removed;
    }

    private boolean finishFieldExpiry(Entry entry, List<byte[]> removed) {
        updateMemory(entry);
        keyspaces.recordExpiredFields(removed.size());
        keyspaces.observer().onFieldsExpired(this, entry.key(), removed);
        if (((HashValue) entry.value()).count() > 0) return true;
        remove(entry);
        keyspaces.observer().onEvent(this, entry.key(), EventClass.GENERIC, "del");
        return false;
    }

    private @Nullable Entry find(byte[] bytes, int offset, int length) {
        return dictionary.find(bytes, offset, length);
    }

    private void updateMemory(Entry entry) {
        updateMemory(entry, entry.valueMemory());
    }

    private void updateMemory(Entry entry, long memory) {
        int before = entry.accountedSize;
        int after = (int) (memory + 7 >>> 3);
        expiringHashes.onChanged(entry);
        entry.accountedSize = after;
        contentBytes += 8L * (after - before);
        if (after - before > LARGE_GROWTH_BYTES / 8) keyspaces.notifyGrowth();
    }

    private @Nullable Entry findLive(byte[] bytes, int offset, int length) {
        var entry = find(bytes, offset, length);
        if (entry == null) return null;
        if (entry.expireAt != Entry.NEVER && isExpired(entry)) {
            removeExpired(entry);
            return null;
        }
        return entry;
    }
}
