package hearsay.gossip.member;

import hearsay.gossip.diary.Happening;
import hearsay.gossip.failure.FailureDetector;
import hearsay.gossip.member.Outbox.Chore;
import hearsay.gossip.model.Health;
import hearsay.gossip.view.Node;
import org.jspecify.annotations.Nullable;

/// What a member does ten times a second.
///
/// Every node is asked often enough that a PONG is never older than T / 2, and once a second the
/// one of five random nodes that was silent the longest is asked in any case. A link that brought
/// nothing for T / 2 after a PING is opened anew before its node is suspected: the trouble may be
/// the connection's.
///
/// Source: Redis Cluster specification, "Fault tolerance: heartbeat and gossip messages".
final class Cron {

    private static final int TICKS_PER_RANDOM_PING = 10;
    private static final int CANDIDATES = 5;

    private final Core core;
    private final Heartbeats heartbeats;
    private final HeartbeatReception conversation;
    private final Failover failover;
    private long ticks;

    /// See [Carrier#openings], at the last tick.
    private int openings;

    /// Likewise, see [hearsay.gossip.view.KnownNodes#suspicions].
    private int suspicions;

    Cron(Core core, Heartbeats heartbeats, Failover failover) {
        this.core = core;
        this.heartbeats = heartbeats;
        this.conversation = new HeartbeatReception(core, heartbeats);
        this.failover = failover;
    }

    void tick() {
        reconnect();
        if (++ticks % TICKS_PER_RANDOM_PING == 0) pingOneOfFive();
        watchAll();
        followGrandmaster();
        replicate();
        failover.tick();
        if (!core.view.ok) core.out.due(Chore.UPDATE_STATE);
        core.out.saveWhatWaits();
    }

    /// Whether nothing but heartbeats concerns me, and the next tick is not one that looks further:
    /// then [#rest] will do for it.
    boolean isAtRest() {
        return (ticks + 1) % TICKS_PER_RANDOM_PING != 0
                && !core.out.isSaveWaiting()
                && failover.isAtRest();
    }

    /// A tick of a cluster in which nothing happens.
    void rest() {
        ticks++;
        failover.rest();
        reconnect();
        watchAll();
        if (!core.view.ok) core.out.due(Chore.UPDATE_STATE);
    }

    private void reconnect() {
        long handshakeTimeout = core.settings.handshakeTimeoutMillis();
        var nodes = core.view.nodes;
        if (core.carrier.openings() != openings) {
            openings = core.carrier.openings();
            nodes.lookAtRefused();
        }
        for (int i = nodes.due(0, core.now); i >= 0; i = nodes.due(i, core.now)) {
            var node = nodes.get(i);
            if (node.isInHandshake() && core.now - node.createdAt() > handshakeTimeout) {
                core.forget(node); // The next one moves up to this position.
                continue;
            }
            i++;
            if (node.isMyself() || node.hasNoAddress()) continue;
            if (node.link() == 0) connect(node);
        }
        if (nodes.suspicions() != suspicions) listSuspects();
    }

    private void listSuspects() {
        var nodes = core.view.nodes;
        suspicions = nodes.suspicions();
        core.suspects.clear();
        heartbeats.suspectsListed();
        for (int i = nodes.nextSuspected(0); i >= 0; i = nodes.nextSuspected(i + 1)) {
            var node = nodes.get(i);
            if (!node.isMyself() && !node.hasNoAddress()) core.suspects.add(node);
        }
    }

    private void connect(Node node) {
        if (PeerLinks.isConnectable(node.address())) {
            if (!isRefused(node)) core.links.open(node, core.now, core.carrier);
        } else if (node.pingSent() == 0) {
            // Nothing can be sent, yet without a ping pending its silence would not count.
            node.setPingSent(core.now);
        }
    }

    /// Whether a link to it would not outlast the tick. It is not even opened then: where hundreds
    /// of a thousand nodes are dead, these would be millions each second.
    private boolean isRefused(Node node) {
        return node.link() == 0
                && !node.isMyself()
                && PeerLinks.isConnectable(node.address())
                && core.carrier.refuses(node.address());
    }

    private void pingOneOfFive() {
        Node oldest = null;
        for (int i = 0; i < CANDIDATES; i++) {
            var node = core.view.nodes.random(core.random);
            if (node.link() == 0 || node.pingSent() != 0 || node.isMyself() || node.isInHandshake())
                continue;
            if (oldest == null || node.pongReceived() < oldest.pongReceived()) oldest = node;
        }
        if (oldest != null) heartbeats.ping(oldest);
    }

