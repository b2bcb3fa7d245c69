package hearsay.gossip.member;

import hearsay.gossip.bus.BusMessage.Publish;
import hearsay.gossip.bus.BusMessage.PublishShard;
import hearsay.gossip.bus.Payload;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.member.Outbox.DeferredTask;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotRange;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.routing.Redirect;
import hearsay.gossip.rules.Rules;
import hearsay.gossip.version.Difference;
import hearsay.gossip.view.ClusterView;
import hearsay.gossip.view.Node;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The cluster protocol of one node: membership, failure detection, slot ownership and failover.
///
/// A member is a plain object without a thread, clock or socket. Its shell feeds it [Event]s and
/// executes the [Effect]s in order. Commands work like events, but may be rejected with a
/// [ClusterCommandException]. Queries change nothing. All times are Unix time in milliseconds.
///
/// ```
///   Event ───▶ PacketHandler ──▶ HeartbeatHandler ──▶ SlotClaims, FailureDetector
///              Cron ──▶ FailoverCoordinator ──▶ Election, ManualFailover
///   command ─▶ ClusterAdminCommands      │
///                                        ▼
///                   deferred work: state, nodes.conf ──▶ List<Effect>
/// ```
///
/// The first row updates this node's view of the cluster. The second row acts on that view.
///
/// Source: Redis Cluster specification.
public final class Member {

    /// The kind of access that a client requests to the keys of a slot.
    public enum Access {
        READ,
        WRITE,

        /// EXEC of a transaction that writes. Whether a failed cluster accepts writes was checked
        /// when the commands were queued, and Redis does not check again.
        EXECUTE_WRITES,

        /// SSUBSCRIBE, SUNSUBSCRIBE and SPUBLISH: sharded channels also belong to slots.
        PUBSUB_SHARD
    }

    /// The three kinds of CLUSTER FAILOVER.
    public enum FailoverKind {
        /// Coordinated with the master, so that no writes are lost.
        NORMAL,
        /// Without the master, but with an election.
        FORCE,
        /// Without the master and without an election.
        TAKEOVER
    }

    /// The reply to CLUSTER BUMPEPOCH, and its effects.
    public record BumpedEpoch(String reply, List<Effect> effects) {}

    /// Maximum number of election steps per event. A manual failover is scheduled, started and, if
    /// it needs no other master's vote, won within one event.
    private static final int MAX_FAILOVER_STEPS = 4;

    private final MemberState state;
    private final ClusterView view;
    private final Node self;
    private final Heartbeats heartbeats;
    private final PacketHandler packetHandler;
    private final FailoverCoordinator failover;
    private final Cron cron;
    private final ClusterAdminCommands adminCommands;
    private final SetSlotHandler setSlotHandler;
    private final ClusterReports reports;
    private final SlotRouter routes;
    private long lastEpoch;

