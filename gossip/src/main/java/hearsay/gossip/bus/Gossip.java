package hearsay.gossip.bus;

import hearsay.gossip.model.NodeFlags;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The gossip section of a heartbeat: a list of [GossipEntry], stored in columns.
///
/// Almost all gossip only reports when other nodes were last heard from. Entries for healthy nodes
/// that are consecutive in a [Roster] form a *stretch*. A receiver with the same roster merges a
/// stretch's times as one array, without reading any entry. This matters because a simulated
/// cluster of a thousand nodes processes five million entries per second.
public final class Gossip extends AbstractList<GossipEntry> {

    public static final Gossip NONE = new Gossip(0);

    private static final int MIN_CAPACITY = 4;

    /// Number of ints per stretch: its first rank, its first index in the columns, and its length.
    private static final int INTS_PER_STRETCH = 3;

    /// Pong time of each entry, encoded by [#time].
    private int[] pongs;

    /// Time of each entry's unanswered PING, in Unix seconds; null while no PING is outstanding.
    private int @Nullable [] pings;

    /// Entries that belong to no stretch; null while there are none. Their own timestamps are
    /// ignored.
    private @Nullable GossipEntry @Nullable [] looseEntries;

    /// Entries of all stretches, indexed by rank. Their own timestamps are ignored.
    private @Nullable GossipEntry[] entriesByRank = {};

    /// Rank plus one of each failed node in [#looseEntries]; null while there is none.
    private char @Nullable [] failedRanks;

    /// Entries for suspected nodes, which follow all entries in the columns.
    private @Nullable Suspects suspects;

    /// Number of entries in the columns.
    private int size;

    private int failingCount;

    private @Nullable Roster roster;
    private int[] stretches = {};
    private int stretchesLength;

    /// Upper bound of the pong times in all stretches.
    private int maxPongTime = time(0);

    /// @param capacity the initial capacity, in entries
    public Gossip(int capacity) {
        pongs = new int[capacity];
    }

    public static Gossip of(List<GossipEntry> entries) {
        var gossip = new Gossip(entries.size());
        for (GossipEntry entry : entries) gossip.tell(entry);
        return gossip;
    }

    /// Encodes Unix seconds as an `int` that preserves their order. Gossip timestamps have 32 bits.
    public static int time(long seconds) {
        return (int) seconds ^ Integer.MIN_VALUE;
    }

    /// Decodes a value of [#time] to Unix seconds.
    public static long seconds(int time) {
        return Integer.toUnsignedLong(time ^ Integer.MIN_VALUE);
    }

    /// Appends an entry. Only the builder of the heartbeat may call this.
    public void tell(GossipEntry entry) {
        tell(entry, entry.pingSentSeconds(), entry.pongReceivedSeconds());
    }

    /// @param entry the entry; its own timestamps are ignored
    public void tell(GossipEntry entry, long pingSentSeconds, long pongReceivedSeconds) {
        ensureCapacity(1);
        if ((entry.flags() & NodeFlags.FAILING) != 0) failingCount++;
        if (pingSentSeconds != 0) pings()[size] = (int) pingSentSeconds;
        pongs[size] = time(pongReceivedSeconds);
        if (looseEntries == null) looseEntries = new @Nullable GossipEntry[pongs.length];
        looseEntries[size++] = entry;
    }

    /// Appends an entry for a failed node. The roster must be the same as for all stretches.
    ///
    /// @param entry the entry; its own timestamps are ignored
    /// @param pongTime the pong time, encoded by [#time]
    public void tellFailed(
            Roster newRoster, int rank, GossipEntry entry, int pingSentSeconds, int pongTime) {
        ensureCapacity(1);
        roster = newRoster;
        failingCount++;
        if (pingSentSeconds != 0) pings()[size] = pingSentSeconds;
        pongs[size] = pongTime;
        if (looseEntries == null) looseEntries = new @Nullable GossipEntry[pongs.length];
        if (failedRanks == null) failedRanks = new char[pongs.length];
        failedRanks[size] = (char) (rank + 1);
        looseEntries[size++] = entry;
    }

    /// Appends the nodes that the sender suspects. Nothing may be appended afterwards.
    public void endWith(Suspects newSuspects) {
        if (newSuspects.size() > 0) suspects = newSuspects;
    }

