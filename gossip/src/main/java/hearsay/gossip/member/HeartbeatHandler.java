package hearsay.gossip.member;

import hearsay.gossip.bus.BusMessage.Fail;
import hearsay.gossip.bus.BusMessage.Heartbeat;
import hearsay.gossip.bus.BusMessage.Meet;
import hearsay.gossip.bus.BusMessage.Ping;
import hearsay.gossip.bus.BusMessage.Pong;
import hearsay.gossip.bus.BusMessage.Update;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Header;
import hearsay.gossip.bus.Suspects;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.eventlog.ClusterLogEvent.FailClearReason;
import hearsay.gossip.failure.FailureDetector;
import hearsay.gossip.member.Outbox.DeferredTask;
import hearsay.gossip.member.PeerLinks.Link;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.Health;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.version.Difference;
import hearsay.gossip.view.Node;
import hearsay.gossip.view.SlotClaims;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Applies PING, PONG, MEET and UPDATE messages to this node's view.
///
/// Source: Redis Cluster specification, "Nodes handshake", "Heartbeat packet content", "UPDATE
/// messages", "configEpoch conflicts resolution algorithm".
final class HeartbeatHandler {

    /// Maximum amount by which another node's clock may be ahead of the local one.
    private static final long CLOCK_TOLERANCE_MILLIS = 500;

    private final MemberState state;
    private final Heartbeats heartbeats;

    HeartbeatHandler(MemberState state, Heartbeats heartbeats) {
        this.state = state;
        this.heartbeats = heartbeats;
    }

    /// @param sender null if the sender is unknown
    void onHeartbeat(Link link, @Nullable Node sender, Heartbeat message) {
        if (sender != null && sender.needsMeet()) sender.setMeet(false);
        int version = state.view.nodes.version();
        switch (message) {
            case Ping ping -> onPingOrMeet(link, sender, ping);
            case Meet isMeet -> onPingOrMeet(link, sender, isMeet);
            case Pong pong -> onPong(link, sender, pong);
        }
        if (sender != null && sender == link.node() && isCacheable(link, sender, message))
            link.cacheDescription(message, version);
    }

    /// Returns whether the same self-description from this sender would need no processing again,
    /// as long as [hearsay.gossip.view.KnownNodes#version] is unchanged.
    private static boolean isCacheable(Link link, Node sender, Heartbeat message) {
        if (sender.isInHandshake() || !message.extensions().forgotten().isEmpty()) return false;
        // Only a PING changes an address, so it must not be skipped after a MEET or PONG.
        var known = sender.address();
        if (link.inbound()
                && !announcedAddress(link, message.header(), known.hostname()).equals(known))
            return false;
        var owner = sender.isMaster() ? sender : sender.master();
        return owner == null || owner.slots().equals(message.header().slots());
    }

    /// Returns whether the sender describes itself as it did before on this link, so that only its
    /// gossip and its liveness are new. In an idle cluster this is true of all heartbeats.
    boolean isUnchanged(Link link, Heartbeat message) {
        var header = message.header();
        return link.matchesCached(message, state.view.nodes.version())
                && header.mflags() == 0
                && header.currentEpoch() <= state.view.currentEpoch;
    }

    /// Handles a PING or PONG in which only the gossip can be new, with the same result as
    /// [#onHeartbeat]. Returns whether the message qualified.
    boolean tryHandleUnchanged(Link link, Heartbeat message) {
        var sender = link.node();
        if (sender == null || message instanceof Meet || !isUnchanged(link, message)) return false;
        if (sender.needsMeet()) return false;
        sender.recordPacket(message.header().offset(), state.now);
        if (message instanceof Ping) heartbeats.pong(link.id());
        else if (!link.inbound()) markAlive(sender);
        processGossip(sender, message);
        return true;
    }

