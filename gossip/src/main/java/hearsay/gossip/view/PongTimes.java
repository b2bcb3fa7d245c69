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

/// Pong times and outgoing gossip entries of all known nodes, in arrays indexed by rank in a
/// [Roster].
///
/// The only possible news about a healthy node is that it answered another node more recently than
/// we knew. Gossip about a hundred nodes is therefore merged into an array of numbers without
/// touching any [Node]. A world of a thousand nodes has a million such objects, more than any CPU
/// cache holds.
///
/// The table is rebuilt when nodes are added or removed.
final class PongTimes {

    /// Sentinel for a pong time that gossip must not refresh: a PING to the node is pending, or the
    /// node is [#unhealthy].
    static final int FROZEN = Integer.MAX_VALUE;

    /// Number of id characters that fit in a `long` sort key together with a position.
    private static final int SORT_KEY_CHARS = 6;

    private Roster roster;
    private final Node[] nodes;

    /// Ranks, indexed by position.
    private final char[] ranks;

    /// Positions, indexed by rank.
    private final char[] positions;

    /// Latest known time at which any node received a PONG from each node.
    private final int[] pongTimes;

    /// The real pong times of the nodes whose entry in [#pongTimes] is [#FROZEN].
    private final int[] frozenPongTimes;

    /// Send time of each node's unanswered PING, in seconds.
    private final int[] pingSentSeconds;

    private final ViewSummary summary;

    /// Cached gossip entries of the nodes that are neither suspected nor failed; the times in them
    /// are ignored. Sent heartbeats share this array, so it is copied on write.
    private @Nullable GossipEntry[] entries;

    private boolean isShared;

    /// Ranks that have no entry in [#entries].
    private final BitSet uncached = new BitSet();

    /// The subset of [#uncached] that is left out of gossip until the node changes.
    private final BitSet skipped = new BitSet();

    /// Cached gossip entries of failed nodes; the times in them are ignored. Empty until a node
    /// fails.
    private @Nullable GossipEntry[] failedEntries = {};

    /// Nodes that are suspected, failed or have a failure report. Every gossip entry about them
    /// must be processed individually.
    private final BitSet unhealthy = new BitSet();

    /// The subset of [#unhealthy] in FAIL state.
    private final BitSet failed = new BitSet();

    PongTimes(List<Node> knownNodes, ViewSummary summary) {
        this.summary = summary;
        nodes = sortById(knownNodes);
        var ids = new NodeId[nodes.length];
        for (int rank = 0; rank < nodes.length; rank++) ids[rank] = nodes[rank].id;
        roster = new Roster(knownNodes.getFirst().id, ids);
        pongTimes = new int[nodes.length];
        frozenPongTimes = new int[nodes.length];
        pingSentSeconds = new int[nodes.length];
        entries = new @Nullable GossipEntry[nodes.length];
        uncached.set(0, nodes.length);
        summary.pongTimes = pongTimes;
        summary.maxPongTime = Gossip.time(0);
        summary.frozenCount = 0;
        summary.suspectCount = 0;
        summary.digest = ViewSummary.mix(roster.hashCode());
        ranks = new char[nodes.length];
        positions = new char[nodes.length];
        for (int rank = 0; rank < nodes.length; rank++) {
            nodes[rank].rank = rank;
            ranks[nodes[rank].position] = (char) rank;
            positions[rank] = (char) nodes[rank].position;
            syncFromNode(nodes[rank]);
        }
    }

    /// Sorts nodes by id. Presorting numeric keys made of the id prefixes leaves few ids to
    /// compare.
    private static Node[] sortById(List<Node> knownNodes) {
        var keys = new long[knownNodes.size()];
        for (int position = 0; position < keys.length; position++) {
            String id = knownNodes.get(position).id.hex();
            long key = 0;
            for (int i = 0; i < SORT_KEY_CHARS; i++) key = key << Byte.SIZE | id.charAt(i);
            keys[position] = key << Character.SIZE | position;
        }
        Arrays.sort(keys);
        var sorted = new Node[keys.length];
        for (int rank = 0; rank < keys.length; rank++)
            sorted[rank] = knownNodes.get((char) keys[rank]);
        Arrays.sort(sorted, Comparator.comparing(Node::id));
        return sorted;
    }

    /// Writes all times back to the nodes.
    void writeBack() {
        for (Node node : nodes) node.pongReceived = pongReceived(node);
        summary.pongTimes = new int[0];
    }

