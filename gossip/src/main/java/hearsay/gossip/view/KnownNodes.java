package hearsay.gossip.view;

import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Roster;
import hearsay.gossip.bus.Suspects;
import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.rules.Rules;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// All known nodes: this node first, then the others in order of discovery.
///
/// Data that is queried for many nodes at once is kept in arrays with one value per node, so that a
/// tick or a heartbeat touches only the few affected nodes. This class holds the time at which each
/// node must be checked, and [PongTimes] holds the gossip data. The arrays are derived from the
/// nodes' fields, and nodes report their changes to this class.
public final class KnownNodes implements Iterable<Node> {

    private static final long IMMEDIATELY = Long.MIN_VALUE;

    private final NodeIdIndex positions = new NodeIdIndex();
    private final List<Node> nodeList = new ArrayList<>();
    final FailureReports reports = new FailureReports();

    /// Built lazily; reset to null when nodes are added or removed.
    private @Nullable PongTimes times;

    private final TimerWheel checks = new TimerWheel();

    /// Nodes to check once they have been silent for [#silenceMillis]. They are not scheduled in
    /// [#checks] while [#times] shows a PONG after [#silenceCutoff].
    private final BitSet silenceWatched = new BitSet();

    private long silenceMillis;

    /// Cutoff in seconds: a node without a PONG after it has been silent for [#silenceMillis].
    private int silenceCutoff;

    /// Nodes to check when refused connections may succeed again.
    private final BitSet refused = new BitSet();

    private final BitSet suspected = new BitSet();
    private final BitSet failed = new BitSet();

    /// Number of changes to suspected nodes, including nodes entering or leaving PFAIL.
    private int suspectsVersion;

    private final QuorumCounts quorumCounts = new QuorumCounts();
    private final ViewSummary summary = new ViewSummary();
    private int changeCount;

    public @Nullable Node get(NodeId id) {
        int position = positions.find(id);
        return position < 0 ? null : nodeList.get(position);
    }

    public Node get(int position) {
        return nodeList.get(position);
    }

    /// Returns the position of a node, or -1 if it is unknown.
    public int find(NodeId id) {
        return positions.find(id);
    }

    /// Returns the number of nodes, including this node and those in handshake.
    public int size() {
        return nodeList.size();
    }

    public Node random(RandomGenerator random) {
        return nodeList.get(random.nextInt(nodeList.size()));
    }

    public void add(Node node) {
        int position = nodeList.size();
        if (positions.find(node.id) >= 0)
            throw new IllegalStateException("already known: " + node.id);
        invalidatePongTimes();
        incrementVersion();
        nodeList.add(node);
        positions.add(node.id);
        node.nodes = this;
        node.position = position;
        updateHealthIndex(node);
        checkNow(node);
    }

    void remove(Node node) {
        invalidatePongTimes();
        incrementVersion();
        node.nodes = null;
        nodeList.remove(node.position);
        reports.forget(node.position);
        checks.clear();
        positions.clear();
        silenceWatched.clear();
        refused.clear();
        suspected.clear();
        failed.clear();
        quorumCounts.clear();
        for (int position = 0; position < nodeList.size(); position++) {
            var other = nodeList.get(position);
            other.position = position;
            positions.add(other.id);
            updateHealthIndex(other);
            checkNow(other); // Most positions have changed.
        }
        suspectsVersion++;
    }

    /// Changes a node's id, at the end of a handshake or after a hard reset of this node.
    public void rename(Node node, NodeId id) {
        invalidatePongTimes();
        node.setId(id);
        positions.clear();
        for (Node other : nodeList) positions.add(other.id);
    }

    /// Replaces a node's id with the equal instance that the node itself sent, so that ids compare
    /// by reference.
    public void intern(Node node, NodeId sameId) {
        positions.replace(node.position, sameId);
        node.id = sameId;
    }

    /// Returns a copy, for loops that remove nodes.
    public List<Node> snapshot() {
        return List.copyOf(nodeList);
    }

    @Override
    public Iterator<Node> iterator() {
        return nodeList.iterator();
    }

    /// Returns the version of the stored node descriptions. While it is unchanged, a description
    /// that contained nothing new need not be processed again.
    public int version() {
        return summary.version;
    }

    /// Increments the version. This is also needed to force a full exchange when nothing has
    /// changed.
    public void incrementVersion() {
        summary.version++;
        changeCount++;
    }

    /// Returns the summary of this view, which stays the same object.
    public ViewSummary summary() {
        ensurePongTimes();
        return summary;
    }