    /// Handles PING and MEET. Every sender gets a PONG, but only MEET adds an unknown sender to the
    /// view.
    private void onPingOrMeet(Link link, @Nullable Node sender, Heartbeat message) {
        boolean isMeet = message instanceof Meet;
        learnOwnIp(link, isMeet);
        if (sender == null && isMeet) {
            var added = addUnknownSender(link, message.header());
            processGossip(state.has(Difference.MEET_GOSSIP_ADDS_NODES) ? added : null, message);
        } else if (sender != null && isMeet && isReconnectRequested(sender)) {
            state.links.close(sender.link());
        }
        heartbeats.pong(link.id());
        if (!link.inbound() && !completeHandshake(link, sender, message.header())) return;
        if (sender == null) return;
        sender.setNoFailover((message.header().flags() & NodeFlags.NOFAILOVER) != 0);
        if (!isMeet) updateAddress(sender, link, message.header());
        applyHeartbeat(sender, message);
    }

    /// Returns whether a MEET from a known node means that it has no inbound link from this node.
    private boolean isReconnectRequested(Node sender) {
        return state.has(Difference.MISSING_INBOUND_LINK_CAUSES_MEET)
                && state.now - sender.createdAt() > state.settings.handshakeTimeoutMillis();
    }

    private void onPong(Link link, @Nullable Node sender, Pong message) {
        if (!link.inbound() && !completeHandshake(link, sender, message.header())) return;
        var responder = link.node();
        if (!link.inbound() && responder != null) markAlive(responder);
        if (sender == null) return;
        sender.setNoFailover((message.header().flags() & NodeFlags.NOFAILOVER) != 0);
        applyHeartbeat(sender, message);
    }

    private void markAlive(Node node) {
        node.recordPong(state.now);
        recoverNode(node);
    }

    /// Learns this node's IP from the link. The sender of a MEET uses the address that all other
    /// nodes will use. A node without an address also takes it from a PING, and a later MEET may
    /// correct it.
    private void learnOwnIp(Link link, boolean isMeet) {
        var self = state.self();
        if (!state.settings.announce().ip().isEmpty() || link.localIp().isEmpty()) return;
        if (!isMeet && !self.address().ip().isEmpty()) return;
        if (link.localIp().equals(self.address().ip())) return;
        self.setAddress(self.address().withIp(link.localIp()));
        state.out.log(new ClusterLogEvent.OwnAddressLearned(link.localIp()));
        state.out.saveSoon();
    }

    /// Adds an unknown sender under a random ID, until its PONG reveals the real one.
    private Node addUnknownSender(Link link, Header header) {
        var node = state.newNode(NodeId.random(state.random));
        node.setHandshake(true);
        node.setAddress(announcedAddress(link, header, ""));
        state.view.nodes.add(node);
        state.out.saveSoon();
        return node;
    }

    /// Completes a handshake on an outbound link. Returns whether to continue processing the
    /// packet.
    private boolean completeHandshake(Link link, @Nullable Node sender, Header header) {
        var node = link.node();
        if (node == null || !node.isInHandshake()) return true;
        if (sender != null) {
            state.out.log(new ClusterLogEvent.HandshakeKnown(sender.name()));
            updateAddress(sender, link, header);
            state.forget(node);
            return false;
        }
        state.view.nodes.rename(node, header.sender());
        node.setHandshake(false);
        node.setMeet(false);
        node.setFlags(header.flags() & (NodeFlags.MASTER | NodeFlags.REPLICA), state.now);
        state.out.saveSoon();
        return true;
    }

    /// Updates a node's address to the one that it announces, or else to the source of its inbound
    /// link.
    private void updateAddress(Node node, Link link, Header header) {
        if (link.id() == node.link()) return;
        var address = announcedAddress(link, header, node.address().hostname());
        if (address.ip().isEmpty()) return;
        if (address.equals(node.address())) {
            node.intern(address);
            return;
        }
        node.setAddress(address);
        state.links.close(node.link());
        node.setNoAddress(false);
        state.out.log(
                new ClusterLogEvent.AddressChanged(node.name(), address.ip(), address.port()));
        if (state.self().master() == node) state.replicateFrom(node);
        // A node that restarts at a new address cannot learn this again, because no peer finds it.
        state.out.saveNow();
        state.out.defer(DeferredTask.UPDATE_STATE);
    }

