package hearsay.node.encoding;

import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A hash table keyed by byte strings, used for the keys of a database, the members of a large set
/// and the fields of a large hash.
///
/// Resizing is incremental. During a rehash there are two tables, and each operation moves one
/// bucket from the old to the new, so no operation pays for all of them.
///
/// A scan cursor visits buckets in *reversed* bit order, and so returns every entry that is present
/// throughout the scan, however the table is resized. A bucket of the small table splits into
/// buckets of the large one that share its low bits, and incrementing from the high bit covers all
/// of those before moving on.
///
/// Source: Redis documentation of SCAN, "Scan guarantees"; the cursor is Pieter Noordhuis' idea.
public final class Dictionary<N extends Dictionary.Node> {

    /// A dictionary entry. It holds the key; subclasses add the value.
    public static class Node {

        final byte[] key;
        final int hash;
        @Nullable Node next;

        /// @param hash the key's hash, from [Dictionary#hash]
        public Node(byte[] key, int hash) {
            this.key = key;
            this.hash = hash;
        }

        /// Returns the key's bytes, which must not be modified.
        public final byte[] key() {
            return key;
        }

        public final int hash() {
            return hash;
        }
    }

    /// Decides whether there is memory for a larger table.
    @FunctionalInterface
    public interface GrowthCheck {

        /// Always allows growth.
        GrowthCheck UNLIMITED = _ -> true;

        boolean hasRoomFor(long bytes);
    }

    /// Table statistics for DEBUG.
    ///
    /// @param chainHistogram the number of buckets per chain length; empty if not computed
    public record TableStats(long buckets, long nodeCount, int[] chainHistogram) {}

    /// Size of the chain length histogram. Longer chains count in its last element.
    private static final int HISTOGRAM_SIZE = 50;

    /// Load factor above which the table grows even if memory is short.
    private static final double FORCE_RESIZE_LOAD_FACTOR = 1.6;

    private static final int INITIAL_SIZE = 4;
    private static final int MAX_TABLE_SIZE = 1 << 30;

    /// The table shrinks when it has more than this many buckets per entry.
    private static final int SHRINK_RATIO = 10;

    /// Chain depth that [#random] samples in every bucket, chosen by two random bits.
    private static final int SAMPLE_DEPTH = 4;

    private static final int DEPTH_SHIFT = Long.SIZE - 2;

    /// Attempts that [#random] makes before it falls back to a biased choice. At the usual density,
    /// about one attempt in forty succeeds.
    private static final int MAX_SAMPLE_ATTEMPTS = 1000;

    private final long seed;
    private final GrowthCheck growthCheck;
    private HashBuckets table = new HashBuckets(INITIAL_SIZE);
    private @Nullable HashBuckets oldTable;
    private int rehashIndex;
    private int size;
    private int rehashPauseCount;
    private int number;

    /// @param seed the hash seed; see [KeyHash]
    public Dictionary(long seed) {
        this(seed, GrowthCheck.UNLIMITED);
    }

    /// @param growthCheck consulted before the table grows
    public Dictionary(long seed, GrowthCheck growthCheck) {
        this.seed = seed;
        this.growthCheck = growthCheck;
    }

    public int size() {
        return size;
    }

    /// Returns the database number that a running snapshot uses for these entries, regardless of
    /// any SWAPDB since it started.
    public int snapshotDatabase() {
        return number;
    }

    public void snapshotDatabase(int database) {
        number = database;
    }

    public int hash(byte[] bytes, int offset, int length) {
        return KeyHash.of(bytes, offset, length, seed);
    }

    /// Returns the node with this key, or null.
    public @Nullable N find(byte[] bytes, int offset, int length) {
        return find(bytes, offset, length, hash(bytes, offset, length));
    }

    /// Returns the node with this key, or null, given the key's precomputed [#hash].
    public @Nullable N find(byte[] bytes, int offset, int length, int hash) {
        if (oldTable != null) {
            rehashStep();
            var match = oldTable == null ? null : find(oldTable, bytes, offset, length, hash);
            if (match != null) return cast(match);
        }
        var match = find(table, bytes, offset, length, hash);
        return match == null ? null : cast(match);
    }

