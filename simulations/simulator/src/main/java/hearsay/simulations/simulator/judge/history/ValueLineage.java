package hearsay.simulations.simulator.judge.history;

import hearsay.node.replication.ReplicationHistory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Records which value each write to a string has replaced, in a world of modelled nodes.
///
/// The final value of a register, a counter or an account does not show which writes led to it. Its
/// versions do, because they form a tree that branches wherever a failover or a restart goes back
/// to an older value:
///
/// ```
///   1 ── 2 ── 3 ── 4          the old master: 3 and 4 were discarded
///        └─── 5 ── 6          its successor: 1, 2 and 5 were only overwritten
/// ```
///
/// A version survives if it leads to the final value, or to one that was removed on purpose.
public final class ValueLineage {

    /// The node at which a value was seen, and its place in the replication stream at that time.
    public record Origin(String node, long nanos, ReplicationHistory stream, long offset) {

        /// Returns whether another stream has continued this one after the write at this place.
        boolean isInheritedBy(ReplicationHistory successor) {
            return successor.secondId().equals(stream.id())
                    && offset + 1 < successor.secondOffset();
        }

        boolean isDuring(Operation write) {
            return nanos >= write.invokedNanos()
                    && nanos <= write.completedNanos()
                    && node.equals(write.node());
        }
    }

    private static final int NONE = -1;

    /// A version is known by the entry of its write in this log.
    private final ValueLog log = new ValueLog();

    private final BitSet survivingVersions = new BitSet();

    /// The result of [#findDiscarded] by key, for which several checks ask.
    private final Map<String, Optional<List<Operation>>> results =
            new HashMap<>(); // never iterated

    /// @param replaced null if the key held no number
    public void addWrite(String key, @Nullable Long replaced, long value, Origin origin) {
        log.addWrite(key, replaced, value, origin);
    }

    /// Records a value that was read back at the end, evicted, or deleted by the scenario.
    public void addSurvivor(String key, long value, Origin origin) {
        log.addSurvivor(key, value, origin);
    }

    /// Returns the writes that were discarded; empty if the execution of one was not recorded. Call
    /// after the run.
    ///
    /// @param writes all acknowledged writes to one key of the history, in order of their replies
    Optional<List<Operation>> findDiscarded(List<Operation> writes) {
        return results.computeIfAbsent(writes.getFirst().key(), _ -> match(writes));
    }

    private Optional<List<Operation>> match(List<Operation> writes) {
        if (haveAllSurvived(writes)) return Optional.of(List.of());
        var unmatched = new VersionIndex(writes.getFirst());
        List<Operation> discarded = new ArrayList<>();
        for (var write : writes) {
            int executed = unmatched.takeExecution(write);
            if (executed == NONE) return Optional.empty();
            if (survivingVersions.get(executed)) continue;
            // The values of a register are unique, so the others stem from attempts of this write.
            boolean isUnique = write.call() == ClientCall.SET || write.call() == ClientCall.GETSET;
            if (!isUnique || !unmatched.hasSurvivor(write)) discarded.add(write);
        }
        return Optional.of(discarded);
    }

    /// Recognizes the usual case without an index: the key has only one branch, with every value.
    private boolean haveAllSurvived(List<Operation> writes) {
        long[] values = chainOf(writes.getFirst().key());
        if (writes.getFirst().call() == ClientCall.TRANSFER || values.length < writes.size())
            return false;
        Arrays.sort(values);
        // A repeated value may belong to two branches.
        for (int i = 1; i < values.length; i++) if (values[i] == values[i - 1]) return false;
        for (var write : writes) if (Arrays.binarySearch(values, effectOf(write)) < 0) return false;
        return true;
    }

    /// Returns the values written to a key, if each write replaced the one before it and the last
    /// one survived. Otherwise it returns none.
    private long[] chainOf(String key) {
        int[] entries = log.entriesOf(key);
        var values = new long[entries.length];
        int count = 0;
        boolean hasSuccessor = false;
        long expected = 0;
        for (int i = entries.length - 1; i >= 0; i--) {
            long value = log.value(entries[i]);
            if (log.isWrite(entries[i])) {
                if (!hasSuccessor || value != expected) return new long[0];
                values[count++] = value;
            }
            hasSuccessor = log.hasReplaced(entries[i]);
            expected = value + log.decrease(entries[i]);
        }
        return Arrays.copyOf(values, count);
    }

