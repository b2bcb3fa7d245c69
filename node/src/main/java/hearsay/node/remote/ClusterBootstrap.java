package hearsay.node.remote;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import hearsay.node.remote.LinkMessage.ConnectionId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Connects a starting JVM to its peers, and decides through which of them it joins Akka's cluster.
///
/// Akka's first seed node founds a cluster if the others have not answered within a timeout. After
/// a restart on a busy machine that would be a second cluster, and Akka never merges two. So, as in
/// Akka Management's Cluster Bootstrap, each peer is asked whether it is a member. A cluster is
/// founded only by the first seed that is running, and only if every peer has said no or has
/// refused the connection.
///
/// The question is an `Open` for [#PORT], which a member accepts and any other JVM refuses. It
/// takes the path of the bus, so an answer also shows that the bus is ready in both directions.
final class ClusterBootstrap extends AbstractBehavior<Object> {
    static final int PORT = 0;
    private static final Duration TICK = Duration.ofMillis(200);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

    /// A connection is tried again after 1 s, and so is a question to a peer that may have become a
    /// member.
    private static final int TICKS_PER_RETRY = 5;

    /// A join is repeated after 2 s, in case the member that was asked has exited.
    private static final int TICKS_PER_JOIN = 10;

    /// A peer that is paused or cut off delays the nodes of this JVM by 3 s after the last answer
    /// of another peer, or by 10 s if none answers.
    private static final int TICKS_AFTER_ANSWER = 15, TICKS_WITHOUT_ANSWER = 50;

    private enum Tick {
        INSTANCE
    }

    private enum PeerState {
        SILENT,
        ABSENT,
        NOT_A_MEMBER,
        MEMBER
    }

    private static final class Peer {
        final Address address;
        PeerState state = PeerState.SILENT;
        @Nullable ActorRef<Void> probe;
        boolean isListening;
        long nextTryTick;

        Peer(Address address) {
            this.address = address;
        }
    }

    private final TimerScheduler<Object> timers;
    private final Cluster cluster;
    private final Address self;
    private final List<Address> seeds;
    private final List<Peer> peers;
    private final CompletableFuture<Void> connected;
    private boolean hasFounded;
    private long tickCount;
    private long nextJoinTick;
    private long lastWaitingTick = TICKS_WITHOUT_ANSWER;

