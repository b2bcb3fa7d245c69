package hearsay.gossip.member;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Fail;
import hearsay.gossip.bus.BusMessage.Heartbeat;
import hearsay.gossip.bus.BusMessage.ManualFailoverStart;
import hearsay.gossip.bus.BusMessage.Publish;
import hearsay.gossip.bus.BusMessage.PublishShard;
import hearsay.gossip.bus.BusMessage.Update;
import hearsay.gossip.bus.BusMessage.Vote;
import hearsay.gossip.bus.BusMessage.VoteRequest;
import hearsay.gossip.bus.Header;
import hearsay.gossip.bus.Payload;
import hearsay.gossip.eventlog.ClusterLogEvent;
import hearsay.gossip.failover.Election;
import hearsay.gossip.failover.ManualFailover;
import hearsay.gossip.failover.VotingRules;
import hearsay.gossip.failover.VotingRules.Verdict;
import hearsay.gossip.member.Outbox.DeferredTask;
import hearsay.gossip.member.PeerLinks.Link;
import hearsay.gossip.model.Address;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.version.Difference;
import hearsay.gossip.view.Node;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Receives packets: identifies the sender, processes the common header, and passes heartbeats to
/// [HeartbeatHandler].
final class PacketHandler {

    private final MemberState state;
    private final Heartbeats heartbeats;
    private final HeartbeatHandler heartbeatHandler;
    private final long[] receivedCounts = new long[BusMessage.Type.values().length];

    PacketHandler(MemberState state, Heartbeats heartbeats) {
        this.state = state;
        this.heartbeats = heartbeats;
        this.heartbeatHandler = new HeartbeatHandler(state, heartbeats);
    }

    long receivedCount(BusMessage.Type type) {
        return receivedCounts[type.code()];
    }

    void receive(long linkId, BusMessage message) {
        var link = state.links.get(linkId);
        if (link == null) return;
        receivedCounts[message.type().code()]++;
        if (message instanceof Heartbeat heartbeat
                && heartbeatHandler.tryHandleUnchanged(link, heartbeat)) return;
        var header = message.header();
        if (isWrongPeer(link, header)) {
            // Redis and Valkey store the sender's epochs before they compare the IDs. A dead master
            // can so get a newer epoch than its successor, and win its slots back.
            process(Objects.requireNonNull(link.node()), header);
            if (message instanceof Heartbeat) clearAddress(link);
            return;
        }
        var sender = resolveSender(link, header);
        if (sender != null) process(sender, header);
        if (sender != null) {
            dispatch(link, sender, message);
        } else if (message instanceof Heartbeat heartbeat) {
            heartbeatHandler.onHeartbeat(link, null, heartbeat);
        } else if (message instanceof Fail fail) {
            state.out.log(new ClusterLogEvent.FailIgnored(header.sender(), fail.failing()));
        }
    }

    /// Returns whether this heartbeat would contain nothing new about the link's peer.
    boolean isUnchanged(long linkId, Heartbeat message) {
        var link = state.links.get(linkId);
        return link != null && heartbeatHandler.isUnchanged(link, message);
    }

    private void dispatch(Link link, Node sender, BusMessage message) {
        switch (message) {
            case Heartbeat heartbeat -> heartbeatHandler.onHeartbeat(link, sender, heartbeat);
            case Fail fail -> onFail(sender, fail.failing());
            case Publish publish -> deliverPublish(publish.channel(), publish.message(), false);
            case PublishShard publish -> deliverPublish(publish.channel(), publish.message(), true);
            case VoteRequest request -> onVoteRequest(sender, request.header());
            case Vote vote -> onVote(sender, vote.header());
            case Update update -> heartbeatHandler.onUpdate(update);
            case ManualFailoverStart _ -> onManualFailoverStart(sender);
            case BusMessage.Module _ -> {}
        }
    }

    /// Returns whether an outbound link reached a different node than intended, which has taken
    /// over the address.
    private static boolean isWrongPeer(Link link, Header header) {
        var node = link.node();
        if (link.inbound() || node == null || node.isInHandshake()) return false;
        return !node.id().equals(header.sender());
    }

    private void clearAddress(Link link) {
        var node = link.node();
        if (node == null) return;
        node.setNoAddress(true);
        node.setAddress(Address.NONE.withHostname(node.address().hostname()));
        state.links.close(link.id());
        state.out.saveSoon();
        // Without an address the node is never pinged again, so Redis never suspects it.
        if (node.isFailed() || !state.has(Difference.REPLACED_NODE_FAILS)) return;
        node.markFailed(state.now);
        heartbeatHandler.announceFailure(node);
    }

