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

/// Everybody I know, myself first, then in the order in which I came to know them.
///
/// What is asked of very many nodes stands in columns, one value per node, so that a tick or a
/// heartbeat touches the few nodes to which something happens and no others: when each has to be
/// looked at here, what is said of them in [HeardTimes]. The columns follow from the nodes' fields,
/// and any change of a field is told here.
public final class KnownNodes implements Iterable<Node> {

    private static final long AT_ONCE = Long.MIN_VALUE;

    private final Positions positions = new Positions();
    private final List<Node> all = new ArrayList<>();
    final FailureReports reports = new FailureReports();

    /// Null since nodes came or went, until it is asked for.
    private @Nullable HeardTimes times;

    private final LookoutWheel lookouts = new LookoutWheel();

    /// Those that are looked at when they were not heard for [#quietMillis]. While [#times] tell
    /// that they were heard after [#silence], they have no place among the [#lookouts].
    private final BitSet quiet = new BitSet();

    private long quietMillis;

    /// Who was not heard after this second was not heard for [#quietMillis].
    private int silence;

    /// Those that are looked at when links may open that were refused.
    private final BitSet refused = new BitSet();

    private final BitSet suspected = new BitSet();
    private final BitSet failed = new BitSet();

    /// How often anything has changed about a suspected node, or one has become or was one.
    private int suspicions;

    private final Census census = new Census();
    private final Ease ease = new Ease();
    private int changes;

    public @Nullable Node get(NodeId id) {
        int position = positions.find(id);
        return position < 0 ? null : all.get(position);
    }

    public Node get(int position) {
        return all.get(position);
    }

    /// The position of a node, -1 if it is unknown.
    public int find(NodeId id) {
        return positions.find(id);
    }

    /// Includes myself and handshakes.
    public int size() {
        return all.size();
    }

    public Node random(RandomGenerator random) {
        return all.get(random.nextInt(all.size()));
    }

    public void add(Node node) {
        int position = all.size();
        if (positions.find(node.id) >= 0)
            throw new IllegalStateException("already known: " + node.id);
        endHearsay();
        newEdition();
        all.add(node);
        positions.add(node.id);
        node.nodes = this;
        node.position = position;
        noteHealth(node);
        lookAtOnce(node);
    }

    void remove(Node node) {
        endHearsay();
        newEdition();
        node.nodes = null;
        all.remove(node.position);
        reports.forget(node.position);
        lookouts.clear();
        positions.clear();
        quiet.clear();
        refused.clear();
        suspected.clear();
        failed.clear();
        census.clear();
        for (int position = 0; position < all.size(); position++) {
            var other = all.get(position);
            other.position = position;
            positions.add(other.id);
            noteHealth(other);
            lookAtOnce(other); // Most of them moved.
        }
        suspicions++;
    }

    /// A handshake ends, or I was reset hard: the node gets its real name.
    public void rename(Node node, NodeId id) {
        endHearsay();
        node.setId(id);
        positions.clear();
        for (Node each : all) positions.add(each.id);
    }

    /// A node said its name itself: the same, and from now on the same object too.
    public void share(Node node, NodeId sameId) {
        positions.replace(node.position, sameId);
        node.id = sameId;
    }

    /// A copy, for loops that remove.
    public List<Node> snapshot() {
        return List.copyOf(all);
    }

    @Override
    public Iterator<Node> iterator() {
        return all.iterator();
    }

    /// The edition of what I believe of how nodes describe themselves. As long as it is the same, a
    /// description that has told me nothing new tells me nothing new again.
    public int edition() {
        return ease.edition();
    }

    /// Another edition is due also when it is to be told anew that nothing has changed.
    public void newEdition() {
        ease.newEdition();
        changes++;
    }

    /// What heartbeats change while nothing happens.
    ///
    /// @param told of how many nodes one speaks
    public Ease ease(int told, RandomGenerator random) {
        times();
        if (!ease.hasBegun()) ease.begin(told, random.nextLong());
        return ease;
    }

    /// The same, for its counts.
    public Ease ease() {
        return ease;
    }

