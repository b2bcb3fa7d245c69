package hearsay.gossip.member;

import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.failure.FailureDetector;
import hearsay.gossip.member.Outbox.DeferredTask;
import hearsay.gossip.model.Health;
import hearsay.gossip.version.Difference;
import hearsay.gossip.view.Node;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The periodic work of a member, run ten times a second. T is the node timeout.
///
/// A node is pinged as soon as its last PONG is older than T / 2. In addition, once a second, the
/// node with the oldest PONG among five random ones is pinged. A link that delivers nothing for T /
/// 2 after a PING is reopened before its node is suspected, because the fault may lie with the
/// connection.
///
/// Source: Redis Cluster specification, "Fault tolerance: heartbeat and gossip messages".
final class Cron {

    private static final int TICKS_PER_RANDOM_PING = 10;
    private static final int RANDOM_PING_CANDIDATES = 5;

    private static final long TICK_MILLIS = 100;

    /// Number of attempts to connect to a node within T / 2, if reconnects are throttled.
    private static final int CONNECTS_PER_INTERVAL = 10;

    private final MemberState state;
    private final Heartbeats heartbeats;
    private final HeartbeatHandler reception;
    private final FailoverCoordinator failover;
    private long tickCount;

    /// The value of [FastPath#listenerVersion] at the last tick.
    private int lastListenerVersion;

    /// The value of [hearsay.gossip.view.KnownNodes#suspectsVersion] at the last tick.
    private int lastSuspectsVersion;

    /// The connection attempts left in this tick before throttling applies.
    private long connectBudget;

    /// The nodes without an inbound link, each with the time since which it is missing, or of the
    /// last MEET sent since.
    private final Map<Node, Long> inboundLostAt = new LinkedHashMap<>();

    Cron(MemberState state, Heartbeats heartbeats, FailoverCoordinator failover) {
        this.state = state;
        this.heartbeats = heartbeats;
        this.reception = new HeartbeatHandler(state, heartbeats);
        this.failover = failover;
    }

    void tick() {
        // A link that this tick opens may yet be refused, and so shows nothing.
        resendMeets();
        reconnect();
        if (++tickCount % TICKS_PER_RANDOM_PING == 0) pingRandomNode();
        checkDueNodes();
        startReplication();
        failover.tick();
        if (!state.view.ok) state.out.defer(DeferredTask.UPDATE_STATE);
        state.out.promoteDeferredSave();
    }

    /// Returns whether the next tick has only heartbeats to handle and no periodic checks, so that
    /// [#idleTick] is sufficient.
    boolean isIdle() {
        return (tickCount + 1) % TICKS_PER_RANDOM_PING != 0
                && !state.out.isSaveDeferred()
                && failover.isIdle();
    }

    /// Runs the reduced tick of an idle cluster.
    void idleTick() {
        tickCount++;
        failover.idleTick();
        reconnect();
        checkDueNodes();
        if (!state.view.ok) state.out.defer(DeferredTask.UPDATE_STATE);
    }

    private void reconnect() {
        long handshakeTimeoutMillis = state.settings.handshakeTimeoutMillis();
        var nodes = state.view.nodes;
        connectBudget =
                nodes.size() * TICK_MILLIS / reconnectIntervalMillis() * CONNECTS_PER_INTERVAL;
        if (state.fastPath.listenerVersion() != lastListenerVersion) {
            lastListenerVersion = state.fastPath.listenerVersion();
            nodes.checkRefusedNow();
        }
        for (int i = nodes.nextDue(0, state.now); i >= 0; i = nodes.nextDue(i, state.now)) {
            var node = nodes.get(i);
            if (node.isInHandshake() && state.now - node.createdAt() > handshakeTimeoutMillis) {
                state.forget(node); // The next node shifts into this index.
                continue;
            }
            i++;
            if (node.isMyself() || node.hasNoAddress()) continue;
            if (node.link() == 0) connect(node);
        }
        if (nodes.suspectsVersion() != lastSuspectsVersion) refreshSuspects();
    }