    /// Appends a stretch of nodes that have not failed and are consecutive in the roster, which
    /// must be the same in every call. The caller then writes their times to [#pongs] and, if a
    /// PING is outstanding, to [#pings].
    ///
    /// @param rank the rank of the first node
    /// @param entries the entries indexed by rank, the same or newer in each call; they must not
    ///   change afterwards, and their own timestamps are ignored
    /// @param notAfter an upper bound of their pong times, encoded by [#time]
    /// @return the index of the first entry
    public int tell(
            Roster newRoster, int rank, int count, @Nullable GossipEntry[] entries, int notAfter) {
        ensureCapacity(count);
        int first = size;
        roster = newRoster;
        entriesByRank = entries;
        maxPongTime = notAfter;
        if (stretchesLength == stretches.length)
            stretches =
                    Arrays.copyOf(
                            stretches,
                            Math.max(2 * stretchesLength, pongs.length * INTS_PER_STRETCH));
        stretches[stretchesLength] = rank;
        stretches[stretchesLength + 1] = first;
        stretches[stretchesLength + 2] = count;
        stretchesLength += INTS_PER_STRETCH;
        size += count;
        return first;
    }

    /// Returns the column of pong times, for the builder of the heartbeat.
    public int[] pongs() {
        return pongs;
    }

    /// Returns the column of ping times, for the builder of the heartbeat.
    public int[] pings() {
        if (pings == null) pings = new int[pongs.length];
        return pings;
    }

    private void ensureCapacity(int count) {
        if (size + count <= pongs.length) return;
        int capacity = Math.max(2 * size + count, MIN_CAPACITY);
        pongs = Arrays.copyOf(pongs, capacity);
        if (pings != null) pings = Arrays.copyOf(pings, capacity);
        if (looseEntries != null) looseEntries = Arrays.copyOf(looseEntries, capacity);
        if (failedRanks != null) failedRanks = Arrays.copyOf(failedRanks, capacity);
    }

    // ---- Stretches. ----

    /// Returns the roster that the ranks refer to, or null if there are no ranks.
    public @Nullable Roster roster() {
        return roster;
    }

    public int stretches() {
        return stretchesLength / INTS_PER_STRETCH;
    }

    /// Returns whether there are entries outside the stretches.
    public boolean isLoose() {
        return looseEntries != null || suspects != null;
    }

    /// Returns the rank of a stretch's first node.
    public int rank(int stretch) {
        return stretches[stretch * INTS_PER_STRETCH];
    }

    /// Returns the index of a stretch's first entry.
    public int first(int stretch) {
        return stretches[stretch * INTS_PER_STRETCH + 1];
    }

    public int length(int stretch) {
        return stretches[stretch * INTS_PER_STRETCH + 2];
    }

    /// Returns an upper bound of the pong times in all stretches, encoded by [#time].
    public int latest() {
        return maxPongTime;
    }

    /// Merges a stretch's pong times into `pongTime`, keeping the later time for each node.
    ///
    /// @param pongTime pong times indexed by rank, encoded by [#time]
    public void raise(int stretch, int[] pongTime) {
        int rank = rank(stretch);
        int first = first(stretch);
        int count = length(stretch);
        for (int i = 0; i < count; i++) {
            pongTime[rank + i] = Math.max(pongTime[rank + i], pongs[first + i]);
        }
    }

    // ---- Entries. ----

    /// Returns the trailing entries for suspected nodes, or null if there are none.
    public @Nullable Suspects suspects() {
        return suspects;
    }

    /// Returns the number of entries before the [#suspects].
    public int beforeSuspects() {
        return size;
    }

    /// Returns the rank of an entry added by [#tellFailed], or -1 for any other entry.
    public int rankOfFailed(int i) {
        return failedRanks == null || i >= size ? -1 : failedRanks[i] - 1;
    }

    /// Returns an entry's pong time in Unix seconds, see [GossipEntry#pongReceivedSeconds].
    public long pongReceivedSeconds(int i) {
        return i < size ? seconds(pongs[i]) : told(i).pongReceivedSeconds();
    }

    /// Returns an entry's ping time in Unix seconds, see [GossipEntry#pingSentSeconds].
    public long pingSentSeconds(int i) {
        if (i >= size) return told(i).pingSentSeconds();
        return pings == null ? 0 : Integer.toUnsignedLong(pings[i]);
    }

    /// Returns whether no entry reports a suspected or failed node.
    public boolean isAllWell() {
        return failingCount == 0 && suspects == null;
    }

    @Override
    public GossipEntry get(int i) {
        return told(i).at(pingSentSeconds(i), pongReceivedSeconds(i));
    }

    /// Returns an entry without copying it. Read its times from [#pingSentSeconds] and
    /// [#pongReceivedSeconds] instead of from the entry.
    public GossipEntry told(int i) {
        Objects.checkIndex(i, size());
        if (suspects != null && i >= size) return suspects.get(i - size);
        var entry = looseEntries == null ? null : looseEntries[i];
        return entry != null ? entry : Objects.requireNonNull(entriesByRank[rankOf(i)]);
    }

    private int rankOf(int i) {
        int stretch = stretches() - 1;
        while (first(stretch) > i) stretch--;
        return rank(stretch) + i - first(stretch);
    }

    @Override
    public int size() {
        return suspects == null ? size : size + suspects.size();
    }
}