    private static Address announcedAddress(Link link, Header header, String hostname) {
        var ip = header.ip().isEmpty() ? link.remoteIp() : header.ip();
        return new Address(ip, header.port(), header.tlsPort(), header.busPort(), hostname);
    }

    private void recoverNode(Node node) {
        var recovery =
                FailureDetector.tryRecover(
                        state.view.rules, node, state.now, state.settings.nodeTimeoutMillis());
        switch (recovery) {
            case NONE -> {
                return;
            }
            case UNSUSPECTED -> state.out.log(new ClusterLogEvent.SuspicionLifted(node.name()));
            case REPLICA -> logFailCleared(node, FailClearReason.REPLICA);
            case MASTER_WITHOUT_SLOTS -> logFailCleared(node, FailClearReason.MASTER_WITHOUT_SLOTS);
            case MASTER_NOT_REPLACED -> logFailCleared(node, FailClearReason.MASTER_NOT_REPLACED);
        }
        state.out.defer(DeferredTask.UPDATE_STATE);
        state.out.saveSoon();
    }

    private void logFailCleared(Node node, FailClearReason reason) {
        state.out.log(new ClusterLogEvent.FailCleared(node.name(), reason));
    }

    /// Processes a known node's description of itself, and then its gossip about others.
    private void applyHeartbeat(Node sender, Heartbeat message) {
        var header = message.header();
        if (isStaleDemotion(sender, header)) return;
        boolean wasReplica = sender.isReplica();
        updateRole(sender, header);
        var claimed = header.slots();
        var owner = sender.isMaster() ? sender : sender.master();
        // A promotion in a shard without slots changes no claim, but must be followed all the same.
        boolean isPromotion =
                wasReplica && owner == sender && state.has(Difference.EMPTY_SHARDS_FAIL_OVER);
        if (owner != null && (isPromotion || !owner.slots().equals(claimed))) {
            if (sender.isMaster()) applySlotClaim(sender, header.configEpoch(), claimed);
            if (sender.isMaster() || !state.has(Difference.REPLICA_CLAIMS_ARE_IGNORED))
                sendUpdateIfStale(sender, header);
        } else if (owner == sender) {
            sender.intern(claimed);
        }
        resolveCollision(sender, header.configEpoch());
        processGossip(sender, message);
        processExtensions(sender, message.extensions());
    }

    /// Returns the node of its own shard that a master now claims to follow, or null if the header
    /// announces no such demotion.
    private @Nullable Node successorOf(Node sender, Header header) {
        var masterId = header.master();
        if (masterId == null || !sender.isMaster()) return null;
        var successor = state.view.node(masterId);
        return successor != null && successor.shardId().equals(sender.shardId()) ? successor : null;
    }

    /// Returns whether the header dates from before the sender's promotion. Packets on the two
    /// links to a node can overtake each other.
    private boolean isStaleDemotion(Node sender, Header header) {
        if (!state.has(Difference.STALE_DEMOTION_IS_IGNORED)) return false;
        var successor = successorOf(sender, header);
        if (successor == null) return false;
        return successor.shardMaster().configEpoch() > header.configEpoch()
                || (state.has(Difference.DEMOTION_MUST_MATCH_SENDERS_EPOCH)
                        && sender.configEpoch() > header.configEpoch());
    }

    /// Infers a failover from the old master's demotion, so that its slots do not lack an owner
    /// until the new master's claim arrives.
    private void promoteSuccessor(Node sender, Node successor, Header header) {
        if (successor.isMyself() && successor.isReplica()) return;
        boolean isApplicable =
                state.has(Difference.STALE_DEMOTION_IS_IGNORED)
                        ? successor.isReplica()
                        : sender.configEpoch() <= header.configEpoch();
        if (!isApplicable) return;
        state.view.setMaster(successor);
        // As in the real server, a late header can lower the epoch, even that of this node itself.
        successor.setConfigEpoch(header.configEpoch());
        state.out.saveSoonSync();
        if (successor.isMyself()) return;
        var slots = sender.slots();
        if (slots.isEmpty() || !state.has(Difference.DEMOTED_MASTER_HANDS_OVER_SLOTS)) return;
        state.view.bind(successor, slots);
        state.out.log(
                new ClusterLogEvent.SlotsRebound(successor.name(), slots, header.configEpoch()));
        updateOpenSlots(successor, slots);
    }