    private @Nullable Node resolveSender(Link link, Header header) {
        var node = link.node();
        var sender =
                node != null && !node.isInHandshake() && node.id().equals(header.sender())
                        ? node
                        : state.view.node(header.sender());
        if (sender != null && sender.id() != header.sender())
            state.view.nodes.intern(sender, header.sender());
        if (sender == node) return sender;
        if (sender != null && link.inbound()) state.links.bindToNode(link, sender);
        return sender;
    }

    /// Processes the header fields that are common to all packet types.
    private void process(Node sender, Header header) {
        sender.setDataReceived(state.now);
        if (header.currentEpoch() > state.view.currentEpoch) {
            state.view.currentEpoch = header.currentEpoch();
        }
        sender.setAcceptsRepeatedMeet((header.flags() & NodeFlags.REPEATED_MEET) != 0);
        sender.setSawMasterFail((header.flags() & NodeFlags.MY_MASTER_FAILED) != 0);
        boolean isEpochIgnored =
                header.master() != null && state.has(Difference.REPLICA_CLAIMS_ARE_IGNORED);
        if (header.configEpoch() > sender.configEpoch() && !isEpochIgnored) {
            sender.setConfigEpoch(header.configEpoch());
            state.out.saveSoonSync();
            if (header.master() == null) onEpochClaimed(sender);
        }
        sender.setOffset(header.offset());
        if (header.has(Header.PAUSED)
                && state.self().master() == sender
                && state.view.rules.isValidOffset(sender.offset())
                && state.manualFailover.onMasterPaused(sender.offset())) {
            state.out.defer(DeferredTask.CHECK_MANUAL_FAILOVER);
            state.out.log(new ClusterLogEvent.PausedOffsetHeard(sender.offset()));
            state.out.add(new Effect.AwaitOffset(sender.offset()));
        }
    }

    private void onEpochClaimed(Node master) {
        if (!state.self().isReplica()) return;
        var claim = new Election.Event.EpochClaimed(master.name(), master.configEpoch());
        for (var effect : state.election.on(claim, state.now)) {
            if (effect instanceof Election.Effect.RecordEvent(var event)) state.out.log(event);
            state.out.defer(DeferredTask.CHECK_FAILOVER);
        }
    }

    private void deliverPublish(Payload channel, Payload message, boolean sharded) {
        state.out.add(new Effect.Publish(channel, message, sharded));
    }

    private void onFail(Node sender, NodeId failing) {
        var node = state.view.node(failing);
        if (node == null || node.isFailed() || node.isMyself()) return;
        state.out.log(new ClusterLogEvent.FailHeard(sender.name(), node.name()));
        node.markFailed(state.now);
        state.onFailed(node);
    }

    private void onVoteRequest(Node candidate, Header request) {
        if (state.has(Difference.NO_VOTE_AFTER_RESTART)
                && state.self().isVoter()
                && state.health.isStartingUp()) {
            var reason = "it is not safe to vote in this moment)"; // The parenthesis is Valkey's.
            state.out.log(new ClusterLogEvent.VoteDenied(candidate.name(), reason));
            return;
        }
        long timeout = state.settings.nodeTimeoutMillis();
        switch (VotingRules.evaluate(state.view, candidate, request, timeout, state.now)) {
            case Verdict.NotAVoter _ -> {}
            case Verdict.Denied(String reason, boolean isStale) -> {
                state.out.log(new ClusterLogEvent.VoteDenied(candidate.name(), reason));
                if (isStale && state.view.rules.sendsUpdateOnDenial())
                    heartbeatHandler.sendUpdateIfStale(candidate, request);
            }
            case Verdict.Granted(long epoch) -> {
                if (state.view.rules.persistsVoteBeforeSending()) state.out.saveSync();
                if (candidate.link() != 0) {
                    state.out.send(candidate.link(), new Vote(heartbeats.header(0)));
                }
                state.out.log(new ClusterLogEvent.VoteGranted(candidate.name(), epoch));
            }
        }
    }

    private void onVote(Node voter, Header header) {
        if (!voter.isVoter()) return;
        state.out.log(new ClusterLogEvent.VoteReceived(voter.name(), header.currentEpoch()));
        state.election.on(
                new Election.Event.VoteGranted(voter.id(), header.currentEpoch()), state.now);
        state.out.defer(DeferredTask.CHECK_FAILOVER);
    }

    private void onManualFailoverStart(Node replica) {
        if (replica.master() != state.self()) return;
        state.endManualFailover();
        state.manualFailover.pauseFor(replica, state.now);
        state.out.log(new ClusterLogEvent.ManualFailoverRequested(replica.name()));
        state.out.add(new Effect.PauseClients(state.now + ManualFailover.PAUSE_MILLIS));
    }
}