    /// Returns the node with this key, or null, without advancing a rehash.
    public @Nullable N observe(byte[] key) {
        int hash = hash(key, 0, key.length);
        var match = oldTable == null ? null : find(oldTable, key, 0, key.length, hash);
        if (match == null) match = find(table, key, 0, key.length, hash);
        return match == null ? null : cast(match);
    }

    /// Returns the bucket index for a hash.
    public int bucketIndex(int hash) {
        return hash & (table.length() - 1);
    }

    /// Prefetches the first node in the bucket of each hash, without comparing keys or rehashing.
    /// Returns the sum of `touch` over those nodes.
    public int prefetch(int[] hashes, int count, ToIntFunction<? super N> touch) {
        int sum = 0;
        int mask = table.length() - 1;
        for (int i = 0; i < count; i++) {
            var node = table.get(hashes[i] & mask);
            if (node != null) sum += touch.applyAsInt(cast(node));
        }
        return sum;
    }

    /// Adds an entry whose key must not be present.
    public void add(N node) {
        if (oldTable != null) {
            rehashStep();
        } else if (size >= table.length() && mayGrow()) {
            resize(table.length() * 2);
        }
        Node newNode = node;
        int bucket = newNode.hash & (table.length() - 1);
        newNode.next = table.get(bucket);
        table.set(bucket, newNode);
        size++;
    }

    public void remove(N node) {
        if (oldTable != null) rehashStep();
        if (!(oldTable != null && unlink(oldTable, node)) && !unlink(table, node)) {
            throw new IllegalStateException("not in this dictionary");
        }
        size--;
        shrinkIfSparse();
    }

    /// Grows the table in advance to hold this many entries.
    public void expand(int entryCount) {
        int wanted = tableSizeFor(entryCount);
        if (oldTable == null && wanted > table.length()) resize(wanted);
    }

    /// Moves at most this many buckets of a rehash in progress, and starts shrinking the table if
    /// it is sparse.
    ///
    /// @return whether a rehash is still in progress
    public boolean rehash(int buckets) {
        for (int i = 0; i < buckets && oldTable != null; i++) rehashStep();
        shrinkIfSparse();
        return oldTable != null;
    }

    public boolean isRehashing() {
        return oldTable != null;
    }

    public int buckets() {
        return table.length() + (oldTable == null ? 0 : oldTable.length());
    }

    /// Returns a uniformly random entry. The dictionary must not be empty.
    ///
    /// Uses rejection sampling: picks a bucket and a depth in its chain, and retries if there is no
    /// entry there. An entry in a crowded bucket is thus as likely as one that is alone. Only
    /// entries in chains longer than [#SAMPLE_DEPTH] are slightly underrepresented.
    public N random(RandomGenerator random) {
        if (oldTable != null) rehashStep();
        for (int attempt = 0; attempt < MAX_SAMPLE_ATTEMPTS; attempt++) {
            // The low bits choose the bucket, the high bits the depth.
            long bits = random.nextLong();
            var bucket = bucket(bucketNumber(bits));
            if (bucket == null) continue;
            int length = chainLength(bucket);
            int depth =
                    length > SAMPLE_DEPTH ? random.nextInt(length) : (int) (bits >>> DEPTH_SHIFT);
            if (depth < length) return cast(nodeAtDepth(bucket, depth));
        }
        return firstAfterRandomBucket(random);
    }

    /// Visits the entries at `cursor` and returns the next cursor, or 0 at the end.
    ///
    /// The visitor may remove the entry it is given, but must not add or remove others.
    public long scan(long cursor, Consumer<? super N> visitor) {
        rehashPauseCount++;
        try {
            return oldTable == null
                    ? scanSingleTable(cursor, visitor)
                    : scanBothTables(cursor, oldTable, visitor);
        } finally {
            rehashPauseCount--;
        }
    }

    /// Visits every entry once, in unspecified order. The visitor must not modify the dictionary.
    public void forEach(Consumer<? super N> visitor) {
        anyMatch(entry -> {
            visitor.accept(entry);
            return false;
        });
    }

