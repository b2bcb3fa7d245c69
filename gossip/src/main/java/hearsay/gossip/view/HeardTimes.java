package hearsay.gossip.view;

import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Roster;
import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What others say of the nodes, and what I say of them, in columns by their ranks in a [Roster].
///
/// Of a node that is well only one thing can be news: that it answered another node later than I
/// knew. So what a heartbeat says of a hundred nodes is merged into a row of numbers, and no [Node]
/// is touched. In a world of a thousand nodes there are a million of them, more than any cache
/// holds.
///
/// It is made anew when nodes come or go.
final class HeardTimes {

    /// Stands in place of a time where nothing matters that others say of how well a node is: a
    /// PING to it is pending, or it is [#troubled].
    static final int DEAF = Integer.MAX_VALUE;

    /// So many fit into a number beside a position.
    private static final int SORTED_CHARACTERS = 6;

    private Roster roster;
    private final Node[] nodes;

    /// By position.
    private final char[] ranks;

    /// By rank.
    private final char[] positions;

    /// When each was last heard by any node, as far as I know.
    private final int[] heard;

    /// Likewise of those for which [#heard] says [#DEAF].
    private final int[] heardBefore;

    /// When they were sent the PING that they have not answered, in seconds.
    private final int[] asked;

    private final Ease ease;

    /// What I say of those that are not suspected and have not failed, whatever its times.
    /// Heartbeats refer to it: what was told is replaced by a copy before it changes.
    private @Nullable GossipEntry[] told;

    private boolean isShared;

    /// Those of whom it says nothing.
    private final BitSet untold = new BitSet();

    /// Those of them of whom there is nothing to say until they change.
    private final BitSet passedOver = new BitSet();

    /// What I say of those that have failed, whatever its times; of no length before one has.
    private @Nullable GossipEntry[] toldOfFailed = {};

    /// Those that are suspected or failed, or of whom a master complains: of them each word counts.
    private final BitSet troubled = new BitSet();

    /// Those of them that have failed.
    private final BitSet failed = new BitSet();

    HeardTimes(List<Node> all, Ease ease) {
        this.ease = ease;
        nodes = byId(all);
        var ids = new NodeId[nodes.length];
        for (int rank = 0; rank < nodes.length; rank++) ids[rank] = nodes[rank].id;
        roster = new Roster(all.getFirst().id, ids);
        heard = new int[nodes.length];
        heardBefore = new int[nodes.length];
        asked = new int[nodes.length];
        told = new @Nullable GossipEntry[nodes.length];
        untold.set(0, nodes.length);
        ease.heard = heard;
        ease.latest = Gossip.time(0);
        ease.deaf = 0;
        ease.doubts = 0;
        ease.knowledge = Ease.mix(roster.hashCode());
        ranks = new char[nodes.length];
        positions = new char[nodes.length];
        for (int rank = 0; rank < nodes.length; rank++) {
            nodes[rank].rank = rank;
            ranks[nodes[rank].position] = (char) rank;
            positions[rank] = (char) nodes[rank].position;
            heard(nodes[rank]);
        }
    }

    /// Numbers made of the first characters are sorted first, which leaves little to compare.
    private static Node[] byId(List<Node> all) {
        var keys = new long[all.size()];
        for (int position = 0; position < keys.length; position++) {
            String id = all.get(position).id.hex();
            long key = 0;
            for (int i = 0; i < SORTED_CHARACTERS; i++) key = key << Byte.SIZE | id.charAt(i);
            keys[position] = key << Character.SIZE | position;
        }
        Arrays.sort(keys);
        var sorted = new Node[keys.length];
        for (int rank = 0; rank < keys.length; rank++) sorted[rank] = all.get((char) keys[rank]);
        Arrays.sort(sorted, Comparator.comparing(Node::id));
        return sorted;
    }

    /// Writes all times back to the nodes.
    void end() {
        for (Node node : nodes) node.pongReceived = pongReceived(node);
        ease.heard = new int[0];
    }