    private void refreshSuspects() {
        var nodes = state.view.nodes;
        lastSuspectsVersion = nodes.suspectsVersion();
        state.suspects.clear();
        heartbeats.invalidateSuspects();
        for (int i = nodes.nextSuspected(0); i >= 0; i = nodes.nextSuspected(i + 1)) {
            var node = nodes.get(i);
            if (!node.isMyself() && !node.hasNoAddress()) state.suspects.add(node);
        }
    }

    private void connect(Node node) {
        if (PeerLinks.isConnectable(node.address())) {
            if (!isRefused(node) && tryAcquireConnect(node))
                state.links.open(node, state.now, state.fastPath);
        } else if (node.pingSent() == 0) {
            // Nothing can be sent, but the node's silence only counts while a ping is pending.
            node.setPingSent(state.now);
        }
    }

    /// Returns whether a connection may be attempted now. Valkey postpones a repeated attempt only
    /// while the tick's budget is exactly 0, as it is from the start in a small cluster. Without a
    /// link no PING is sent, so this also delays the suspicion of a crashed node.
    private boolean tryAcquireConnect(Node node) {
        if (!state.has(Difference.RECONNECTS_ARE_THROTTLED)) return true;
        long retryMillis = reconnectIntervalMillis() / CONNECTS_PER_INTERVAL;
        boolean isRecent = state.now - node.connectAttemptAt() < retryMillis;
        if (isRecent && connectBudget == 0 && node.inboundLink() == 0) return false;
        node.setConnectAttemptAt(state.now);
        connectBudget--;
        return true;
    }

    private long reconnectIntervalMillis() {
        return Math.max(state.settings.nodeTimeoutMillis() / 2, 1);
    }

    /// Starts waiting for the inbound link of a node that may never have connected back.
    void onConnectedWithoutInboundLink(Node node) {
        if (state.has(Difference.MISSING_INBOUND_LINK_CAUSES_MEET))
            inboundLostAt.putIfAbsent(node, node.createdAt());
    }

    void onInboundLinkLost(Node node) {
        if (state.has(Difference.MISSING_INBOUND_LINK_CAUSES_MEET))
            inboundLostAt.put(node, state.now);
    }

    /// Sends MEET to healthy nodes that have not connected back within the handshake timeout. They
    /// have probably forgotten this node.
    private void resendMeets() {
        inboundLostAt
                .keySet()
                .removeIf(node -> node.inboundLink() != 0 || state.view.node(node.id()) != node);
        for (var lost : inboundLostAt.entrySet()) {
            if (!isMeetDue(lost.getKey(), lost.getValue())) continue;
            lost.getKey().setMeet(true);
            heartbeats.sendMeet(lost.getKey());
            lost.setValue(state.now);
        }
    }

    private boolean isMeetDue(Node node, long lostAtMillis) {
        return node.link() != 0
                && !node.needsMeet()
                && node.acceptsRepeatedMeet()
                && node.health() == Health.OK
                && state.now - lostAtMillis > state.settings.handshakeTimeoutMillis();
    }

    /// Returns whether a link to the node would be refused within this tick. Such links are not
    /// opened at all: with hundreds of a thousand nodes dead, there would be millions per second.
    private boolean isRefused(Node node) {
        return node.link() == 0
                && !node.isMyself()
                && PeerLinks.isConnectable(node.address())
                && state.fastPath.refusesConnections(node.address());
    }

    private void pingRandomNode() {
        Node oldest = null;
        for (int i = 0; i < RANDOM_PING_CANDIDATES; i++) {
            var node = state.view.nodes.random(state.random);
            if (node.link() == 0 || node.pingSent() != 0 || node.isMyself() || node.isInHandshake())
                continue;
            if (oldest == null || node.pongReceived() < oldest.pongReceived()) oldest = node;
        }
        if (oldest != null) heartbeats.sendPing(oldest);
    }