    QuorumCounts quorumCounts(Rules rules) {
        for (int i = quorumCounts.nextChanged(0); i >= 0; i = quorumCounts.nextChanged(i + 1)) {
            var node = nodeList.get(i);
            boolean isVoter =
                    rules.countsTowardQuorum(node.role(), !node.slots().isEmpty(), node.health());
            int served = node.isFailed() ? 0 : node.slots().size();
            quorumCounts.recount(i, served, isVoter, node.health() == Health.OK);
        }
        return quorumCounts;
    }

    /// Returns the first position at or after `from` of a node in PFAIL, or -1.
    public int nextSuspected(int from) {
        return suspected.nextSetBit(from);
    }

    /// Returns the first position at or after `from` of a node in FAIL, or -1.
    public int nextFailed(int from) {
        return failed.nextSetBit(from);
    }

    /// Returns a version number that changes when the set of nodes in PFAIL, or any node in it,
    /// changes.
    public int suspectsVersion() {
        return suspectsVersion;
    }

    private void updateHealthIndex(Node node) {
        quorumCounts.markChanged(node.position);
        failed.set(node.position, node.isFailed());
        if (!node.isSuspected() && !suspected.get(node.position)) return;
        suspected.set(node.position, node.isSuspected());
        suspectsVersion++;
    }

    /// Returns the number of changes other than to ping and pong times.
    public int changeCount() {
        return changeCount;
    }

    // ---- Gossip. ----

    private PongTimes ensurePongTimes() {
        if (times == null) times = new PongTimes(nodeList, summary);
        return times;
    }

    private void invalidatePongTimes() {
        if (times == null) return;
        times.writeBack();
        times = null;
        if (!suspected.isEmpty()) suspectsVersion++; // The suspects' ranks change.
        for (int i = silenceWatched.nextSetBit(0); i >= 0; i = silenceWatched.nextSetBit(i + 1))
            checks.schedule(i, IMMEDIATELY);
    }

    void onChanged(Node node) {
        changeCount++;
        updateHealthIndex(node);
        if (times != null) times.onChanged(node);
        checkNow(node);
    }

    void onPingChanged(Node node) {
        if (node.isSuspected()) suspectsVersion++;
        if (times != null) times.onPingChanged(node);
        checkNow(node);
    }

    /// Records a PONG and schedules the node's next check for when it falls silent, unless it is
    /// already checked on every tick.
    void onPong(Node node) {
        if (node.isSuspected()) suspectsVersion++;
        if (times != null) times.syncFromNode(node);
        if (checks.deadline(node.position) > node.pongReceived)
            scheduleCheckWhenSilent(node, silenceMillis);
    }

    long pongReceived(Node node) {
        return times == null ? node.pongReceived : times.pongReceived(node);
    }

    /// Re-evaluates `node`, which may have no failure reports left.
    public void reevaluate(Node node) {
        if (times != null) times.onPingChanged(node);
    }

    /// Merges a range of gossip unless it includes unknown or unhealthy nodes. Returns true if
    /// nothing remains to be done.
    ///
    /// @param maxPongSeconds the latest plausible pong time, in seconds
    public boolean mergeGossip(Gossip gossip, int stretch, long maxPongSeconds) {
        return ensurePongTimes().mergeGossip(gossip, stretch, maxPongSeconds);
    }

    /// Merges a range of gossip except for [unhealthy][#nextUnhealthy] nodes, which need individual
    /// processing. Returns false if nothing was merged.
    ///
    /// @param maxPongSeconds the latest plausible pong time, in seconds
    public boolean mergeHealthy(Gossip gossip, int stretch, long maxPongSeconds) {
        return ensurePongTimes().mergeHealthy(gossip, stretch, maxPongSeconds);
    }

    /// Returns the first rank at or after `rank` of a node that is suspected, failed or has a
    /// failure report, or -1.
    public int nextUnhealthy(int rank) {
        return ensurePongTimes().nextUnhealthy(rank);
    }

    /// Merges a single gossip entry. Returns false if it needs individual processing.
    public boolean mergeGossip(GossipEntry entry, long seconds, long maxPongSeconds) {
        int position = positions.find(entry.node());
        return position >= 0
                && ensurePongTimes().mergeGossip(position, entry, seconds, maxPongSeconds);
    }

    /// Returns whether ranks in `roster` denote the same nodes as in this view.
    public boolean hasSameRoster(@Nullable Roster roster) {
        return ensurePongTimes().hasSameRoster(roster);
    }