    /// @param listening the address that this node actually listens on; its IP may be "" until it
    ///   is learned from peers
    /// @param conf the loaded nodes.conf, null on the first start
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
                        ? NodesConfConverter.createInitialView(random, rules, nowMillis)
                        : NodesConfConverter.restore(conf, random, rules, nowMillis);
        self = view.self();
        state = new MemberState(settings, listening, random, view);
        heartbeats = new Heartbeats(state);
        packetHandler = new PacketHandler(state, heartbeats);
        failover = new FailoverCoordinator(state, heartbeats);
        cron = new Cron(state, heartbeats, failover);
        adminCommands = new ClusterAdminCommands(state, heartbeats, failover);
        setSlotHandler = new SetSlotHandler(state);
        reports = new ClusterReports(state, packetHandler);
        routes = new SlotRouter(state, reports);
        state.now = nowMillis;
        applyAnnounceSettings();
        state.out.log(
                conf == null
                        ? new ClusterLogEvent.IdentityCreated(self.id())
                        : new ClusterLogEvent.IdentityLoaded(self.id()));
        if (conf == null) state.out.saveSync();
        else if (state.has(Difference.START_SAVES_NODES_CONF)) state.out.saveNow();
    }

    private void applyAnnounceSettings() {
        var ip = self.address().ip().isEmpty() ? state.listenAddress.ip() : self.address().ip();
        self.setAddress(state.announcedAddress(ip));
        self.setNodename(state.settings.announce().nodename());
        if (state.has(Difference.ZONES_ARE_GOSSIPED))
            self.setZone(state.settings.announce().zone());
        self.setNoFailover(state.settings.replicaNoFailover());
    }

    /// Returns the initial effects. Must be called once, after construction and before the first
    /// event.
    public List<Effect> start(long nowMillis) {
        state.now = nowMillis;
        return finishEvent();
    }

    public List<Effect> on(Event event, long nowMillis) {
        state.now = nowMillis;
        switch (event) {
            case Event.Tick(var replication) -> {
                state.updateReplication(replication);
                cron.tick();
            }
            case Event.OffsetUpdated(long offset) -> onOffset(offset);
            case Event.Saved() -> heartbeats.broadcastPong(false);
            case Event.LinkOpened(long link) -> onLinkOpened(link);
            case Event.LinkClosed(long link) -> onLinkClosed(link);
            case Event.LinkAccepted(long link, String remoteIp, String localIp) ->
                    state.links.onAccepted(link, remoteIp, localIp, nowMillis);
            case Event.Received(long link, var message) -> packetHandler.receive(link, message);
        }
        return finishEvent();
    }

    /// Lets a simulator skip work on this member's behalf. Must be called before [#start].
    public FastPathAccess attach(FastPath fastPath) {
        state.fastPath = fastPath;
        return new FastPathAccess(state, heartbeats, packetHandler, cron, this::finishEvent);
    }

    /// Makes this member request each fsync with the event that causes it, as Redis does. Otherwise
    /// those on which no message depends wait for the next tick.
    public void syncWithoutDelay() {
        state.out.syncWithoutDelay();
    }

    /// Replaces a tick while this member can neither send nor receive because nodes.conf is being
    /// written. After one node timeout it may have been replaced, so it stops serving until it
    /// hears from the others again.
    ///
    /// @param stalledMillis the duration of the stall so far
    public List<Effect> onStalled(long stalledMillis, long nowMillis) {
        if (stalledMillis <= state.settings.nodeTimeoutMillis()) return List.of();
        state.assumeIsolated(nowMillis);
        return state.out.drain();
    }

    private void onOffset(long offset) {
        state.replication = state.replication.withOffset(offset);
        state.manualFailover.markOffsetFinal();
        failover.onOffsetUpdated();
        var successor = state.manualFailover.successor();
        if (successor != null && successor.link() != 0) heartbeats.sendPing(successor);
    }

    private void onLinkClosed(long id) {
        var link = state.links.get(id);
        var peer = link == null || !link.inbound() ? null : link.node();
        state.links.remove(id);
        if (peer != null) cron.onInboundLinkLost(peer);
    }

    private void onLinkOpened(long id) {
        var link = state.links.get(id);
        var peer = link == null ? null : link.node();
        if (peer == null) return;
        heartbeats.sendFirstPacket(peer);
        if (peer.inboundLink() == 0) cron.onConnectedWithoutInboundLink(peer);
    }

    /// Runs the work that the event deferred, each task once, and returns the effects.
    private List<Effect> finishEvent() {
        if (view.currentEpoch != lastEpoch || state.manualFailover.isInProgress())
            view.nodes.incrementVersion();
        lastEpoch = view.currentEpoch;
        if (state.out.consume(DeferredTask.CHECK_MANUAL_FAILOVER)) failover.onOffsetUpdated();
        for (int i = 0;
                i < MAX_FAILOVER_STEPS && state.out.consume(DeferredTask.CHECK_FAILOVER);
                i++) failover.checkElection();
        if (state.out.consume(DeferredTask.UPDATE_STATE)) state.updateState();
        if (state.out.consume(DeferredTask.BROADCAST_PONG)) heartbeats.broadcastPong(false);
        var changed = view.slots.drainChanged();
        if (!changed.isEmpty()) state.out.add(new Effect.SlotsChanged(changed));
        if (state.out.isSaveDue())
            state.out.prependSave(
                    state.fastPath.writesNodesConfOnExit() ? NodesConf.EMPTY : conf());
        return state.out.drain();
    }

    /// Replaces the settings, as CONFIG SET does.
    public List<Effect> configure(GossipSettings settings, long nowMillis) {
        state.now = nowMillis;
        boolean announceChanged = !settings.announce().equals(state.settings.announce());
        state.settings = settings;
        if (announceChanged && settings.announce().ip().isEmpty())
            self.setAddress(self.address().withIp(""));
        applyAnnounceSettings();
        view.nodes.checkAllNow();
        state.out.defer(DeferredTask.UPDATE_STATE);
        state.out.saveSoon();
        return finishEvent();
    }

    // ---- Command routing. ----

    /// Returns whether a command on keys in `slot` is served here, or else the error for its
    /// client.
    ///
    /// @param readonly whether the client sent READONLY
    public Redirect route(int slot, Access access, boolean readonly) {
        return routes.route(slot, access, readonly);
    }

    /// Returns whether any slot is migrating or importing, so that [#routeOpen] may be needed.
    public boolean hasOpenSlots() {
        return view.openSlots.hasAny();
    }

    /// Returns whether this slot is migrating from or being imported to this node.
    public boolean isOpen(int slot) {
        return view.openSlots.isOpen(slot);
    }

    /// Like [#route], for an open slot, where the result depends on which keys are present.
    public Redirect routeOpen(int slot, Access access, boolean readonly, OpenSlotRequest keys) {
        return routes.routeOpen(slot, access, readonly, keys);
    }

    /// Routes a client that is blocked on keys in `slot`, after [Effect.SlotsChanged] or
    /// [Effect.StateChanged]. The client stays blocked if the result is Serve, and gets the error
    /// otherwise.
    ///
    /// @param readonly whether the client sent READONLY and its command is read-only
    public Redirect routeBlocked(int slot, boolean readonly) {
        return routes.routeBlocked(slot, readonly);
    }

    // ---- CLUSTER commands that modify state. ----

    public List<Effect> meet(String ip, long port, long busPort, long nowMillis) {
        return meet(ip, port, false, busPort, nowMillis);
    }

    /// @param tls whether `port` is the peer's TLS port
    public List<Effect> meet(String ip, long port, boolean tls, long busPort, long nowMillis) {
        return runCommand(nowMillis, () -> adminCommands.meet(ip, port, tls, busPort));
    }

    /// ADDSLOTS and ADDSLOTSRANGE; see [SlotArguments].
    public List<Effect> addSlots(Iterable<SlotRange> ranges, long nowMillis) {
        return runCommand(nowMillis, () -> adminCommands.addSlots(ranges));
    }

    /// DELSLOTS and DELSLOTSRANGE.
    public List<Effect> deleteSlots(Iterable<SlotRange> ranges, long nowMillis) {
        return runCommand(nowMillis, () -> adminCommands.deleteSlots(ranges));
    }

    /// Parses and validates a SETSLOT command without applying it.
    ///
    /// @param args the arguments after CLUSTER SETSLOT; at least two
    /// @param keysInSlot returns the number of local keys in a slot
    /// @param fromMaster whether the command came from the master's replication stream
    public SetSlot parseSetSlot(
            List<String> args, IntUnaryOperator keysInSlot, boolean fromMaster) {
        if (self.isReplica() && !fromMaster) {
            throw new ClusterCommandException("Please use SETSLOT only with masters.");
        }
        var request = SetSlot.parse(args, state.has(Difference.SETSLOT_WAITS_FOR_REPLICAS));
        setSlotHandler.validate(request, keysInSlot.applyAsInt(request.slot()), fromMaster);
        return request;
    }

    /// Applies SETSLOT. `request` is a result of [#parseSetSlot], possibly from some time ago.
    public List<Effect> setSlot(
            SetSlot request, IntUnaryOperator keysInSlot, boolean fromMaster, long nowMillis) {
        int keys = keysInSlot.applyAsInt(request.slot());
        return runCommand(nowMillis, () -> setSlotHandler.setSlot(request, keys, fromMaster));
    }

    /// Returns the SETSLOT commands that would recreate this node's open slots: migrating slots
    /// first, then importing ones.
    public List<SetSlot> openSlots() {
        return SetSlotHandler.toCommands(view.openSlots);
    }

    /// Returns the open slots in the form in which a snapshot carries them, or "" if it has none.
    public String openSlotsForSnapshot() {
        return state.has(Difference.SNAPSHOT_HAS_OPEN_SLOTS)
                ? OpenSlotsText.format(view.openSlots)
                : "";
    }

    /// Closes a replica's open slots at a full resynchronization, after which its master sends them
    /// again. Valkey closes none, and opens those in the snapshot.
    public List<Effect> syncOpenSlots(String inSnapshot, long nowMillis) {
        if (self.isMaster()) return List.of();
        if (state.has(Difference.SNAPSHOT_HAS_OPEN_SLOTS)) {
            if (inSnapshot.isEmpty()) return List.of();
            return runCommand(nowMillis, () -> OpenSlotsText.apply(inSnapshot, view));
        }
        if (!view.openSlots.hasAny()) return List.of();
        return runCommand(nowMillis, setSlotHandler::closeAll);
    }

    /// Claims the slots of an atomic import whose source has granted the takeover.
    public List<Effect> takeSlots(SlotSet slots, long nowMillis) {
        return runCommand(nowMillis, () -> adminCommands.takeSlots(slots));
    }

    /// Sets the slots whose takeover this node has granted; see [ClusterView#grantedSlots].
    public void setGrantedSlots(SlotSet slots) {
        view.grantedSlots = slots;
    }

    public List<Effect> flushSlots(boolean keyspaceEmpty, long nowMillis) {
        return runCommand(nowMillis, () -> adminCommands.flushSlots(keyspaceEmpty));
    }

    public List<Effect> replicate(String masterId, boolean keyspaceEmpty, long nowMillis) {
        return runCommand(nowMillis, () -> adminCommands.replicate(masterId, keyspaceEmpty));
    }

    /// CLUSTER REPLICATE NO ONE.
    public List<Effect> leaveShard(long nowMillis) {
        return runCommand(nowMillis, adminCommands::leaveShard);
    }

    public List<Effect> failover(FailoverKind kind, long nowMillis) {
        return runCommand(nowMillis, () -> adminCommands.failover(kind));
    }

    public List<Effect> forget(String id, long nowMillis) {
        return runCommand(nowMillis, () -> adminCommands.forget(id));
    }

    public List<Effect> reset(boolean hard, boolean keyspaceEmpty, long nowMillis) {
        return runCommand(nowMillis, () -> adminCommands.reset(hard, keyspaceEmpty));
    }

    public List<Effect> setConfigEpoch(long epoch, long nowMillis) {
        return runCommand(nowMillis, () -> adminCommands.setConfigEpoch(epoch));
    }

    public BumpedEpoch bumpEpoch(long nowMillis) {
        state.now = nowMillis;
        var prefix = state.bumpEpoch() ? "BUMPED " : "STILL ";
        return new BumpedEpoch(prefix + self.configEpoch(), finishEvent());
    }

    public List<Effect> saveConfig(long nowMillis) {
        return runCommand(nowMillis, state.out::saveSync);
    }

    /// Reconciles slot ownership with the data, at startup and after [Effect.CheckKeys].
    public List<Effect> adoptKeys(SlotSet slotsWithKeys, long nowMillis) {
        return runCommand(nowMillis, () -> adminCommands.adoptKeys(slotsWithKeys));
    }

    /// Broadcasts a local client's PUBLISH to all other nodes.
    public List<Effect> publish(Payload channel, Payload message, long nowMillis) {
        return runCommand(
                nowMillis,
                () -> heartbeats.broadcast(new Publish(heartbeats.header(0), channel, message)));
    }

    /// Sends a local client's SPUBLISH to the other nodes of this shard.
    public List<Effect> publishShard(Payload channel, Payload message, long nowMillis) {
        return runCommand(
                nowMillis,
                () ->
                        heartbeats.broadcastToShard(
                                new PublishShard(heartbeats.header(0), channel, message)));
    }

    private List<Effect> runCommand(long nowMillis, Runnable action) {
        state.now = nowMillis;
        action.run();
        return finishEvent();
    }

    // ---- Read-only CLUSTER commands. ----

    public NodeId myId() {
        return self.id();
    }

    public NodeId myShardId() {
        return self.shardId();
    }

    /// Returns this node's address, as far as it is known.
    public Address myAddress() {
        return self.address();
    }

    public boolean isMaster() {
        return self.isMaster();
    }

    /// Returns this node's master, or null if it has none or the master is unknown.
    public @Nullable NodeId master() {
        return reports.master();
    }

    /// Returns a node's master in this node's view, or null if it has none or either is unknown.
    public @Nullable NodeId masterOf(NodeId id) {
        var node = view.node(id);
        var master = node == null ? null : node.master();
        return master == null ? null : master.id();
    }

    /// Returns whether a node is known and flagged FAIL.
    public boolean isFailed(NodeId id) {
        var node = view.node(id);
        return node != null && node.isFailed();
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

    /// Returns the epoch of this node's last vote.
    public long lastVoteEpoch() {
        return view.lastVoteEpoch;
    }

    /// Returns the slots of each owner in this node's view, including failed masters.
    public SortedMap<NodeId, SlotSet> owners() {
        var owners = new TreeMap<NodeId, SlotSet>();
        for (Node node : view.nodes) {
            if (!node.slots().isEmpty()) owners.put(node.id(), node.slots());
        }
        return owners;
    }

    /// Returns whether `cluster_state` is ok.
    public boolean isOk() {
        return view.ok;
    }

    /// Returns whether the node has yet to count the masters, and to compute `cluster_state`.
    public boolean isStartingUp() {
        return state.health.isStartingUp();
    }

    /// Returns the owner of a slot, or null if it has none.
    public @Nullable NodeId ownerOf(int slot) {
        var owner = view.slots.owner(slot);
        return owner == null ? null : owner.id();
    }

    /// Returns the owner of all these slots, or null if they have no common one.
    public @Nullable NodeId ownerOf(SlotSet slots) {
        var owner = slots.isEmpty() ? null : view.slots.owner(slots.next(0));
        return owner != null && slots.minus(owner.slots()).isEmpty() ? owner.id() : null;
    }

    /// Returns a node's address, or null if the node is unknown.
    public @Nullable Address addressOf(NodeId id) {
        var node = view.node(id);
        return node == null ? null : node.address();
    }

    /// Returns whether a manual failover is in progress. During one, a master sends no replication
    /// pings, because its offset must not grow.
    public boolean isManualFailoverInProgress() {
        return state.manualFailover.isInProgress();
    }

    /// CLUSTER NODES.
    public String nodes(boolean tls) {
        return reports.nodes(tls);
    }

    /// CLUSTER INFO, without the line about buffer limits, which the I/O layer adds.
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
        state.now = nowMillis;
        return reports.countFailureReports(id);
    }

    /// Returns the current content of nodes.conf.
    public NodesConf conf() {
        return NodesConfConverter.of(view);
    }

    /// Returns whether this node has been a replica of its own replica.
    public boolean hasSeenReplicaCycle() {
        return state.hasSeenReplicaCycle;
    }
}