    /// Returns the node's pong time in milliseconds. PONGs received directly have millisecond
    /// precision, gossiped ones second precision.
    long pongReceived(Node node) {
        int last = pongTimes[node.rank];
        return last == FROZEN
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

    /// Returns whether the node at a position is healthy, owes no PONG, and was heard after `time`.
    boolean hasPongAfter(int position, int time) {
        int last = pongTimes[ranks[position]];
        return last > time && last != FROZEN;
    }

    /// Returns the first rank at or after `from` whose node was not heard after `time`, or -1.
    int nextSilent(int from, int time) {
        for (int rank = from; rank < pongTimes.length; rank++)
            if (pongTimes[rank] <= time) return rank;
        return -1;
    }

    /// Invalidates the cached entries of a node that changed in something other than its pong time.
    void onChanged(Node node) {
        if (!uncached.get(node.rank)) uncacheEntry(node.rank);
        skipped.clear(node.rank);
        if (failedEntries.length > 0) failedEntries[node.rank] = null;
        onPingChanged(node);
    }

    private void uncacheEntry(int rank) {
        if (isShared) entries = entries.clone();
        isShared = false;
        entries[rank] = null;
        uncached.set(rank);
    }

    /// Updates the table after a node's pending PING was set or cleared.
    void onPingChanged(Node node) {
        node.pongReceived = pongReceived(node);
        syncFromNode(node);
    }

    /// Overwrites the table's entry with the pong time and state stored in the node.
    void syncFromNode(Node node) {
        int rank = node.rank;
        boolean isUnhealthy = node.health() != Health.OK || node.hasFailureReports();
        if (isUnhealthy != unhealthy.get(rank) || node.isFailed() != failed.get(rank))
            updateHealth(rank, isUnhealthy, node.isFailed());
        boolean isFrozen = isUnhealthy || node.pingSent() != 0;
        if (pongTimes[rank] == FROZEN) summary.frozenCount--;
        if (isFrozen) summary.frozenCount++;
        int time = Gossip.time(node.pongReceived / 1000);
        pongTimes[rank] = isFrozen ? FROZEN : time;
        summary.maxPongTime = Math.max(summary.maxPongTime, time);
        if (!isFrozen) return;
        frozenPongTimes[rank] = time;
        pingSentSeconds[rank] = (int) (node.pingSent() / 1000);
    }

    private void updateHealth(int rank, boolean isUnhealthy, boolean isFailed) {
        if (unhealthy.get(rank) && !failed.get(rank)) summary.suspectCount--;
        if (isUnhealthy && !isFailed) summary.suspectCount++;
        if (isFailed != failed.get(rank)) summary.digest ^= ViewSummary.mix(~rank);
        unhealthy.set(rank, isUnhealthy);
        failed.set(rank, isFailed);
    }

    // ---- Receiving gossip. ----

    /// Merges a range of gossip if it includes no unhealthy node. Returns true if nothing remains
    /// to be done. Nearly all gossip takes this path.
    ///
    /// @param maxPongSeconds the latest plausible pong time, in seconds
    boolean mergeGossip(Gossip gossip, int stretch, long maxPongSeconds) {
        if (!isMergeable(gossip, maxPongSeconds) || containsUnhealthy(gossip, stretch))
            return false;
        gossip.raise(stretch, pongTimes);
        summary.maxPongTime = Math.max(summary.maxPongTime, gossip.latest());
        return true;
    }

    /// Merges a range of gossip except for unhealthy nodes. Returns false if its times are
    /// implausible or the sender knows different nodes.
    boolean mergeHealthy(Gossip gossip, int stretch, long maxPongSeconds) {
        if (!isMergeable(gossip, maxPongSeconds)) return false;
        gossip.raise(stretch, pongTimes); // Unhealthy nodes are FROZEN, so they stay unchanged.
        summary.maxPongTime = Math.max(summary.maxPongTime, gossip.latest());
        return true;
    }

    int nextUnhealthy(int from) {
        return unhealthy.nextSetBit(from);
    }

    private boolean isMergeable(Gossip gossip, long maxPongSeconds) {
        return gossip.latest() <= Gossip.time(maxPongSeconds) && hasSameRoster(gossip.roster());
    }

    private boolean containsUnhealthy(Gossip gossip, int stretch) {
        int from = gossip.rank(stretch);
        int first = unhealthy.nextSetBit(from);
        return first >= 0 && first < from + gossip.length(stretch);
    }

    boolean hasSameRoster(@Nullable Roster other) {
        if (roster == other) return true;
        if (other == null || !roster.equals(other)) return false;
        roster = roster.kept(other);
        return true;
    }

    /// Merges a single gossip entry. Returns false if the entry or the node needs individual
    /// processing.
    boolean mergeGossip(int position, GossipEntry entry, long seconds, long maxPongSeconds) {
        int rank = ranks[position];
        if ((entry.flags() & NodeFlags.FAILING) != 0 || unhealthy.get(rank)) return false;
        int time = Gossip.time(seconds);
        if (time > pongTimes[rank] && seconds <= maxPongSeconds) {
            pongTimes[rank] = time;
            summary.maxPongTime = Math.max(summary.maxPongTime, time);
        }
        return true;
    }

    // ---- Sending gossip. ----

    /// Adds a node to the gossip, unless it is this node, suspected or not
    /// [gossipable][Node#isGossipable].
    void appendGossip(int rank, Gossip gossip) {
        if (uncached.get(rank)) cacheOrAppendEntry(rank, gossip);
        if (!uncached.get(rank)) appendHealthy(rank, gossip);
    }

    /// Builds and caches a node's gossip entry. The entry of a failed node is added to the gossip
    /// immediately.
    private void cacheOrAppendEntry(int rank, Gossip gossip) {
        if (skipped.get(rank)) return;
        var entry = failedEntries.length == 0 ? null : failedEntries[rank];
        if (entry == null) entry = buildEntry(nodes[rank]);
        if (entry != null)
            gossip.tellFailed(roster, rank, entry, pingSentSeconds[rank], frozenPongTimes[rank]);
    }

    /// @return the node's gossip entry if it has failed, otherwise null
    private @Nullable GossipEntry buildEntry(Node node) {
        if (node.isMyself() || node.isSuspected() || !node.isGossipable()) {
            skipped.set(node.rank);
        } else if (node.isFailed()) {
            if (failedEntries.length == 0) failedEntries = new @Nullable GossipEntry[nodes.length];
            failedEntries[node.rank] = node.gossip();
            return failedEntries[node.rank];
        } else {
            // No copy is needed: no heartbeat that shares the array mentions an empty element.
            entries[node.rank] = node.gossip();
            uncached.clear(node.rank);
        }
        return null;
    }

    private void appendHealthy(int rank, Gossip gossip) {
        isShared = true;
        int index = gossip.tell(roster, rank, 1, entries, summary.maxPongTime);
        int time = pongTimes[rank];
        gossip.pongs()[index] = time == FROZEN ? frozenPongTimes[rank] : time;
        if (time == FROZEN) gossip.pings()[index] = pingSentSeconds[rank];
    }
}