    private void updateRole(Node sender, Header header) {
        var masterId = header.master();
        if (masterId == null) {
            if (state.view.setMaster(sender)) onViewChanged();
            return;
        }
        var successor = successorOf(sender, header);
        boolean keepsSlots = successor != null && state.has(Difference.DEMOTED_MASTER_KEEPS_SLOTS);
        if (successor != null
                && (keepsSlots || state.has(Difference.DEMOTED_MASTER_HANDS_OVER_SLOTS)))
            promoteSuccessor(sender, successor, header);
        if (state.view.setReplica(sender, keepsSlots)) onViewChanged();
        var currentMaster = sender.master();
        if (currentMaster != null && currentMaster.id() == masterId)
            return; // Common case: avoids a lookup.
        var master = state.view.node(masterId);
        if (master == null || currentMaster == master) return;
        state.view.setMasterOf(sender, master);
        state.hasSeenReplicaCycle |= master.isMyself() && master.master() == sender;
        if (state.has(Difference.SUB_REPLICA_FOLLOWS_ROLE_CHANGE)) {
            var grandmaster = SlotClaims.grandmaster(state.self());
            if (grandmaster != null) follow(grandmaster, true);
        }
        state.setShard(sender, master.shardId());
        state.out.saveSoon();
    }

    private void onViewChanged() {
        state.out.defer(DeferredTask.UPDATE_STATE);
        state.out.saveSoon();
    }

    private void applySlotClaim(Node claimant, long epoch, SlotSet claimed) {
        if (claimant.isMyself()) return;
        boolean mayMigrate = state.settings.allowReplicaMigration();
        var outcome = SlotClaims.merge(state.view, claimant, epoch, claimed, mayMigrate);
        if (!outcome.rebound().isEmpty()) {
            state.out.log(
                    new ClusterLogEvent.SlotsRebound(claimant.name(), outcome.rebound(), epoch));
            state.out.defer(DeferredTask.UPDATE_STATE);
            state.out.saveSoonSync();
            updateOpenSlots(claimant, outcome.rebound());
        }
        if (state.has(Difference.CLAIMS_END_IMPORTS)) completeImports(claimant, claimed);
        var follow = outcome.newMaster();
        if (follow != null) {
            follow(follow, outcome.subReplica());
        } else if (!outcome.lost().isEmpty()) {
            state.out.saveNow(); // Synced soon, see above: by then the keys are dropped.
            state.out.add(new Effect.DropKeysInSlots(outcome.lost()));
        }
    }

    private void follow(Node master, boolean wasSubReplica) {
        state.out.log(
                wasSubReplica
                        ? new ClusterLogEvent.FollowsGrandmaster(master.name())
                        : new ClusterLogEvent.Follows(master.name()));
        state.saveBeforeFollowing();
        state.becomeReplicaOf(master);
        state.broadcastRoleIf(
                wasSubReplica
                        ? Difference.REPLICA_MOVE_IS_BROADCAST
                        : Difference.DEMOTION_IS_BROADCAST);
        state.out.defer(DeferredTask.UPDATE_STATE);
    }

    /// Takes the slots that this master imports from `source` and that `source` no longer claims.
    /// The source got CLUSTER SETSLOT NODE, and this node may never get it.
    private void completeImports(Node source, SlotSet claimed) {
        var self = state.self();
        if (!self.isMaster() || !state.view.openSlots.hasAny()) return;
        for (int slot : List.copyOf(state.view.openSlots.importing().keySet())) {
            if (state.view.openSlots.source(slot) != source || claimed.contains(slot)) continue;
            state.view.openSlots.closeImport(slot);
            if (state.view.slots.owner(slot) == self) continue;
            state.view.bind(self, SlotSet.of(slot));
            state.out.log(new ClusterLogEvent.SlotAssigned(slot, self.name()));
            state.bumpEpoch();
            state.out.defer(DeferredTask.UPDATE_STATE);
            state.out.saveSync();
        }
    }

