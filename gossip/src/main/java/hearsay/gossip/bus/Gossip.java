package hearsay.gossip.bus;

import hearsay.gossip.model.NodeFlags;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// What a heartbeat says of other nodes: a list of [GossipEntry], kept in columns.
///
/// Nearly all that gossip says is that others were heard, and when. What is said of nodes that
/// follow each other in a [Roster] and are well is a *stretch*: a receiver that has the same roster
/// takes in its times as one row of numbers, and looks at no entry. In a world of a thousand nodes
/// five million entries are heard each second.
public final class Gossip extends AbstractList<GossipEntry> {

    public static final Gossip NONE = new Gossip(0);

    private static final int SMALLEST = 4;

    /// Of each stretch its first rank, its first column, and its length.
    private static final int NUMBERS = 3;

    /// When each was heard, as [#time] writes it.
    private int[] pongs;

    /// When each was sent a PING that it has not answered, in seconds of Unix time; null while no
    /// node owes an answer.
    private int @Nullable [] pings;

    /// Those that are in no stretch; null while all are. Their seconds may be any.
    private @Nullable GossipEntry @Nullable [] loose;

    /// Of all stretches, by rank. Their seconds may be any.
    private @Nullable GossipEntry[] placed = {};

    /// Of those among the [#loose] that have failed, the rank plus one; null while none has.
    private char @Nullable [] failedRanks;

    /// They follow all that is in the columns.
    private @Nullable Suspects suspects;

    /// Of the columns.
    private int size;

    private int complaints;
    private long knowledge;

    private @Nullable Roster roster;
    private int[] stretches = {};
    private int numbers;

    /// No time in a stretch is later.
    private int latest = time(0);

    /// @param capacity for how many entries there is room before it has to grow
    public Gossip(int capacity) {
        pongs = new int[capacity];
    }

    public static Gossip of(List<GossipEntry> entries) {
        var gossip = new Gossip(entries.size());
        for (GossipEntry entry : entries) gossip.tell(entry);
        return gossip;
    }

    /// A second of Unix time as an `int`, in the order of time: gossip has 32 bits for it.
    public static int time(long seconds) {
        return (int) seconds ^ Integer.MIN_VALUE;
    }

    /// The second that [#time] has written.
    public static long seconds(int time) {
        return Integer.toUnsignedLong(time ^ Integer.MIN_VALUE);
    }

    /// Speaks of one node more; only for who writes the heartbeat.
    public void tell(GossipEntry entry) {
        tell(entry, entry.pingSentSeconds(), entry.pongReceivedSeconds());
    }

    /// @param entry its own seconds do not matter
    public void tell(GossipEntry entry, long pingSentSeconds, long pongReceivedSeconds) {
        grow(1);
        if ((entry.flags() & NodeFlags.FAILING) != 0) complaints++;
        if (pingSentSeconds != 0) pings()[size] = (int) pingSentSeconds;
        pongs[size] = time(pongReceivedSeconds);
        if (loose == null) loose = new @Nullable GossipEntry[pongs.length];
        loose[size++] = entry;
    }

    /// Speaks of a node that has failed, of the same roster as all stretches.
    ///
    /// @param entry its own seconds do not matter
    /// @param heard as [#time] writes it
    public void tellFailed(Roster among, int rank, GossipEntry entry, int askedSeconds, int heard) {
        grow(1);
        roster = among;
        complaints++;
        if (askedSeconds != 0) pings()[size] = askedSeconds;
        pongs[size] = heard;
        if (loose == null) loose = new @Nullable GossipEntry[pongs.length];
        if (failedRanks == null) failedRanks = new char[pongs.length];
        failedRanks[size] = (char) (rank + 1);
        loose[size++] = entry;
    }

    /// Speaks of those that its sender suspects, and of nothing after them.
    public void endWith(Suspects all) {
        if (all.size() > 0) suspects = all;
    }