    /// @param seeds the JVMs that may found the cluster, in order of precedence; empty to found one
    ///   at once
    /// @param others further JVMs that this one will send to
    /// @param connected completed when all running peers have answered, or after the time limit
    static Behavior<Object> create(
            List<Address> seeds, List<Address> others, CompletableFuture<Void> connected) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(
                        timers -> new ClusterBootstrap(context, timers, seeds, others, connected)));
    }

    private ClusterBootstrap(
            ActorContext<Object> context,
            TimerScheduler<Object> timers,
            List<Address> seeds,
            List<Address> others,
            CompletableFuture<Void> connected) {
        super(context);
        this.timers = timers;
        this.seeds = seeds;
        this.connected = connected;
        cluster = Cluster.get(context.getSystem());
        self = context.getSystem().address();
        peers =
                Stream.concat(seeds.stream(), others.stream())
                        .distinct()
                        .filter(address -> !address.equals(self))
                        .map(Peer::new)
                        .toList();
        timers.startTimerWithFixedDelay(Tick.INSTANCE, Duration.ZERO, TICK);
    }

    @Override
    public Receive<Object> createReceive() {
        return newReceiveBuilder().onAnyMessage(this::on).build();
    }

    private Behavior<Object> on(Object message) {
        switch (message) {
            case Tick _ -> onTick();
            case PeerProbe.Connected(long index) -> onListening((int) index);
            case PeerProbe.Disconnected lost ->
                    onProbeLost(peers.get((int) lost.id()), lost.refused());
            case LinkMessage.Open question -> answer(question);
            case LinkMessage.Accepted yes -> onAnswer(yes.connection(), PeerState.MEMBER);
            case LinkMessage.Refused no -> onAnswer(no.connection(), PeerState.NOT_A_MEMBER);
            default -> {
                return Behaviors.unhandled();
            }
        }
        if (tickCount > lastWaitingTick
                || peers.stream().noneMatch(peer -> peer.state == PeerState.SILENT))
            connected.complete(null);
        // Akka's gossip and heartbeats would only delay the handshakes.
        if (connected.isDone() && !isMember()) tryJoin();
        return this;
    }

    private void onTick() {
        tickCount++;
        if (connected.isDone() && isMember()) {
            stopAsking();
            return;
        }
        for (int index = 0; index < peers.size(); index++) {
            var peer = peers.get(index);
            if (tickCount < peer.nextTryTick) continue;
            if (peer.probe == null)
                peer.probe =
                        PeerProbe.spawn(
                                getContext(),
                                index,
                                peer.address,
                                CONNECT_TIMEOUT,
                                getContext().getSelf().narrow());
            else if (peer.isListening && needsAsking(peer)) ask(index);
        }
    }

    /// One member is enough to join through.
    private boolean needsAsking(Peer peer) {
        return peer.state == PeerState.SILENT
                || (connected.isDone()
                        && peers.stream().noneMatch(other -> other.state == PeerState.MEMBER));
    }

    private void stopAsking() {
        timers.cancelAll();
        for (var peer : peers) if (peer.probe != null) getContext().stop(peer.probe);
    }

    private void onListening(int index) {
        peers.get(index).isListening = true;
        peers.get(index).state = PeerState.SILENT;
        ask(index);
    }

    private void onProbeLost(Peer peer, boolean wasRefused) {
        peer.nextTryTick = tickCount + TICKS_PER_RETRY;
        peer.probe = null;
        peer.isListening = false;
        peer.state = wasRefused ? PeerState.ABSENT : PeerState.SILENT;
    }

    private void ask(int index) {
        peers.get(index).nextTryTick = tickCount + TICKS_PER_RETRY;
        EndpointFinder.send(
                getContext(),
                peers.get(index).address,
                new LinkMessage.Open(
                        new ConnectionId(0, index), PORT, getContext().getSelf().narrow()));
    }

    private void answer(LinkMessage.Open question) {
        // The asking JVM may found a cluster because of this answer, so it must no longer count as
        // absent.
        for (var peer : peers)
            if (peer.state == PeerState.ABSENT
                    && peer.address.equals(question.opener().path().address())) {
                peer.state = PeerState.SILENT;
                peer.nextTryTick = 0;
            }
        question.opener()
                .tell(
                        isMember()
                                ? new LinkMessage.Accepted(
                                        question.connection(), getContext().getSelf().narrow())
                                : new LinkMessage.Refused(question.connection()));
    }

    private void onAnswer(ConnectionId question, PeerState state) {
        if (question.number() < 0 || question.number() >= peers.size()) return;
        var peer = peers.get((int) question.number());
        if (peer.state == PeerState.SILENT) lastWaitingTick = tickCount + TICKS_AFTER_ANSWER;
        peer.state = state;
    }

    private void tryJoin() {
        var members = peers.stream().filter(peer -> peer.state == PeerState.MEMBER).toList();
        if (seeds.isEmpty() || (members.isEmpty() && isFounder())) {
            hasFounded = true;
            cluster.manager().tell(Join.create(self));
        } else if (!members.isEmpty() && tickCount >= nextJoinTick) {
            nextJoinTick = tickCount + TICKS_PER_JOIN;
            var member = members.get((int) (tickCount / TICKS_PER_JOIN % members.size()));
            cluster.manager().tell(Join.create(member.address));
        }
    }

    private boolean isFounder() {
        int rank = seeds.indexOf(self);
        return rank >= 0
                && peers.stream()
                        .allMatch(peer ->
                                peer.state == PeerState.ABSENT
                                        || (peer.state == PeerState.NOT_A_MEMBER
                                                && !seeds.subList(0, rank).contains(peer.address)));
    }

    /// Akka gives a JVM that has not joined the status Removed.
    private boolean isMember() {
        return hasFounded || !cluster.selfMember().status().equals(MemberStatus.removed());
    }
}