    private void checkDueNodes() {
        var nodes = state.view.nodes;
        for (int i = nodes.nextDue(0, state.now); i >= 0; i = nodes.nextDue(i + 1, state.now)) {
            var node = nodes.get(i);
            checkNode(node);
            if (isRefused(node)) nodes.scheduleRefusedCheck(node, nextCheckMillis(node));
            else if (needsOnlyPing(node))
                nodes.scheduleCheckWhenSilent(node, state.settings.pingAfterMillis() + 1);
            else if (needsCheckEveryTick(node)) nodes.checkNow(node);
            else nodes.scheduleCheck(node, nextCheckMillis(node));
        }
    }

    /// Returns whether the node needs no attention other than a PING once it has been silent for a
    /// while.
    private boolean needsOnlyPing(Node node) {
        return node.pingSent() == 0 && !node.isMyself() && !needsCheckEveryTick(node);
    }

    private boolean needsCheckEveryTick(Node node) {
        if (node.isMyself()) return false;
        return node.link() == 0 || node.isInHandshake() || node == successor();
    }

    /// Returns the earliest time at which the node can need attention, unless its state changes
    /// first. This avoids checking a million peers ten times a second in a simulated cluster of a
    /// thousand nodes.
    private long nextCheckMillis(Node node) {
        if (node.isMyself()) return Long.MAX_VALUE;
        if (node.pingSent() == 0) return node.pongReceived() + state.settings.pingAfterMillis() + 1;
        long timeout = state.settings.nodeTimeoutMillis();
        long lastSeen = lastSignOfLife(node);
        long suspectAtMillis = node.health() == Health.OK ? lastSeen + timeout + 1 : Long.MAX_VALUE;
        if (node.link() == 0) return suspectAtMillis;
        long openedAt = state.now - state.links.ageMillis(node, state.now);
        return Math.min(suspectAtMillis, Math.max(lastSeen + timeout / 2, openedAt + timeout) + 1);
    }

    private void checkNode(Node node) {
        if (node.isMyself() || node.hasNoAddress() || node.isInHandshake()) return;
        long timeout = state.settings.nodeTimeoutMillis();
        if (node.link() != 0 && isStuck(node, timeout / 2)) {
            if (state.links.ageMillis(node, state.now) > timeout) state.links.close(node.link());
        }
        boolean due = state.now - node.pongReceived() > state.settings.pingAfterMillis();
        if (node.pingSent() == 0 && due && (node.link() != 0 || isRefused(node))) {
            heartbeats.sendPing(node);
            return;
        }
        if (node.link() != 0 && node == successor()) {
            heartbeats.sendPing(node);
            return;
        }
        if (!FailureDetector.suspectIfSilent(state.view.rules, node, state.now, timeout)) return;
        state.out.defer(DeferredTask.UPDATE_STATE);
        // The only master is a quorum by itself, and will receive no reports.
        var self = state.self();
        boolean isOnlyMaster = self.isMaster() && state.view.voterCount == 1;
        if (!isOnlyMaster) state.out.log(new ClusterLogEvent.Suspected(node.id()));
        if (isOnlyMaster || (self.isVoter() && state.has(Difference.SUSPICION_COUNTS_REPORTS)))
            reception.failOnQuorum(node);
    }

    private boolean isStuck(Node node, long millis) {
        return node.pingSent() != 0 && state.now - lastSignOfLife(node) > millis;
    }

    private long lastSignOfLife(Node node) {
        return state.view.rules.lastSignOfLife(node.pingSent(), node.dataReceived());
    }

    private @Nullable Node successor() {
        return state.self().isMaster() ? state.manualFailover.successor() : null;
    }

    /// Starts replication once the master's address is known. After a restart, only its ID may be
    /// known.
    private void startReplication() {
        var master = state.self().master();
        if (state.followedMasterId != null || master == null || master.hasNoAddress()) return;
        if (!master.address().ip().isEmpty()) state.replicateFrom(master);
    }
}
