package hearsay.gossip.member;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Ping;
import hearsay.gossip.bus.BusMessage.Pong;
import hearsay.gossip.bus.BusMessage.Publish;
import hearsay.gossip.bus.BusMessage.PublishShard;
import hearsay.gossip.bus.Payload;
import hearsay.gossip.diary.Happening;
import hearsay.gossip.member.Outbox.Chore;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.Redirect;
import hearsay.gossip.rules.Rules;
import hearsay.gossip.view.ClusterView;
import hearsay.gossip.view.Ease;
import hearsay.gossip.view.Node;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One node's part in its cluster: who is here, who lives, who owns which slot, and what to do when
/// one dies.
///
/// A plain object without thread, clock or socket. Its shell feeds it [Event]s and carries out the
/// [Effect]s in order. Commands are like events, but may be refused with a [ClusterError]; queries
/// change nothing. All times are Unix time in milliseconds.
///
/// ```
///   Event ──▶ PacketReception ──▶ HeartbeatReception ──▶ SlotClaims, FailureDetector  (beliefs)
///             Cron ─────────────▶ Failover ────────────▶ Election, ManualFailover     (deeds)
///   command ▶ Administration                                    │
///                                                               ▼
///                                                 chores: state, nodes.conf ──▶ List<Effect>
/// ```
///
/// Source: Redis Cluster specification.
public final class Member {

    /// What a client wants to do with the keys of a slot.
    public enum Access {
        READ,
        WRITE,

        /// EXEC of a transaction that writes. Whether a failed cluster takes writes was asked when
        /// they were queued; Redis does not ask again.
        EXECUTE_WRITES,

        /// SSUBSCRIBE, SUNSUBSCRIBE, SPUBLISH: channels live in slots too.
        PUBSUB_SHARD
    }

    /// The three kinds of CLUSTER FAILOVER.
    public enum FailoverKind {
        /// With the master's help: nothing is lost.
        GENTLE,
        /// Without the master, with the votes of the others.
        FORCE,
        /// Without anybody.
        TAKEOVER
    }

    /// The reply to CLUSTER BUMPEPOCH, and what it brings about.
    public record BumpedEpoch(String reply, List<Effect> effects) {}

    /// An election that was asked for is scheduled, begun and, if no other master votes, won in one
    /// go.
    private static final int MAX_FAILOVER_STEPS = 4;

    private final Core core;
    private final ClusterView view;
    private final Node self;
    private final Heartbeats heartbeats;
    private final PacketReception reception;
    private final Failover failover;
    private final Cron cron;
    private final Administration administration;
    private final SlotOpening resharding;
    private final ClusterReports reports;
    private final Routes routes;
    private long lastEpoch;
    private boolean isKept;

    /// @param listening where this node really listens; its IP may be "" until others tell
    /// @param conf the loaded nodes.conf, null for a first start
    public Member(
            GossipSettings settings,
            Address listening,
            RandomGenerator random,
            @Nullable NodesConf conf,
            long nowMillis) {
        this(settings, listening, random, conf, Rules.REDIS, nowMillis);
    }

    public Member(
            GossipSettings settings,
            Address listening,
            RandomGenerator random,
            @Nullable NodesConf conf,
            Rules rules,
            long nowMillis) {
        view =
                conf == null
                        ? StoredView.blank(random, rules, nowMillis)
                        : StoredView.recall(conf, random, rules, nowMillis);
        self = view.self();
        core = new Core(settings, listening, random, view);
        heartbeats = new Heartbeats(core);
        reception = new PacketReception(core, heartbeats);
        failover = new Failover(core, heartbeats);
        cron = new Cron(core, heartbeats, failover);
        administration = new Administration(core, heartbeats, failover);
        resharding = new SlotOpening(core);
        reports = new ClusterReports(core, reception);
        routes = new Routes(core, reports);
        core.now = nowMillis;
        introduceMyself();
        core.out.diary(
                conf == null ? new Happening.Born(self.id()) : new Happening.Recalled(self.id()));
        if (conf == null) core.out.saveSync();
    }