    private void watchAll() {
        var nodes = core.view.nodes;
        for (int i = nodes.due(0, core.now); i >= 0; i = nodes.due(i + 1, core.now)) {
            var node = nodes.get(i);
            watch(node);
            if (isRefused(node)) nodes.lookWhenOpen(node, nextLook(node));
            else if (isCalm(node)) nodes.lookWhenQuiet(node, core.settings.pingAfterMillis() + 1);
            else nodes.lookAgain(node, isWatchedClosely(node) ? core.now : nextLook(node));
        }
    }

    /// Whether there is nothing to do about it but to ask it when it was not heard for a while.
    private boolean isCalm(Node node) {
        return node.pingSent() == 0 && !node.isMyself() && !isWatchedClosely(node);
    }

    private boolean isWatchedClosely(Node node) {
        if (node.isMyself()) return false;
        return node.link() == 0 || node.isInHandshake() || node == successor();
    }

    /// When there can be something to do about a node at the earliest, if nothing happens to it
    /// before. A million nodes are watched in a world of a thousand, ten times a second.
    private long nextLook(Node node) {
        if (node.isMyself()) return Long.MAX_VALUE;
        if (node.pingSent() == 0) return node.pongReceived() + core.settings.pingAfterMillis() + 1;
        long timeout = core.settings.nodeTimeoutMillis();
        long silent = lastSignOfLife(node);
        long suspicious = node.health() == Health.OK ? silent + timeout + 1 : Long.MAX_VALUE;
        if (node.link() == 0) return suspicious;
        long openedAt = core.now - core.links.ageMillis(node, core.now);
        return Math.min(suspicious, Math.max(silent + timeout / 2, openedAt + timeout) + 1);
    }

    private void watch(Node node) {
        if (node.isMyself() || node.hasNoAddress() || node.isInHandshake()) return;
        long timeout = core.settings.nodeTimeoutMillis();
        if (node.link() != 0 && isStuck(node, timeout / 2)) {
            if (core.links.ageMillis(node, core.now) > timeout) core.links.close(node.link());
        }
        boolean due = core.now - node.pongReceived() > core.settings.pingAfterMillis();
        if (node.pingSent() == 0 && due && (node.link() != 0 || isRefused(node))) {
            heartbeats.ping(node);
            return;
        }
        if (node.link() != 0 && node == successor()) {
            heartbeats.ping(node);
            return;
        }
        if (!FailureDetector.suspect(core.view.rules, node, core.now, timeout)) return;
        core.out.due(Chore.UPDATE_STATE);
        // A lone master needs no second opinion, and gets none.
        if (core.self().isMaster() && core.view.size == 1) {
            conversation.failOnQuorum(node);
        } else {
            core.out.diary(new Happening.Suspected(node.id()));
        }
    }

    private boolean isStuck(Node node, long millis) {
        return node.pingSent() != 0 && core.now - lastSignOfLife(node) > millis;
    }

    private long lastSignOfLife(Node node) {
        return core.view.rules.lastSignOfLife(node.pingSent(), node.dataReceived());
    }

    private @Nullable Node successor() {
        return core.self().isMaster() ? core.manual.successor() : null;
    }

    /// My master was told that its last slot is another's, and I with it: it follows that one now,
    /// and no node will ever claim anything of it that would tell me so. I must have heard it from
    /// my master: one that I follow since a moment ago may have been a replica when I fell asleep.
    private void followGrandmaster() {
        var master = core.self().master();
        var grandmaster = master == null ? null : master.master();
        if (master == null || grandmaster == null) return;
        if (grandmaster.isMyself() || grandmaster.isReplica()) return;
        if (master.dataReceived() <= core.followingSince) return;
        core.out.diary(new Happening.FollowsGrandmaster(grandmaster.name()));
        core.follow(grandmaster);
        core.out.due(Chore.UPDATE_STATE);
        core.out.saveSync();
    }

    /// After a restart I know my master's name but may not know its address yet.
    private void replicate() {
        var master = core.self().master();
        if (core.following != null || master == null || master.hasNoAddress()) return;
        if (!master.address().ip().isEmpty()) core.replicateFrom(master);
    }
}