    /// Returns whether any entry matches, stopping at the first match. The predicate must not
    /// modify the dictionary.
    public boolean anyMatch(Predicate<? super N> wanted) {
        rehashPauseCount++;
        try {
            return (oldTable != null && anyMatch(oldTable, wanted)) || anyMatch(table, wanted);
        } finally {
            rehashPauseCount--;
        }
    }

    private boolean anyMatch(HashBuckets buckets, Predicate<? super N> wanted) {
        for (int i = 0; i < buckets.length(); i++) {
            for (var entry = buckets.get(i); entry != null; entry = entry.next) {
                if (wanted.test(cast(entry))) return true;
            }
        }
        return false;
    }

    /// Pauses rehashing until a matching call of [#resumeRehash]. A multi-step walk then visits
    /// every entry once, provided that none is added or removed.
    public void pauseRehash() {
        rehashPauseCount++;
    }

    public void resumeRehash() {
        rehashPauseCount--;
    }

    /// Visits one bucket of a walk in memory order, which is much faster than a [#scan]. Rehashing
    /// must be [paused][#pauseRehash], and nothing may be added or removed.
    ///
    /// @param position the position to visit; 0 to start
    /// @return the next position, or 0 at the end
    public int walk(int position, Consumer<? super N> visitor) {
        var from = oldTable;
        int oldLength = from == null ? 0 : from.length();
        var chain =
                from != null && position < oldLength
                        ? from.get(position)
                        : table.get(position - oldLength);
        visitChain(chain, visitor);
        return position + 1 == oldLength + table.length() ? 0 : position + 1;
    }

    /// Returns the heap size in bytes, excluding the nodes.
    public long memory() {
        return Heap.objectSize(7 * 4 + 8)
                + table.memory()
                + (oldTable == null ? 0 : oldTable.memory());
    }

    /// Returns statistics for the table, or for both tables during a rehash.
    ///
    /// @param full true to also compute the chain length histogram, which is slow
    public TableStats[] tableStats(boolean full) {
        if (oldTable == null) return new TableStats[] {statsOf(table, size, full)};
        long oldTableNodeCount = 0;
        for (int i = 0; i < oldTable.length(); i++)
            oldTableNodeCount += chainLength(oldTable.get(i));
        return new TableStats[] {
            statsOf(oldTable, oldTableNodeCount, full),
            statsOf(table, size - oldTableNodeCount, full)
        };
    }

    private static TableStats statsOf(HashBuckets table, long nodeCount, boolean full) {
        var chainHistogram = new int[full ? HISTOGRAM_SIZE : 0];
        if (full) {
            for (int i = 0; i < table.length(); i++) {
                chainHistogram[Math.min(chainLength(table.get(i)), HISTOGRAM_SIZE - 1)]++;
            }
        }
        return new TableStats(table.length(), nodeCount, chainHistogram);
    }

    @SuppressWarnings("unchecked")
    private N cast(Node node) {
        return (N) node;
    }

    private long scanSingleTable(long cursor, Consumer<? super N> visitor) {
        visitChain(table.get((int) cursor & (table.length() - 1)), visitor);
        return nextCursor(cursor, table.length() - 1);
    }

    private long scanBothTables(long cursor, HashBuckets other, Consumer<? super N> visitor) {
        var small = table.length() <= other.length() ? table : other;
        var large = small == table ? other : table;
        int smallMask = small.length() - 1;
        int largeMask = large.length() - 1;
        visitChain(small.get((int) cursor & smallMask), visitor);
        long v = cursor;
        do {
            visitChain(large.get((int) v & largeMask), visitor);
            v = nextCursor(v, largeMask);
        } while ((v & (smallMask ^ largeMask)) != 0);
        return v;
    }

    /// Increments the cursor's masked bits in reversed bit order.
    private static long nextCursor(long cursor, int mask) {
        long v = cursor | ~(long) mask;
        v = Long.reverse(v);
        v++;
        return Long.reverse(v);
    }

    private void visitChain(@Nullable Node first, Consumer<? super N> visitor) {
        for (var entry = first; entry != null; ) {
            var nextEntry = entry.next;
            visitor.accept(cast(entry));
            entry = nextEntry;
        }
    }