    private void introduceMyself() {
        var ip = self.address().ip().isEmpty() ? core.listening.ip() : self.address().ip();
        self.setAddress(core.announced(ip));
        self.setNodename(core.settings.announce().nodename());
        self.setNoFailover(core.settings.replicaNoFailover());
    }

    /// What is to be done before the first event: once, after construction.
    public List<Effect> start(long nowMillis) {
        core.now = nowMillis;
        return finish();
    }

    public List<Effect> on(Event event, long nowMillis) {
        core.now = nowMillis;
        switch (event) {
            case Event.Tick(var replication) -> {
                replicationIs(replication);
                cron.tick();
            }
            case Event.OffsetIs(long offset) -> offsetIs(offset);
            case Event.Saved() -> heartbeats.broadcastPong(false);
            case Event.LinkOpened(long link) -> opened(link);
            case Event.LinkClosed(long link) -> core.links.remove(link);
            case Event.LinkAccepted(long link, String remoteIp, String localIp) ->
                    core.links.accepted(link, remoteIp, localIp, nowMillis);
            case Event.Received(long link, var message) -> reception.receive(link, message);
        }
        return finish();
    }

    /// @param carrier of my packets; called within ticks
    public void carriedBy(Carrier carrier) {
        core.carrier = carrier;
    }

    /// From now on my shell writes [#conf] itself when my process ends, and what I say is to be
    /// saved is [NodesConf#NOTHING].
    public void beKept() {
        isKept = true;
    }

    /// From now on the diary hears of the first report about a node, and of those that may make it
    /// fail, but not of all between: where hundreds of masters die, there are hundreds of
    /// thousands.
    public void beTerse() {
        core.isTerse = true;
    }

    /// What heartbeats without packets change.
    public Ease ease() {
        return view.nodes.ease(view.rules.toldByChance(view.nodes.size()), core.random);
    }

    /// @param isSuspended whether I can exchange no heartbeats in this way for a while
    public void suspendEase(boolean isSuspended) {
        view.nodes.ease().suspend(isSuspended);
    }

    /// What I say in such an exchange, for those who listen: without the times.
    public BusMessage.Heartbeat plainHeartbeat(boolean isAnswer) {
        return heartbeats.plain(isAnswer);
    }

    /// Whether nothing but heartbeats concerns me: then [#rest] will do for the next tick.
    public boolean isAtRest() {
        return cron.isAtRest();
    }

    /// In place of a tick, if nothing has happened since the last one but heartbeats and what
    /// [#replicationIs] told.
    public List<Effect> rest(long nowMillis) {
        core.now = nowMillis;
        cron.rest();
        return finish();
    }

    /// How far my data are, between two ticks.
    public void replicationIs(ReplicationStatus status) {
        core.replication = status;
        core.hasReachedMaster |= status.linkUp();
    }

    /// Hears a PING and answers it within this call, if there is nothing else to be done about it:
    /// in a cluster in which nothing happens nearly always.
    ///
    /// @return the answer; null if nothing was heard and the PING is to be told as an event
    public @Nullable Pong answer(long link, Ping ping, long nowMillis) {
        core.now = nowMillis;
        return reception.answer(link, ping);
    }

    /// Hears the answer to a PING, if nothing is to be done about it.
    ///
    /// @return false if nothing was heard and it is to be told as an event
    public boolean hear(long link, Pong pong, long nowMillis) {
        core.now = nowMillis;
        return reception.hear(link, pong);
    }

    /// What I say first on a link that opens within a tick of mine.
    ///
    /// @return null if it is to be opened in the usual way
    public @Nullable Ping greet(long link) {
        var opened = core.links.get(link);
        return opened == null || opened.node() == null
                ? null
                : heartbeats.briefGreeting(opened.node());
    }