    /// Updates open slots after a change of ownership. A slot that has gone to another shard stops
    /// migrating. Redis leaves it open, and redirects to the former target if the slot ever
    /// returns. If the claimant has replaced its master as the peer of an open slot, the migration
    /// continues with the claimant, using the state that it replicated from that master.
    private void updateOpenSlots(Node claimant, SlotSet rebound) {
        var open = state.view.openSlots;
        if (!open.hasAny() || !state.has(Difference.OPEN_SLOTS_FOLLOW_FAILOVER)) return;
        if (!claimant.shardId().equals(state.self().shardId())) open.closeMigrations(rebound);
        if (state.has(Difference.CLAIMS_END_IMPORTS)) {
            for (int slot : List.copyOf(open.importing().keySet())) {
                var source = open.source(slot);
                if (source == null || !rebound.contains(slot)) continue;
                if (!source.shardId().equals(claimant.shardId())) open.closeImport(slot);
            }
        }
        for (Node peer : state.view.openSlots.peers()) {
            boolean replaced =
                    peer != claimant
                            && peer.slots().isEmpty()
                            && peer.shardId().equals(claimant.shardId());
            if (replaced && state.view.openSlots.replacePeer(peer, claimant)) {
                state.out.log(new ClusterLogEvent.OpenSlotsInherited(peer.name(), claimant.name()));
            }
        }
    }

    /// Sends an UPDATE naming the current owner to a node that claims slots under a stale epoch.
    void sendUpdateIfStale(Node sender, Header header) {
        var owner = SlotClaims.newerOwner(state.view, sender, header.configEpoch(), header.slots());
        if (owner == null) return;
        state.out.log(new ClusterLogEvent.UpdateSent(sender.id(), owner.id()));
        if (sender.link() == 0) return;
        var slots = owner.slots().minus(state.view.slots.notClaimed());
        state.out.send(
                sender.link(),
                new Update(heartbeats.header(0), owner.id(), owner.configEpoch(), slots));
    }

    /// Resolves a config epoch collision between two masters. The one with the smaller ID takes a
    /// new epoch, so the greatest ID never does and the process terminates. Collisions occur when a
    /// cluster is created and when epochs are taken by command.
    private void resolveCollision(Node sender, long epoch) {
        var self = state.self();
        if (!self.isMaster() || !sender.isMaster() || epoch != self.configEpoch()) return;
        if (sender.configEpoch() != self.configEpoch()) return;
        if (!state.view.rules.yieldsOnCollision(self.id(), sender.id())) return;
        state.view.currentEpoch++;
        self.setConfigEpoch(state.view.currentEpoch);
        state.out.saveSync();
        state.broadcastRoleIf(Difference.EPOCH_BUMP_IS_BROADCAST);
        state.out.log(new ClusterLogEvent.EpochCollision(sender.name(), self.configEpoch()));
    }

    private void processGossip(@Nullable Node sender, Heartbeat message) {
        var gossip = message.gossip();
        long maxPongSeconds = maxPongMillis() / 1000;
        int index = 0;
        for (int stretch = 0; stretch < gossip.stretches(); stretch++) {
            int first = gossip.first(stretch);
            while (index < first) processEntry(sender, gossip, index++, maxPongSeconds);
            if (!state.view.nodes.mergeHealthy(gossip, stretch, maxPongSeconds)) continue;
            processUnhealthy(sender, gossip, stretch, maxPongSeconds);
            index = first + gossip.length(stretch);
        }
        while (index < gossip.beforeSuspects())
            processEntry(sender, gossip, index++, maxPongSeconds);
        var suspects = gossip.suspects();
        if (suspects == null) return;
        if (state.view.nodes.hasSameRoster(suspects.roster())) processSuspects(sender, suspects);
        else while (index < gossip.size()) processEntry(sender, gossip, index++, maxPongSeconds);
    }

    private void processSuspects(@Nullable Node sender, Suspects suspects) {
        if (sender == null || !isTrustedReporter(sender)) return;
        int reportsNeeded = FailureDetector.reportsNeeded(state.view);
        for (int i = 0; i < suspects.size(); i++)
            processReportByRank(sender, suspects.rank(i), reportsNeeded);
    }