    /// Records a master's failure report if it can have no consequence: the node already has
    /// reports, and either it is not suspected here or the quorum is not reached. Touches no
    /// [Node].
    ///
    /// @param reportsNeeded number of reports that turn PFAIL into FAIL
    /// @return false if nothing was recorded
    public boolean tryRecordReport(Node reporter, int rank, int reportsNeeded, long nowMillis) {
        int subject = ensurePongTimes().position(rank);
        int stored = reports.storedCount(subject);
        if (stored == 0 || (stored + 1 >= reportsNeeded && suspected.get(subject))) return false;
        reports.add(reporter.position, subject, nowMillis);
        return true;
    }

    /// Returns the gossip entries of these suspected nodes.
    public Suspects suspects(List<Node> nodes) {
        var roster = ensurePongTimes().roster();
        var ranks = new char[nodes.size()];
        for (int i = 0; i < ranks.length; i++) ranks[i] = (char) nodes.get(i).rank;
        return new Suspects(roster, nodes.stream().map(Node::gossip).toList(), ranks);
    }

    /// Returns the index in id order of the node at a position.
    public int rank(int position) {
        return ensurePongTimes().rank(position);
    }

    public Node byRank(int rank) {
        return ensurePongTimes().node(rank);
    }

    /// Adds a node to the gossip, unless it is this node, suspected or not
    /// [gossipable][Node#isGossipable].
    public void appendGossip(int rank, Gossip gossip) {
        ensurePongTimes().appendGossip(rank, gossip);
    }

    // ---- Scheduling checks. ----

    /// Returns the first position at or after `from` of a node that is due for a check, or -1.
    public int nextDue(int from, long nowMillis) {
        if (from == 0 || nowMillis != checks.advancedTo()) {
            checks.advance(nowMillis);
            if (times != null) scheduleSilentNodes(times, nowMillis);
        }
        for (int i = checks.nextDue(from); i >= 0; i = checks.nextDue(i + 1)) {
            long deadline = checks.deadline(i);
            if (deadline > nowMillis) checks.schedule(i, deadline);
            else if (isRecentlySeen(i)) checks.cancel(i);
            else return i;
        }
        return -1;
    }

    /// Schedules checks for nodes that have fallen silent. Gossip times are whole seconds, so this
    /// scans at most once a second.
    private void scheduleSilentNodes(PongTimes pongTimes, long nowMillis) {
        int now = Gossip.time(Math.max(0, nowMillis - silenceMillis) / 1000);
        if (now == silenceCutoff) return;
        silenceCutoff = now;
        for (int rank = pongTimes.nextSilent(0, now);
                rank >= 0;
                rank = pongTimes.nextSilent(rank + 1, now)) {
            int position = pongTimes.position(rank);
            if (silenceWatched.get(position)) checks.schedule(position, IMMEDIATELY);
        }
    }

    /// Returns whether a node in [#silenceWatched] needs no check until [#scheduleSilentNodes]
    /// finds it.
    private boolean isRecentlySeen(int position) {
        return times != null
                && silenceWatched.get(position)
                && times.hasPongAfter(position, silenceCutoff);
    }

    /// Schedules the next check of `node` for `atMillis`, or earlier if the node changes.
    public void scheduleCheck(Node node, long atMillis) {
        silenceWatched.clear(node.position);
        refused.clear(node.position);
        checks.schedule(node.position, atMillis);
    }

    /// Schedules the next check of a node that refuses connections. [#checkRefusedNow] brings it
    /// forward.
    public void scheduleRefusedCheck(Node node, long atMillis) {
        scheduleCheck(node, atMillis);
        refused.set(node.position);
    }

    /// Schedules an immediate check of all nodes that refused connections, since they may accept
    /// them now.
    public void checkRefusedNow() {
        for (int i = refused.nextSetBit(0); i >= 0; i = refused.nextSetBit(i + 1))
            checkNow(nodeList.get(i));
    }

    /// Schedules the next check of `node` for when no node has heard from it for `millis`, or
    /// earlier if it changes.
    public void scheduleCheckWhenSilent(Node node, long millis) {
        int position = node.position;
        silenceWatched.set(position);
        refused.clear(position);
        silenceMillis = millis;
        if (isRecentlySeen(position)) checks.cancel(position);
        else checks.schedule(position, node.pongReceived() + millis);
    }

    /// Schedules a check in the next tick, whatever the clock shows then.
    public void checkNow(Node node) {
        scheduleCheck(node, IMMEDIATELY);
    }

    /// Schedules an immediate check of all nodes.
    public void checkAllNow() {
        // The ping interval may have shrunk, so a PONG must not defer a check by the old one.
        silenceMillis = 0;
        for (Node node : nodeList) checkNow(node);
    }
}