    /// Takes the node at the other end of a link that opens within a tick of mine to have answered
    /// before: as in a cluster that has run for a while, each at another time.
    ///
    /// @return false if there is more to say on that link than a PING
    public boolean assume(long link) {
        var opened = core.links.get(link);
        return opened != null && opened.node() != null && heartbeats.assume(opened.node());
    }

    /// Accepts a link and hears the first PING on it, as if told of both. Neither it nor the answer
    /// says anything of other nodes: that is for members of which none has anything to tell but
    /// times, see [Ease#isFelt].
    public List<Effect> welcome(Event.LinkAccepted link, Ping greeting, long nowMillis) {
        core.now = nowMillis;
        core.links.accepted(link.link(), link.remoteIp(), link.localIp(), nowMillis);
        heartbeats.beBrief(true);
        reception.receive(link.link(), greeting);
        heartbeats.beBrief(false);
        return finish();
    }

    /// Hears the answer to what [#greet] said.
    public void welcomed(long link, Pong answer) {
        reception.receive(link, answer);
    }

    /// Whether the node at the other end of a link would say nothing new of itself if it said this
    /// again.
    public boolean knows(long link, BusMessage.Heartbeat said) {
        return reception.knows(link, said);
    }

    /// In place of a tick, while I neither hear nor say anything because my nodes.conf is being
    /// written. After a node timeout of that others may have replaced me, and I serve no more until
    /// I have heard them again.
    ///
    /// @param forMillis how long it has lasted
    public List<Effect> standStill(long forMillis, long nowMillis) {
        if (forMillis <= core.settings.nodeTimeoutMillis()) return List.of();
        core.reachNobody(nowMillis);
        return core.out.drain();
    }

    private void offsetIs(long offset) {
        core.replication = core.replication.at(offset);
        core.manual.stoppedForGood();
        failover.offsetIs();
        var successor = core.manual.successor();
        if (successor != null && successor.link() != 0) heartbeats.ping(successor);
    }

    private void opened(long id) {
        var link = core.links.get(id);
        if (link != null && link.node() != null) heartbeats.greet(link.node());
    }

    /// Does the chores that the event left, each once.
    private List<Effect> finish() {
        if (view.currentEpoch != lastEpoch || core.manual.isInProgress()) view.nodes.newEdition();
        lastEpoch = view.currentEpoch;
        if (core.out.take(Chore.CHECK_MANUAL_FAILOVER)) failover.offsetIs();
        for (int i = 0; i < MAX_FAILOVER_STEPS && core.out.take(Chore.CHECK_FAILOVER); i++)
            failover.checkElection();
        if (core.out.take(Chore.UPDATE_STATE)) core.updateState();
        var changed = view.slots.drainChanged();
        if (!changed.isEmpty()) core.out.add(new Effect.SlotsChanged(changed));
        if (core.out.isSaveDue())
            core.out.saveFirst(isKept ? NodesConf.NOTHING : StoredView.of(view));
        return core.out.drain();
    }

    /// Replaces the settings, as CONFIG SET does.
    public List<Effect> configure(GossipSettings settings, long nowMillis) {
        core.now = nowMillis;
        boolean renamed = !settings.announce().equals(core.settings.announce());
        core.settings = settings;
        if (renamed && settings.announce().ip().isEmpty())
            self.setAddress(self.address().withIp(""));
        introduceMyself();
        view.nodes.lookAtAll();
        core.out.due(Chore.UPDATE_STATE);
        core.out.saveSoon();
        return finish();
    }

    // ---- Where a command goes. ----

    /// Whether a command on keys in `slot` is served here, or what its client is told.
    ///
    /// @param readonly whether the client said READONLY
    public Redirect route(int slot, Access access, boolean readonly) {
        return routes.route(slot, access, readonly);
    }

    /// Whether any slot is on its way, so that [#routeOpen] may have to be asked.
    public boolean hasOpenSlots() {
        return view.open.isAny();
    }