    private static @Nullable Node find(
            HashBuckets table, byte[] bytes, int offset, int length, int hash) {
        for (var e = table.get(hash & (table.length() - 1)); e != null; e = e.next) {
            if (e.hash == hash
                    && e.key.length == length
                    && Arrays.equals(e.key, 0, length, bytes, offset, offset + length)) {
                return e;
            }
        }
        return null;
    }

    private static boolean unlink(HashBuckets table, Node entry) {
        int bucket = entry.hash & (table.length() - 1);
        Node previous = null;
        for (var e = table.get(bucket); e != null; previous = e, e = e.next) {
            if (e != entry) continue;
            if (previous == null) {
                table.set(bucket, e.next);
            } else {
                previous.next = e.next;
            }
            return true;
        }
        return false;
    }

    /// Maps the low bits of a random number to a bucket. During a rehash, the old table's buckets
    /// are numbered first.
    private int bucketNumber(long bits) {
        if (oldTable == null) return (int) bits & (table.length() - 1);
        // Buckets already moved are empty: draw from the rest of the old table and all of the new.
        long remaining = (long) oldTable.length() - rehashIndex + table.length();
        return rehashIndex + (int) (((bits & 0xffff_ffffL) * remaining) >>> 32);
    }

    private @Nullable Node bucket(int number) {
        if (oldTable == null) return table.get(number);
        return number < oldTable.length()
                ? oldTable.get(number)
                : table.get(number - oldTable.length());
    }

    /// Returns the first entry after a random bucket. This is biased, but terminates even in a
    /// table sized for millions that holds one entry.
    private N firstAfterRandomBucket(RandomGenerator random) {
        int buckets = buckets();
        int start = bucketNumber(random.nextLong());
        for (int i = 0; i < buckets; i++) {
            var match = bucket((start + i) % buckets);
            if (match != null) return cast(match);
        }
        throw new IllegalStateException("empty");
    }

    private static int chainLength(@Nullable Node first) {
        int length = 0;
        for (var entry = first; entry != null; entry = entry.next) length++;
        return length;
    }

    private static Node nodeAtDepth(Node first, int depth) {
        var entry = first;
        for (int i = 0; i < depth; i++) entry = Objects.requireNonNull(entry.next);
        return entry;
    }

    private boolean mayGrow() {
        if (table.length() >= MAX_TABLE_SIZE) return false;
        return size > FORCE_RESIZE_LOAD_FACTOR * table.length()
                || growthCheck.hasRoomFor(8L * table.length());
    }

    private void shrinkIfSparse() {
        // Do not shrink during a scan, which would continue with the mask of a table it has not
        // visited.
        if (oldTable != null || rehashPauseCount > 0 || table.length() <= INITIAL_SIZE) return;
        if ((long) size * SHRINK_RATIO < table.length()) resize(tableSizeFor(size));
    }

    private void resize(int newLength) {
        if (newLength == table.length()) return;
        oldTable = table;
        rehashIndex = 0;
        table = new HashBuckets(newLength);
        if (size == 0) oldTable = null;
    }

    /// Rehashes one non-empty bucket, examining at most ten.
    private void rehashStep() {
        var from = oldTable;
        if (from == null || rehashPauseCount > 0) return;
        for (int visited = 0; visited < 10 && rehashIndex < from.length(); visited++) {
            var entry = from.get(rehashIndex);
            if (entry != null) from.set(rehashIndex, null);
            from.releaseBefore(++rehashIndex);
            if (entry == null) continue;
            moveChain(entry);
            break;
        }
        if (rehashIndex == from.length()) oldTable = null;
    }

    private void moveChain(@Nullable Node first) {
        for (var entry = first; entry != null; ) {
            var nextEntry = entry.next;
            int bucket = entry.hash & (table.length() - 1);
            entry.next = table.get(bucket);
            table.set(bucket, entry);
            entry = nextEntry;
        }
    }

    private static int tableSizeFor(int entryCount) {
        if (entryCount >= MAX_TABLE_SIZE) return MAX_TABLE_SIZE;
        return Math.max(INITIAL_SIZE, Integer.highestOneBit(Math.max(1, entryCount - 1)) << 1);
    }
}