    /// @param reportsNeeded see [FailureDetector#reportsNeeded]
    private void processReportByRank(Node sender, int rank, int reportsNeeded) {
        var nodes = state.view.nodes;
        if (state.has(Difference.NO_REPORTS_AFTER_FAIL) && nodes.byRank(rank).isFailed()) return;
        if (!state.fastPath.logsEveryReport()
                && nodes.tryRecordReport(sender, rank, reportsNeeded, reportTime())) return;
        var node = nodes.byRank(rank);
        if (!node.isMyself()) updateFailureReport(sender, node, true);
    }

    private void processUnhealthy(
            @Nullable Node sender, Gossip gossip, int stretch, long maxPongSeconds) {
        var nodes = state.view.nodes;
        int first = gossip.rank(stretch);
        int end = first + gossip.length(stretch);
        for (int rank = nodes.nextUnhealthy(first); rank >= 0 && rank < end; ) {
            processEntry(sender, gossip, gossip.first(stretch) + rank - first, maxPongSeconds);
            rank = nodes.nextUnhealthy(rank + 1);
        }
    }

    private void processEntry(@Nullable Node sender, Gossip gossip, int i, long maxPongSeconds) {
        int rank = gossip.rankOfFailed(i);
        if (rank >= 0 && state.view.nodes.hasSameRoster(gossip.roster())) {
            if (sender == null || !isTrustedReporter(sender)) return;
            processReportByRank(sender, rank, FailureDetector.reportsNeeded(state.view));
            return;
        }
        var entry = gossip.told(i);
        long seconds = gossip.pongReceivedSeconds(i);
        boolean failing = (entry.flags() & NodeFlags.FAILING) != 0;
        if (!failing && state.view.nodes.mergeGossip(entry, seconds, maxPongSeconds)) return;
        var node = state.view.nodes.get(entry.node());
        if (node == null) {
            if (sender != null) addFromGossip(entry);
            return;
        }
        if (sender != null && !node.isMyself()) {
            boolean mayWithdraw = !failing && state.has(Difference.FORMER_MASTERS_WITHDRAW_REPORTS);
            if (mayWithdraw || isTrustedReporter(sender))
                updateFailureReport(sender, node, failing);
        }
        if (!failing) processAliveEntry(node, entry, seconds);
    }

    private boolean isTrustedReporter(Node reporter) {
        return state.view.rules.isTrustedReporter(reporter.role(), !reporter.slots().isEmpty());
    }

    /// Adds a node by the ID that a trusted node gossiped. A handshake with its address could reach
    /// a node of another cluster.
    private void addFromGossip(GossipEntry entry) {
        if ((entry.flags() & NodeFlags.NOADDR) != 0) return;
        if (state.view.blacklist.contains(entry.node(), state.now)) return;
        var node = state.newNode(entry.node());
        node.setFlags(entry.flags(), state.now);
        node.setAddress(addressOf(entry, ""));
        state.view.nodes.add(node);
    }

    private void updateFailureReport(Node sender, Node node, boolean failing) {
        if (failing) {
            if (node.isFailed() && state.has(Difference.NO_REPORTS_AFTER_FAIL)) return;
            if (node.addFailureReport(sender, reportTime())) {
                state.out.log(new ClusterLogEvent.ReportHeard(sender.name(), node.name()));
            }
            failOnQuorum(node);
        } else if (node.removeFailureReport(sender)) {
            state.out.log(new ClusterLogEvent.ReportWithdrawn(sender.name(), node.name()));
        }
    }

    private long reportTime() {
        if (!state.has(Difference.REPORT_TIMES_ARE_ROUNDED_UP)) return state.now;
        return (state.now / 1000 + 1) * 1000;
    }

    void failOnQuorum(Node node) {
        long timeout = state.settings.nodeTimeoutMillis();
        if (FailureDetector.failOnQuorum(state.view, node, state.now, timeout))
            announceFailure(node);
    }