    /// Whether this slot is on its way to or from here.
    public boolean isOpen(int slot) {
        return view.open.isOpen(slot);
    }

    /// As [#route], for a slot that is on its way: it depends on which keys are here.
    public Redirect routeOpen(int slot, Access access, boolean readonly, KeysHere keys) {
        return routes.routeOpen(slot, access, readonly, keys);
    }

    /// What becomes of a client that is blocked on keys in `slot`, after [Effect.SlotsChanged] or
    /// [Effect.StateChanged]: it waits on if this says Serve, else it gets the error.
    ///
    /// @param readonly whether it said READONLY, and its command only reads
    public Redirect routeBlocked(int slot, boolean readonly) {
        return routes.routeBlocked(slot, readonly);
    }

    // ---- The CLUSTER commands that change something. ----

    public List<Effect> meet(String ip, long port, long busPort, long nowMillis) {
        return meet(ip, port, false, busPort, nowMillis);
    }

    /// @param tls whether `port` is the other's port for TLS
    public List<Effect> meet(String ip, long port, boolean tls, long busPort, long nowMillis) {
        return command(nowMillis, () -> administration.meet(ip, port, tls, busPort));
    }

    /// ADDSLOTS and ADDSLOTSRANGE; see [SlotArguments].
    public List<Effect> addSlots(Iterable<SlotRange> ranges, long nowMillis) {
        return command(nowMillis, () -> administration.addSlots(ranges));
    }

    /// DELSLOTS and DELSLOTSRANGE.
    public List<Effect> deleteSlots(Iterable<SlotRange> ranges, long nowMillis) {
        return command(nowMillis, () -> administration.deleteSlots(ranges));
    }

    /// Reads a SETSLOT and refuses what cannot be done, without doing anything.
    ///
    /// @param words what follows CLUSTER SETSLOT: at least two
    /// @param keysInSlot how many keys a slot has here
    /// @param byMaster whether my master said it, in the stream that I replicate
    public SetSlot readSetSlot(List<String> words, IntUnaryOperator keysInSlot, boolean byMaster) {
        if (self.isReplica() && !byMaster) {
            throw new ClusterError("Please use SETSLOT only with masters.");
        }
        var order = SetSlot.parse(words);
        resharding.check(order, keysInSlot.applyAsInt(order.slot()), byMaster);
        return order;
    }

    /// SETSLOT: `order` is what [#readSetSlot] read, now or a while ago.
    public List<Effect> setSlot(
            SetSlot order, IntUnaryOperator keysInSlot, boolean byMaster, long nowMillis) {
        int keys = keysInSlot.applyAsInt(order.slot());
        return command(nowMillis, () -> resharding.setSlot(order, keys, byMaster));
    }

    /// The orders that would open the slots that are open here: what is given away first, then what
    /// is taken in.
    public List<SetSlot> openSlots() {
        return SlotOpening.orders(view.open);
    }

    /// A replica begins anew with its master's data: it hears of open slots again.
    public List<Effect> closeSlots(long nowMillis) {
        if (self.isMaster() || !view.open.isAny()) return List.of();
        return command(nowMillis, resharding::closeAll);
    }

    public List<Effect> flushSlots(boolean keyspaceEmpty, long nowMillis) {
        return command(nowMillis, () -> administration.flushSlots(keyspaceEmpty));
    }

    public List<Effect> replicate(String masterId, boolean keyspaceEmpty, long nowMillis) {
        return command(nowMillis, () -> administration.replicate(masterId, keyspaceEmpty));
    }

    public List<Effect> failover(FailoverKind kind, long nowMillis) {
        return command(nowMillis, () -> administration.failover(kind));
    }

    public List<Effect> forget(String id, long nowMillis) {
        return command(nowMillis, () -> administration.forget(id));
    }

    public List<Effect> reset(boolean hard, boolean keyspaceEmpty, long nowMillis) {
        return command(nowMillis, () -> administration.reset(hard, keyspaceEmpty));
    }