    Census census(Rules rules) {
        for (int i = census.nextChanged(0); i >= 0; i = census.nextChanged(i + 1)) {
            var node = all.get(i);
            boolean decides = rules.isCounted(node.role(), !node.slots().isEmpty(), node.health());
            int served = node.isFailed() ? 0 : node.slots().size();
            census.count(i, served, decides, node.health() == Health.OK);
        }
        return census;
    }

    /// The next position, from this one on, of a node in PFAIL; -1 if there is none.
    public int nextSuspected(int from) {
        return suspected.nextSetBit(from);
    }

    /// Likewise of a node in FAIL.
    public int nextFailed(int from) {
        return failed.nextSetBit(from);
    }

    /// Another number after anything has changed about those in PFAIL, or of who they are.
    public int suspicions() {
        return suspicions;
    }

    private void noteHealth(Node node) {
        census.changed(node.position);
        failed.set(node.position, node.isFailed());
        if (!node.isSuspected() && !suspected.get(node.position)) return;
        suspected.set(node.position, node.isSuspected());
        suspicions++;
    }

    /// How often anything has changed but the times at which nodes were asked and heard.
    public int changes() {
        return changes;
    }

    // ---- What is said of them. ----

    private HeardTimes times() {
        if (times == null) times = new HeardTimes(all, ease);
        return times;
    }

    private void endHearsay() {
        if (times == null) return;
        times.end();
        times = null;
        if (!suspected.isEmpty()) suspicions++; // They get other ranks.
        for (int i = quiet.nextSetBit(0); i >= 0; i = quiet.nextSetBit(i + 1))
            lookouts.plan(i, AT_ONCE);
    }

    void changed(Node node) {
        changes++;
        noteHealth(node);
        if (times != null) times.changed(node);
        lookAtOnce(node);
    }

    void pinged(Node node) {
        if (node.isSuspected()) suspicions++;
        if (times != null) times.pinged(node);
        lookAtOnce(node);
    }

    /// It answered: it has to be looked at when it is silent again, unless that goes on at every
    /// tick.
    void heard(Node node) {
        if (node.isSuspected()) suspicions++;
        if (times != null) times.heard(node);
        if (lookouts.at(node.position) > node.pongReceived) lookWhenQuiet(node, quietMillis);
    }

    long pongReceived(Node node) {
        return times == null ? node.pongReceived : times.pongReceived(node);
    }

    /// Perhaps no node complains of `node` any more.
    public void reconsider(Node node) {
        if (times != null) times.pinged(node);
    }

    /// Hears a stretch of gossip, unless it speaks of nodes that I do not know or that are in
    /// trouble; returns whether that was all that there was to do.
    ///
    /// @param credible the second after which no PONG can have been heard yet
    public boolean hear(Gossip gossip, int stretch, long credible) {
        return times().hear(gossip, stretch, credible);
    }

    /// Hears a stretch of gossip but for the nodes that are [in trouble][#nextTroubled], of whom
    /// each word counts; returns false if nothing was heard.
    ///
    /// @param credible the second after which no PONG can have been heard yet
    public boolean hearOfWell(Gossip gossip, int stretch, long credible) {
        return times().hearOfWell(gossip, stretch, credible);
    }

    /// The next rank, from this one on, of a node that is suspected or failed or of which a master
    /// complains; -1 if there is none.
    public int nextTroubled(int rank) {
        return times().nextTroubled(rank);
    }

    /// Whether all that gossip says is when nodes were heard, and what I know.
    public boolean isCalm(Gossip gossip, long credible) {
        return times().isCalm(gossip, credible);
    }

    /// Hears gossip that [is calm][#isCalm].
    public void hear(Gossip gossip) {
        if (!gossip.isEmpty()) times().hear(gossip);
    }

    /// Likewise for a single entry.
    public boolean hear(GossipEntry entry, long seconds, long credible) {
        int position = positions.find(entry.node());
        return position >= 0 && times().hear(position, entry, seconds, credible);
    }

    /// Whether ranks by that roster mean the same nodes to me.
    public boolean isAmongSame(@Nullable Roster roster) {
        return times().isAmongSame(roster);
    }