    /// Its own answers are known to the millisecond, those to others to the second.
    long pongReceived(Node node) {
        int last = heard[node.rank];
        return last == DEAF
                ? node.pongReceived
                : Math.max(node.pongReceived, Gossip.seconds(last) * 1000);
    }

    Node node(int rank) {
        return nodes[rank];
    }

    int rank(int position) {
        return ranks[position];
    }

    int position(int rank) {
        return positions[rank];
    }

    Roster roster() {
        return roster;
    }

    /// Whether a node, by its position, is well, owes no answer and was heard after that time.
    boolean isHeardAfter(int position, int time) {
        int last = heard[ranks[position]];
        return last > time && last != DEAF;
    }

    /// The next rank, from this one on, of a node that was not heard after that time; -1 if there
    /// is none.
    int nextSilent(int from, int time) {
        for (int rank = from; rank < heard.length; rank++) if (heard[rank] <= time) return rank;
        return -1;
    }

    /// Something about a node has changed, but not when I heard it.
    void changed(Node node) {
        if (!untold.get(node.rank)) note(node.rank, null);
        passedOver.clear(node.rank);
        if (toldOfFailed.length > 0) toldOfFailed[node.rank] = null;
        pinged(node);
    }

    private void note(int rank, @Nullable GossipEntry entry) {
        if (isShared) told = told.clone();
        isShared = false;
        told[rank] = entry;
        untold.set(rank, entry == null);
    }

    /// It owes an answer, or none any more.
    void pinged(Node node) {
        node.pongReceived = pongReceived(node);
        heard(node);
    }

    /// What the node itself says of when it was heard holds.
    void heard(Node node) {
        int rank = node.rank;
        boolean isTroubled = node.health() != Health.OK || node.isAccused();
        if (isTroubled != troubled.get(rank) || node.isFailed() != failed.get(rank))
            judge(rank, isTroubled, node.isFailed());
        boolean isDeaf = isTroubled || node.pingSent() != 0;
        if (heard[rank] == DEAF) ease.deaf--;
        if (isDeaf) ease.deaf++;
        int time = Gossip.time(node.pongReceived / 1000);
        heard[rank] = isDeaf ? DEAF : time;
        ease.latest = Math.max(ease.latest, time);
        if (!isDeaf) return;
        heardBefore[rank] = time;
        asked[rank] = (int) (node.pingSent() / 1000);
    }

    private void judge(int rank, boolean isTroubled, boolean isFailed) {
        if (troubled.get(rank) && !failed.get(rank)) ease.doubts--;
        if (isTroubled && !isFailed) ease.doubts++;
        if (isFailed != failed.get(rank)) ease.knowledge ^= Ease.mix(~rank);
        troubled.set(rank, isTroubled);
        failed.set(rank, isFailed);
    }

    // ---- Hearing. ----

    /// Hears what a stretch of gossip says, if no node in it is in trouble; returns whether that
    /// was all that there was to do. In this way goes nearly all gossip.
    ///
    /// @param credible the second after which no PONG can have been heard yet
    boolean hear(Gossip gossip, int stretch, long credible) {
        if (!isCredible(gossip, credible) || isTroubled(gossip, stretch)) return false;
        gossip.raise(stretch, heard);
        ease.latest = Math.max(ease.latest, gossip.latest());
        return true;
    }

    /// Hears it but for those in trouble; returns false if it speaks of nodes that I do not know.
    boolean hearOfWell(Gossip gossip, int stretch, long credible) {
        if (!isCredible(gossip, credible)) return false;
        gossip.raise(stretch, heard); // To the others I am DEAF.
        ease.latest = Math.max(ease.latest, gossip.latest());
        return true;
    }

    int nextTroubled(int from) {
        return troubled.nextSetBit(from);
    }