    /// Broadcasts FAIL about a node that this node has just flagged.
    void announceFailure(Node node) {
        state.out.log(new ClusterLogEvent.MarkedFailed(node.name()));
        heartbeats.broadcast(new Fail(heartbeats.header(0), node.id()));
        state.onFailed(node);
    }

    /// Handles gossip that a node is alive. A recent pong time saves this node a ping. If others
    /// can reach the node but this one cannot, its address may have changed.
    private void processAliveEntry(Node node, GossipEntry entry, long pongReceivedSeconds) {
        boolean needsOwnPing = node.isFailed() && state.has(Difference.NO_REPORTS_AFTER_FAIL);
        if (!needsOwnPing && hasNoPingOrReports(node)) {
            long pongMillis = pongReceivedSeconds * 1000;
            if (pongMillis <= maxPongMillis() && pongMillis > node.pongReceived()) {
                node.setPongReceived(pongMillis);
            }
        }
        if (node.health() == Health.OK && !node.hasFailureReports())
            state.view.nodes.reevaluate(node);
        boolean unreachable = node.isFailed() || node.isSuspected();
        if (!unreachable || (entry.flags() & NodeFlags.NOADDR) != 0) return;
        boolean sameAddress =
                node.address()
                        .samePlace(entry.ip(), entry.port(), entry.tlsPort(), entry.busPort());
        if (sameAddress) return;
        state.links.close(node.link());
        node.setAddress(addressOf(entry, node.address().hostname()));
        node.setNoAddress(false);
        if (state.self().master() == node && state.has(Difference.GOSSIP_REDIRECTS_REPLICATION))
            state.replicateFrom(node);
    }

    /// Returns whether the node has no pending PING and no failure reports.
    private boolean hasNoPingOrReports(Node node) {
        if (node.pingSent() != 0) return false;
        return FailureDetector.reportCount(
                        state.view.rules, node, state.now, state.settings.nodeTimeoutMillis())
                == 0;
    }

    private long maxPongMillis() {
        return state.now + CLOCK_TOLERANCE_MILLIS;
    }

    private static Address addressOf(GossipEntry entry, String hostname) {
        return new Address(entry.ip(), entry.port(), entry.tlsPort(), entry.busPort(), hostname);
    }

    private void processExtensions(Node sender, Extensions extensions) {
        if (!extensions.forgotten().isEmpty()) {
            forget(extensions.forgotten());
            if (state.view.node(sender.id()) != sender)
                return; // The sender listed itself as forgotten.
        }
        if (!sender.address().hostname().equals(extensions.hostname())) {
            sender.setAddress(sender.address().withHostname(extensions.hostname()));
            state.out.saveSoon();
        }
        if (!sender.nodename().equals(extensions.nodename())) {
            sender.setNodename(extensions.nodename());
            state.out.saveSoon();
        }
        if (state.has(Difference.ZONES_ARE_GOSSIPED)) sender.setZone(extensions.zone());
        var shardId = extensions.shardId();
        boolean usesMasterShardId =
                sender.master() != null && state.has(Difference.REPLICA_KEEPS_MASTERS_SHARD_ID);
        state.setShard(
                sender,
                shardId == null || usesMasterShardId ? sender.shardMaster().shardId() : shardId);
    }

    private void forget(List<Extensions.Forgotten> forgottenNodes) {
        for (Extensions.Forgotten forgotten : forgottenNodes) {
            var node = state.view.node(forgotten.node());
            if (node == null || node.isMyself() || state.self().master() == node) continue;
            state.view.blacklist.add(node.id(), forgotten.ttlSeconds(), state.now);
            state.forget(node);
            onViewChanged();
        }
    }

    /// Handles an UPDATE, which names the owner, under a newer epoch, of slots that this node
    /// claimed.
    void onUpdate(Update message) {
        var node = state.view.node(message.node());
        if (node == null || node.configEpoch() >= message.configEpoch()) return;
        if (node.isMyself()) {
            state.out.log(new ClusterLogEvent.UpdateDiscarded());
            return;
        }
        state.view.setMaster(node);
        node.setConfigEpoch(message.configEpoch());
        state.out.saveSoonSync();
        applySlotClaim(node, message.configEpoch(), message.slots());
    }
}