    /// Notes a master's report about the node of a rank, if nothing can follow from it: others have
    /// accused it before, and it is not suspected here or too few have. No [Node] is touched.
    ///
    /// @param needed how many reports make a suspected node fail
    /// @return false if nothing was noted
    public boolean noteFurtherReport(Node reporter, int rank, int needed, long nowMillis) {
        int accused = times().position(rank);
        int kept = reports.kept(accused);
        if (kept == 0 || (kept + 1 >= needed && suspected.get(accused))) return false;
        reports.add(reporter.position, accused, nowMillis);
        return true;
    }

    /// What heartbeats say of these nodes.
    public Suspects suspects(List<Node> nodes) {
        var roster = times().roster();
        var ranks = new char[nodes.size()];
        for (int i = 0; i < ranks.length; i++) ranks[i] = (char) nodes.get(i).rank;
        return new Suspects(roster, nodes.stream().map(Node::gossip).toList(), ranks);
    }

    /// The place of the node at a position in the order of all ids.
    public int rank(int position) {
        return times().rank(position);
    }

    public Node ranked(int rank) {
        return times().node(rank);
    }

    /// Speaks of the nodes of these ranks, save of those of which heartbeats do not speak: of
    /// myself, of the suspected, and of those not worth telling.
    public void tell(int from, int to, Gossip gossip) {
        times().tell(from, to, gossip);
    }

    // ---- When to look at them. ----

    /// The next position, from this one on, of a node that has to be looked at; -1 if there is
    /// none.
    public int due(int from, long nowMillis) {
        if (from == 0 || nowMillis != lookouts.turnedTo()) {
            lookouts.turn(nowMillis);
            if (times != null) findSilent(times, nowMillis);
        }
        for (int i = lookouts.next(from); i >= 0; i = lookouts.next(i + 1)) {
            long at = lookouts.at(i);
            if (at > nowMillis) lookouts.plan(i, at);
            else if (isHeardSince(i)) lookouts.drop(i);
            else return i;
        }
        return -1;
    }

    /// Times are told in whole seconds: only once in each there can be some that have become too
    /// old.
    private void findSilent(HeardTimes known, long nowMillis) {
        int now = Gossip.time(Math.max(0, nowMillis - quietMillis) / 1000);
        if (now == silence) return;
        silence = now;
        for (int rank = known.nextSilent(0, now);
                rank >= 0;
                rank = known.nextSilent(rank + 1, now)) {
            int position = known.position(rank);
            if (quiet.get(position)) lookouts.plan(position, AT_ONCE);
        }
    }

    /// Whether there is no need to look at a quiet node before [#findSilent] finds it.
    private boolean isHeardSince(int position) {
        return times != null && quiet.get(position) && times.isHeardAfter(position, silence);
    }

    /// Nothing needs to be done about `node` before `atMillis` unless it changes.
    public void lookAgain(Node node, long atMillis) {
        quiet.clear(node.position);
        refused.clear(node.position);
        lookouts.plan(node.position, atMillis);
    }

    /// Likewise of one whose address refuses links, unless [#lookAtRefused] is called before.
    public void lookWhenOpen(Node node, long atMillis) {
        lookAgain(node, atMillis);
        refused.set(node.position);
    }

    /// Their addresses may refuse no link any more.
    public void lookAtRefused() {
        for (int i = refused.nextSetBit(0); i >= 0; i = refused.nextSetBit(i + 1))
            lookAtOnce(all.get(i));
    }

    /// Nothing needs to be done about `node` before it was silent to all for so long, unless it
    /// changes.
    public void lookWhenQuiet(Node node, long millis) {
        int position = node.position;
        quiet.set(position);
        refused.clear(position);
        quietMillis = millis;
        if (isHeardSince(position)) lookouts.drop(position);
        else lookouts.plan(position, node.pongReceived() + millis);
    }

    private void lookAtOnce(Node node) {
        lookAgain(node, AT_ONCE);
    }

    /// Whatever was planned, look at all.
    public void lookAtAll() {
        for (Node node : all) lookAtOnce(node);
    }
}