    /// Speaks of nodes that have not failed and follow each other in a roster, the same in each
    /// call. Their times are to be written to [#pongs] and, if one of them owes an answer,
    /// [#pings].
    ///
    /// @param rank the first one's
    /// @param entries by rank, the same or newer ones in each call, which do not change any more;
    ///   their seconds do not matter
    /// @param notAfter none of them was heard later, as [#time] writes it
    /// @return the index of the first
    public int tell(
            Roster among, int rank, int count, @Nullable GossipEntry[] entries, int notAfter) {
        grow(count);
        int first = size;
        roster = among;
        placed = entries;
        latest = notAfter;
        if (numbers == stretches.length)
            stretches = Arrays.copyOf(stretches, Math.max(2 * numbers, SMALLEST * NUMBERS));
        stretches[numbers] = rank;
        stretches[numbers + 1] = first;
        stretches[numbers + 2] = count;
        numbers += NUMBERS;
        size += count;
        return first;
    }

    /// For who writes the heartbeat.
    public int[] pongs() {
        return pongs;
    }

    /// Likewise.
    public int[] pings() {
        if (pings == null) pings = new int[pongs.length];
        return pings;
    }

    private void grow(int count) {
        if (size + count <= pongs.length) return;
        int capacity = Math.max(2 * size + count, SMALLEST);
        pongs = Arrays.copyOf(pongs, capacity);
        if (pings != null) pings = Arrays.copyOf(pings, capacity);
        if (loose != null) loose = Arrays.copyOf(loose, capacity);
        if (failedRanks != null) failedRanks = Arrays.copyOf(failedRanks, capacity);
    }

    /// Its sender suspects no node.
    ///
    /// @param newKnowledge made of whom it knows and which of them have failed; not on the wire
    public void knows(long newKnowledge) {
        knowledge = newKnowledge;
    }

    /// 0 if a node is suspected, or no node said so.
    public long knowledge() {
        return knowledge;
    }

    // ---- Stretches. ----

    /// By which the ranks are; null if there are none.
    public @Nullable Roster roster() {
        return roster;
    }

    public int stretches() {
        return numbers / NUMBERS;
    }

    /// Whether it speaks of nodes that are in no stretch.
    public boolean isLoose() {
        return loose != null || suspects != null;
    }

    /// The rank of its first node.
    public int rank(int stretch) {
        return stretches[stretch * NUMBERS];
    }

    /// The index of its first entry.
    public int first(int stretch) {
        return stretches[stretch * NUMBERS + 1];
    }

    public int length(int stretch) {
        return stretches[stretch * NUMBERS + 2];
    }

    /// No time in a stretch is later than this one, as [#time] writes it.
    public int latest() {
        return latest;
    }

    /// Raises what is known to what this stretch says, where that is later.
    ///
    /// @param heard by rank, as [#time] writes it
    public void raise(int stretch, int[] heard) {
        int rank = rank(stretch);
        int first = first(stretch);
        int count = length(stretch);
        for (int i = 0; i < count; i++) {
            heard[rank + i] = Math.max(heard[rank + i], pongs[first + i]);
        }
    }

    // ---- Entries. ----

    /// The last entries, null if there are none of this kind.
    public @Nullable Suspects suspects() {
        return suspects;
    }

    /// How many entries stand before the [#suspects].
    public int beforeSuspects() {
        return size;
    }

    /// The rank of an entry that [#tellFailed] has added, -1 for any other.
    public int rankOfFailed(int i) {
        return failedRanks == null || i >= size ? -1 : failedRanks[i] - 1;
    }

    /// Unix time, see [GossipEntry#pongReceivedSeconds].
    public long pongReceivedSeconds(int i) {
        return i < size ? seconds(pongs[i]) : told(i).pongReceivedSeconds();
    }

    /// Likewise, see [GossipEntry#pingSentSeconds].
    public long pingSentSeconds(int i) {
        if (i >= size) return told(i).pingSentSeconds();
        return pings == null ? 0 : Integer.toUnsignedLong(pings[i]);
    }

    /// Whether it complains of no node.
    public boolean isAllWell() {
        return complaints == 0 && suspects == null;
    }

    @Override
    public GossipEntry get(int i) {
        return told(i).at(pingSentSeconds(i), pongReceivedSeconds(i));
    }

    /// An entry without a copy: its times are in [#pingSentSeconds] and [#pongReceivedSeconds].
    public GossipEntry told(int i) {
        Objects.checkIndex(i, size());
        if (suspects != null && i >= size) return suspects.get(i - size);
        var entry = loose == null ? null : loose[i];
        return entry != null ? entry : Objects.requireNonNull(placed[rankOf(i)]);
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