    /// Whether that goes for each stretch, and what is said besides is known.
    boolean isCalm(Gossip gossip, long credible) {
        if (gossip.isEmpty()) return true;
        if (gossip.isLoose() && (ease.doubts > 0 || gossip.knowledge() != ease.knowledge))
            return false;
        if (!isCredible(gossip, credible)) return false;
        for (int stretch = 0; stretch < gossip.stretches(); stretch++) {
            if (isTroubled(gossip, stretch)) return false;
        }
        return true;
    }

    /// Hears gossip that [is calm][#isCalm].
    void hear(Gossip gossip) {
        for (int stretch = 0; stretch < gossip.stretches(); stretch++) gossip.raise(stretch, heard);
        if (gossip.stretches() > 0) ease.latest = Math.max(ease.latest, gossip.latest());
    }

    private boolean isCredible(Gossip gossip, long credible) {
        return gossip.latest() <= Gossip.time(credible) && isAmongSame(gossip.roster());
    }

    private boolean isTroubled(Gossip gossip, int stretch) {
        int from = gossip.rank(stretch);
        int first = troubled.nextSetBit(from);
        return first >= 0 && first < from + gossip.length(stretch);
    }

    boolean isAmongSame(@Nullable Roster other) {
        if (roster == other) return true;
        if (other == null || !roster.equals(other)) return false;
        roster = roster.kept(other);
        return true;
    }

    /// Likewise for a single entry.
    boolean hear(int position, GossipEntry entry, long seconds, long credible) {
        int rank = ranks[position];
        if ((entry.flags() & NodeFlags.FAILING) != 0 || troubled.get(rank)) return false;
        int time = Gossip.time(seconds);
        if (time > heard[rank] && seconds <= credible) {
            heard[rank] = time;
            ease.latest = Math.max(ease.latest, time);
        }
        return true;
    }

    // ---- Telling. ----

    /// Speaks of the nodes of these ranks, save of myself and of those that are suspected or not
    /// worth telling.
    void tell(int from, int to, Gossip gossip) {
        if (ease.doubts == 0) gossip.knows(ease.knowledge);
        for (int rank = untold.nextSetBit(from); rank >= 0 && rank < to; ) {
            prepare(rank, gossip);
            rank = untold.nextSetBit(rank + 1);
        }
        for (int rank = from; rank < to; rank = untold.nextClearBit(rank)) {
            int end = untold.nextSetBit(rank);
            if (end < 0 || end > to) end = to;
            if (end > rank) tellWell(rank, end - rank, gossip);
            rank = end;
        }
    }

    /// Finds out what to say of a node; of one that has failed it is said at once.
    private void prepare(int rank, Gossip gossip) {
        if (passedOver.get(rank)) return;
        var entry = toldOfFailed.length == 0 ? null : toldOfFailed[rank];
        if (entry == null) entry = lookAt(nodes[rank]);
        if (entry != null) gossip.tellFailed(roster, rank, entry, asked[rank], heardBefore[rank]);
    }

    /// @return what is to be said of it if it has failed
    private @Nullable GossipEntry lookAt(Node node) {
        if (node.isMyself() || node.isSuspected() || !node.isWorthTelling()) {
            passedOver.set(node.rank);
        } else if (node.isFailed()) {
            if (toldOfFailed.length == 0) toldOfFailed = new @Nullable GossipEntry[nodes.length];
            toldOfFailed[node.rank] = node.gossip();
            return toldOfFailed[node.rank];
        } else {
            note(node.rank, node.gossip());
        }
        return null;
    }

    private void tellWell(int rank, int count, Gossip gossip) {
        isShared = true;
        int first = gossip.tell(roster, rank, count, told, ease.latest);
        var pongs = gossip.pongs();
        System.arraycopy(heard, rank, pongs, first, count);
        for (int i = 0; ease.deaf > 0 && i < count; i++) {
            if (heard[rank + i] != DEAF) continue;
            pongs[first + i] = heardBefore[rank + i];
            gossip.pings()[first + i] = asked[rank + i];
        }
    }
}