    private static long effectOf(Operation write) {
        return write.call() == ClientCall.INCR ? write.sum() : write.argument();
    }

    /// Marks the versions of a key that lead to a value that has survived.
    private void markSurvivors(int[] entries) {
        for (int survivor = 0; survivor < entries.length; survivor++) {
            if (log.isWrite(entries[survivor])) continue;
            int i = findPredecessor(entries, survivor);
            while (i != NONE && !survivingVersions.get(entries[i])) {
                survivingVersions.set(entries[i]);
                i = log.hasReplaced(entries[i]) ? findPredecessor(entries, i) : NONE;
            }
        }
    }

    /// Returns the index of the version that a node held when it made an entry. A counter or a
    /// balance can have the same value in several branches, which the replication IDs tell apart. A
    /// master forgets its ID when its first replica connects, so failing that, the node's own last
    /// write is preferred.
    private int findPredecessor(int[] entries, int index) {
        long value = log.value(entries[index]) + log.decrease(entries[index]);
        Origin holder = log.origin(entries[index]);
        int latest = NONE;
        int own = NONE;
        for (int i = index - 1; i >= 0; i--) {
            if (!log.isWrite(entries[i])) continue;
            if (own == NONE && log.node(entries[i]).equals(holder.node)) own = i;
            if (log.value(entries[i]) != value) continue;
            Origin origin = log.origin(entries[i]);
            if (origin.stream.id().equals(holder.stream.id())
                    || origin.isInheritedBy(holder.stream)) return i;
            if (latest == NONE) latest = i;
        }
        return own != NONE && log.value(entries[own]) == value ? own : latest;
    }

    /// The unmatched versions of one key of the history, by what a client knows of them: the new
    /// value, or the amount that a transfer has debited. It is a chained hash table in arrays,
    /// because a hot key has millions of versions.
    private final class VersionIndex {

        private final boolean isTransfer;
        private final int[] versions;
        private final int[] firstInBucket;
        private final int[] nextInBucket;

        VersionIndex(Operation write) {
            isTransfer = write.call() == ClientCall.TRANSFER;
            List<int[]> entries = StoredKeys.of(write).stream().map(log::entriesOf).toList();
            entries.forEach(ValueLineage.this::markSurvivors);
            versions = entries.stream().flatMapToInt(Arrays::stream).filter(log::isWrite).toArray();
            Arrays.sort(versions);

            firstInBucket = new int[versions.length + 1];
            nextInBucket = new int[versions.length];
            Arrays.fill(firstInBucket, NONE);
            for (int i = versions.length - 1; i >= 0; i--) {
                int bucket = bucketOf(effectAt(i));
                nextInBucket[i] = firstInBucket[bucket];
                firstInBucket[bucket] = i;
            }
        }

        /// Removes and returns the oldest version that a write can have created, or [#NONE].
        int takeExecution(Operation write) {
            long effect = effectOf(write);
            int bucket = bucketOf(effect);
            int previous = NONE;
            for (int i = firstInBucket[bucket]; i != NONE; i = nextInBucket[i]) {
                if (effectAt(i) == effect && log.origin(versions[i]).isDuring(write)) {
                    if (previous == NONE) firstInBucket[bucket] = nextInBucket[i];
                    else nextInBucket[previous] = nextInBucket[i];
                    return versions[i];
                }
                previous = i;
            }
            return NONE;
        }

        /// Returns whether a version with the effect of a write survives.
        boolean hasSurvivor(Operation write) {
            long effect = effectOf(write);
            for (int i = firstInBucket[bucketOf(effect)]; i != NONE; i = nextInBucket[i])
                if (effectAt(i) == effect && survivingVersions.get(versions[i])) return true;
            return false;
        }

        private long effectAt(int i) {
            return isTransfer ? log.decrease(versions[i]) : log.value(versions[i]);
        }

        private int bucketOf(long effect) {
            return Math.floorMod(Mix64.of(effect), firstInBucket.length);
        }
    }
}