    public List<Effect> setConfigEpoch(long epoch, long nowMillis) {
        return command(nowMillis, () -> administration.setConfigEpoch(epoch));
    }

    public BumpedEpoch bumpEpoch(long nowMillis) {
        core.now = nowMillis;
        var word = core.bumpEpoch() ? "BUMPED " : "STILL ";
        return new BumpedEpoch(word + self.configEpoch(), finish());
    }

    public List<Effect> saveConfig(long nowMillis) {
        return command(nowMillis, core.out::saveSync);
    }

    /// After the data was loaded at the start: `populated` slots have keys.
    public List<Effect> adoptKeys(SlotSet populated, long nowMillis) {
        return command(nowMillis, () -> administration.adoptKeys(populated));
    }

    /// PUBLISH of a client of mine, for all other nodes.
    public List<Effect> publish(Payload channel, Payload message, long nowMillis) {
        return command(
                nowMillis,
                () -> heartbeats.broadcast(new Publish(heartbeats.header(0), channel, message)));
    }

    /// SPUBLISH of a client of mine, for the other nodes of my shard.
    public List<Effect> publishShard(Payload channel, Payload message, long nowMillis) {
        return command(
                nowMillis,
                () ->
                        heartbeats.broadcastToShard(
                                new PublishShard(heartbeats.header(0), channel, message)));
    }

    private List<Effect> command(long nowMillis, Runnable deed) {
        core.now = nowMillis;
        deed.run();
        return finish();
    }

    // ---- The CLUSTER commands that only ask. ----

    public NodeId myId() {
        return self.id();
    }

    public NodeId myShardId() {
        return self.shardId();
    }

    /// Where I am, as far as I know.
    public Address myAddress() {
        return self.address();
    }

    public boolean isMaster() {
        return self.isMaster();
    }

    /// Whom I replicate, null if no node or if I do not know it.
    public @Nullable NodeId master() {
        return reports.master();
    }

    public SlotSet mySlots() {
        return self.slots();
    }

    public long myConfigEpoch() {
        return self.configEpoch();
    }

    public long currentEpoch() {
        return view.currentEpoch;
    }

    /// The epoch of my last vote.
    public long lastVoteEpoch() {
        return view.lastVoteEpoch;
    }

    /// Who owns slots, and which, as far as I know; failed masters too.
    public SortedMap<NodeId, SlotSet> owners() {
        var owners = new TreeMap<NodeId, SlotSet>();
        for (Node node : view.nodes) {
            if (!node.slots().isEmpty()) owners.put(node.id(), node.slots());
        }
        return owners;
    }

    /// `cluster_state`.
    public boolean isOk() {
        return view.ok;
    }

    /// The owner of a slot, null if it has none.
    public @Nullable NodeId ownerOf(int slot) {
        var owner = view.slots.owner(slot);
        return owner == null ? null : owner.id();
    }

    /// While one is in progress a master sends its replicas no pings of replication: its offset
    /// must not grow.
    public boolean isManualFailoverInProgress() {
        return core.manual.isInProgress();
    }

    /// CLUSTER NODES.
    public String nodes(boolean tls) {
        return reports.nodes(tls);
    }

    /// CLUSTER INFO, without the line about buffer limits, which the shell adds.
    public String info() {
        return reports.info();
    }

    public List<SlotsRow> slots() {
        return reports.slots();
    }

    public List<Shard> shards() {
        return reports.shards();
    }

    public List<LinkRow> links() {
        return reports.links();
    }

    /// CLUSTER REPLICAS, in the format of CLUSTER NODES.
    public List<String> replicas(String masterId, boolean tls) {
        return reports.replicas(masterId, tls);
    }

    public int countFailureReports(String id, long nowMillis) {
        core.now = nowMillis;
        return reports.countFailureReports(id);
    }

    /// What nodes.conf would say now.
    public NodesConf conf() {
        return StoredView.of(view);
    }
}
