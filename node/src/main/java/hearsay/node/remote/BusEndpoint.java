package hearsay.node.remote;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.PreRestart;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.model.Address;
import hearsay.node.bus.BusListener;
import hearsay.node.remote.EndpointMessage.CloseLink;
import hearsay.node.remote.EndpointMessage.OpenLink;
import hearsay.node.remote.EndpointMessage.OpenTick;
import hearsay.node.remote.EndpointMessage.ProbeReported;
import hearsay.node.remote.EndpointMessage.Send;
import hearsay.node.remote.EndpointMessage.SendAck;
import hearsay.node.remote.EndpointMessage.WarningIntervalElapsed;
import hearsay.node.remote.LinkMessage.Accepted;
import hearsay.node.remote.LinkMessage.Ack;
import hearsay.node.remote.LinkMessage.Closed;
import hearsay.node.remote.LinkMessage.ConnectionId;
import hearsay.node.remote.LinkMessage.Envelope;
import hearsay.node.remote.LinkMessage.Fragment;
import hearsay.node.remote.LinkMessage.Open;
import hearsay.node.remote.LinkMessage.Refused;
import hearsay.node.remote.LinkMessage.Unreadable;
import hearsay.node.remote.WireReader.MalformedException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The actor behind [ArteryBus]: `/user/bus-<port>`, one for each node in a JVM.
///
/// Opening a link starts with a [PeerProbe] to the peer's JVM; if that is refused, the link closes
/// immediately. `Open` is then sent by actor selection, which works even if remoting has
/// quarantined the peer's previous incarnation. It is resent after 200, 400 and 1000 ms, because
/// the first messages to a restarted JVM are lost while remoting associates with it. The link
/// closes after 1.4 s without a reply.
///
/// If a reachable JVM has not replied for ten seconds, nothing is sent to it for eight. That is the
/// idle time after which remoting lifts a quarantine; see jvm.conf.
final class BusEndpoint extends AbstractBehavior<EndpointMessage> {

    /// Maximum message size including all fields: 16 MiB. Both ends briefly hold three copies, and
    /// a node's JVM has a heap of 128 MiB.
    static final int MAX_MESSAGE_BYTES = 16 * 1024 * 1024;

    private static final Duration OPEN_TICK = Duration.ofMillis(200);
    private static final List<Integer> OPEN_RETRY_TICKS = List.of(1, 2, 5);
    private static final int OPEN_TIMEOUT_TICKS = 7;
    private static final long RETRY_WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(8);
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

    /// Fragment size in bytes. Fits in a remoting frame (256 KiB) with room for the envelope.
    static final int FRAGMENT_BYTES = 128 * 1024;

    private final TimerScheduler<EndpointMessage> timers;
    private final ActorRef<LinkMessage> self;
    private final ActorRef<PeerProbe.Event> probeEvents;
    private final long incarnation;
    private final BusListener listener;
    private final InFlightBytes inFlight;
    private final akka.actor.Address localAddress;
    private final Map<Long, BusLink> links = new LinkedHashMap<>();
    private final Map<ConnectionId, BusLink> inboundLinks = new LinkedHashMap<>();
    private final Map<akka.actor.Address, PeerJvm> jvms = new LinkedHashMap<>();

    /// Time of the first unanswered `Open` to each JVM, from `System.nanoTime`.
    private final Map<akka.actor.Address, Long> unansweredSince = new LinkedHashMap<>();

    private long lastInboundId;
    private long lastProbeId;
    private long suppressedWarnings;

    static Behavior<EndpointMessage> create(
            long incarnation, BusListener listener, InFlightBytes inFlight) {
        Behavior<EndpointMessage> endpoint =
                Behaviors.setup(context ->
                        Behaviors.withTimers(timers ->
                                new BusEndpoint(context, timers, incarnation, listener, inFlight)));
        return Behaviors.supervise(endpoint).onFailure(SupervisorStrategy.restart());
    }

    static String nameOf(int port) {
        return "bus-" + port;
    }

    private BusEndpoint(
            ActorContext<EndpointMessage> context,
            TimerScheduler<EndpointMessage> timers,
            long incarnation,
            BusListener listener,
            InFlightBytes inFlight) {
        super(context);
        this.timers = timers;
        this.incarnation = incarnation;
        this.listener = listener;
        this.inFlight = inFlight;
        self = context.getSelf().narrow();
        probeEvents = context.messageAdapter(PeerProbe.Event.class, ProbeReported::new);
        localAddress = context.getSystem().address();
    }

    /// Matches by class, because remoting delivers whatever a peer sends. A message of another type
    /// is then unhandled instead of causing a `ClassCastException`.
    @Override
    public Receive<EndpointMessage> createReceive() {
        return newReceiveBuilder()
                .onMessage(EndpointMessage.class, this::on)
                .onSignal(PreRestart.class, _ -> closeAll())
                .onSignal(PostStop.class, _ -> closeAll())
                .build();
    }

    private Behavior<EndpointMessage> on(EndpointMessage message) {
        switch (message) {
            case Envelope envelope -> onReceived(envelope);
            case Fragment fragment -> onReceived(fragment);
            case Send request -> send(request);
            case Ack ack -> onAck(ack);
            case SendAck(long linkId) -> sendAck(linkId);
            case OpenLink(long linkId, var peer) -> open(linkId, peer);
            case CloseLink(long linkId) -> close(linkId);
            case Open open -> onOpen(open.connection(), open.opener());
            case Accepted(var connection, var acceptor) -> onAccepted(connection, acceptor);
            case Refused(var connection) -> onRefused(connection);
            case Closed closed -> onClosedByPeer(closed);
            case OpenTick(long linkId) -> onOpenTick(linkId);
            case ProbeReported(PeerProbe.Connected connected) -> onProbeConnected(connected.id());
            case ProbeReported(PeerProbe.Disconnected lost) -> onProbeLost(lost.id());
            case WarningIntervalElapsed _ -> logSuppressedWarnings();
            case Unreadable(String reason) -> warnIgnored(reason);
        }
        return this;
    }

    private Behavior<EndpointMessage> closeAll() {
        for (var link : links.values()) sendClosed(link);
        return this;
    }

    // ---- Outbound links. ----

    private void open(long linkId, Address peer) {
        if (links.containsKey(linkId)) {
            getContext().getLog().error("Link {} to {} was opened twice", linkId, peer);
            return;
        }
        if (peer.ip().isEmpty()) {
            notifyListener(() -> listener.closed(linkId));
            return;
        }
        var address =
                akka.actor.Address.apply("akka", localAddress.system(), peer.ip(), peer.busPort());
        int port = peer.port() > 0 ? peer.port() : peer.tlsPort();
        String path = address + "/user/" + nameOf(port);
        var connection = new ConnectionId(incarnation, linkId);
        var link =
                new BusLink(linkId, connection, true, getOrCreateJvm(address), resolve(path), port);
        add(link);
        if (link.jvm.connected) sendOpen(link);
        timers.startTimerWithFixedDelay(linkId, new OpenTick(linkId), OPEN_TICK);
    }

    private void sendOpen(BusLink link) {
        long now = System.nanoTime();
        long unansweredNanos = now - unansweredSince.computeIfAbsent(link.jvm.address, _ -> now);
        if (unansweredNanos % (RETRY_WINDOW_NANOS + BACKOFF_NANOS) >= RETRY_WINDOW_NANOS) return;
        EndpointFinder.send(
                getContext(), link.jvm.address, new Open(link.connection, link.port, self));
    }

    private void onOpenTick(long linkId) {
        var link = links.get(linkId);
        if (link == null || link.open) return;
        link.ticksWaited++;
        if (link.ticksWaited < OPEN_TIMEOUT_TICKS) {
            if (link.jvm.connected && OPEN_RETRY_TICKS.contains(link.ticksWaited)) sendOpen(link);
        } else {
            sendClosed(link);
            drop(link);
        }
    }

    private void onAccepted(ConnectionId connection, ActorRef<LinkMessage> acceptor) {
        var link = outboundLink(connection);
        unansweredSince.remove(jvmAddressOf(acceptor));
        if (link == null) {
            acceptor.tell(new Closed(connection, true));
        } else if (!link.open) {
            timers.cancel(link.id);
            link.peer = acceptor;
            link.open = true;
            notifyListener(() -> listener.opened(link.id));
        }
    }

    private void onRefused(ConnectionId connection) {
        var link = outboundLink(connection);
        if (link == null) return;
        unansweredSince.remove(link.jvm.address);
        drop(link);
    }

    private @Nullable BusLink outboundLink(ConnectionId connection) {
        return connection.incarnation() == incarnation ? links.get(connection.number()) : null;
    }

    // ---- Inbound links. ----

    private void onOpen(ConnectionId connection, ActorRef<LinkMessage> opener) {
        var existing = inboundLinks.get(connection);
        if (existing == null) {
            dropEarlierIncarnations(opener, connection.incarnation());
            var link =
                    new BusLink(
                            --lastInboundId,
                            connection,
                            false,
                            getOrCreateJvm(jvmAddressOf(opener)),
                            opener,
                            0);
            add(link);
            inboundLinks.put(connection, link);
            String ip = link.jvm.address.getHost().orElse("");
            notifyListener(() -> listener.accepted(link.id, ip));
        }
        opener.tell(new Accepted(connection, self));
    }

    /// Drops the links of a node's earlier incarnations, which must have died if a new one
    /// connects.
    private void dropEarlierIncarnations(ActorRef<?> opener, long incarnation) {
        String path = opener.path().toStringWithoutAddress();
        for (var link : new ArrayList<>(inboundLinks.values())) {
            if (link.connection.incarnation() != incarnation
                    && link.jvm.address.equals(jvmAddressOf(opener))
                    && link.peer.path().toStringWithoutAddress().equals(path)) drop(link);
        }
    }

    private akka.actor.Address jvmAddressOf(ActorRef<?> peer) {
        var address = peer.path().address();
        return address.hasGlobalScope() ? address : localAddress;
    }

    // ---- Messages. ----

    private void send(Send request) {
        var link = links.get(request.linkId());
        var message = request.message();
        long size = BusCodec.estimateSize(message);
        if (link == null || !link.open) {
            inFlight.add(request.linkId(), -request.bytes());
        } else if (size > MAX_MESSAGE_BYTES) {
            inFlight.add(request.linkId(), -request.bytes());
            getContext()
                    .getLog()
                    .warn("A {} of {} bytes is too big for the bus", message.type().word(), size);
        } else if (size > FRAGMENT_BYTES) {
            sendFragmented(link, message, (int) size);
            link.recordSent(request.bytes());
        } else {
            link.peer.tell(
                    new Envelope(
                            link.connection, link.isOutbound, link.nextNumber(), message, self));
            link.recordSent(request.bytes());
        }
    }

    private void onAck(Ack ack) {
        var link =
                ack.fromOpener()
                        ? inboundLinks.get(ack.connection())
                        : outboundLink(ack.connection());
        if (link != null) inFlight.add(link.id, -link.acknowledge(ack.number()));
    }

    /// Schedules an acknowledgement, which covers every message that has arrived by the time it is
    /// sent.
    private void scheduleAck(BusLink link) {
        if (link.ackScheduled) return;
        link.ackScheduled = true;
        getContext().getSelf().tell(new SendAck(link.id));
    }

    private void sendAck(long linkId) {
        var link = links.get(linkId);
        if (link == null) return;
        link.ackScheduled = false;
        link.peer.tell(new Ack(link.connection, link.isOutbound, link.lastReceivedSequence()));
    }

    private void sendFragmented(BusLink link, BusMessage message, int size) {
        var out = new WireWriter(size);
        BusCodec.write(message, out);
        for (int from = 0; from < out.length(); from += FRAGMENT_BYTES) {
            int to = Math.min(from + FRAGMENT_BYTES, out.length());
            byte[] fragment = out.slice(from, to);
            boolean last = to == out.length();
            link.peer.tell(
                    new Fragment(
                            link.connection,
                            link.isOutbound,
                            link.nextNumber(),
                            last,
                            fragment,
                            self));
        }
    }

    private void onReceived(Envelope envelope) {
        var link =
                linkForMessage(
                        envelope.connection(),
                        envelope.fromOpener(),
                        envelope.number(),
                        envelope.replyTo());
        if (link != null) notifyListener(() -> listener.received(link.id, envelope.message()));
    }

    private void onReceived(Fragment fragment) {
        var link =
                linkForMessage(
                        fragment.connection(),
                        fragment.fromOpener(),
                        fragment.number(),
                        fragment.replyTo());
        if (link == null) return;
        if (link.add(fragment.bytes()) > MAX_MESSAGE_BYTES) {
            warnIgnored("an unterminated message");
            sendClosed(link);
            drop(link);
            return;
        }
        if (!fragment.last()) return;
        byte[] bytes = link.takeFragments();
        try {
            var in = new WireReader(ByteBuffer.wrap(bytes));
            BusMessage message = BusCodec.read(in);
            in.expectEnd();
            notifyListener(() -> listener.received(link.id, message));
        } catch (MalformedException e) {
            warnIgnored(String.valueOf(e.getMessage()));
        }
    }

    /// Returns the link that a message belongs to, or null if the message must be discarded because
    /// its connection is unknown or an earlier message was lost. In both cases the sender is
    /// notified.
    private @Nullable BusLink linkForMessage(
            ConnectionId connection,
            boolean fromOpener,
            long number,
            ActorRef<LinkMessage> replyTo) {
        var link = fromOpener ? inboundLinks.get(connection) : outboundLink(connection);
        if (link == null || !link.open) {
            replyTo.tell(new Closed(connection, !fromOpener));
            if (link != null) drop(link);
            return null;
        }
        if (!link.acceptSequence(number)) {
            sendClosed(link);
            drop(link);
            return null;
        }
        scheduleAck(link);
        return link;
    }

    // ---- Closing links. ----

    private void close(long linkId) {
        var link = links.get(linkId);
        if (link == null) return;
        sendClosed(link);
        remove(link);
    }

    private void onClosedByPeer(Closed closed) {
        var link =
                closed.fromOpener()
                        ? inboundLinks.get(closed.connection())
                        : outboundLink(closed.connection());
        if (link != null) drop(link);
    }

    /// Notifies the peer that a link is closed, unless its JVM has not been seen alive: remoting
    /// would keep trying to connect to it. The peer of an inbound link counts as seen.
    private void sendClosed(BusLink link) {
        if (!link.jvm.connected && link.isOutbound) return;
        link.peer.tell(new Closed(link.connection, link.isOutbound));
    }

    private void drop(BusLink link) {
        remove(link);
        notifyListener(() -> listener.closed(link.id));
    }

    private void add(BusLink link) {
        links.put(link.id, link);
        inFlight.begin(link.id);
        link.jvm.links.add(link);
    }

    private void remove(BusLink link) {
        timers.cancel(link.id);
        links.remove(link.id);
        inFlight.unregister(link.id);
        inboundLinks.remove(link.connection, link);
        link.jvm.links.remove(link);
        if (!link.jvm.links.isEmpty()) return;
        jvms.remove(link.jvm.address, link.jvm);
        if (link.jvm.probe != null) getContext().stop(link.jvm.probe);
    }

    // ---- Other JVMs. ----

    private PeerJvm getOrCreateJvm(akka.actor.Address address) {
        return jvms.computeIfAbsent(address, this::newJvm);
    }

    private PeerJvm newJvm(akka.actor.Address address) {
        if (address.equals(localAddress)) return new PeerJvm(address, 0, null);
        long id = ++lastProbeId;
        var timeout = OPEN_TICK.multipliedBy(OPEN_TIMEOUT_TICKS);
        var probe = PeerProbe.spawn(getContext(), id, address, timeout, probeEvents);
        return new PeerJvm(address, id, probe);
    }

    private void onProbeConnected(long probeId) {
        var jvm = jvmForProbe(probeId);
        if (jvm == null) return;
        jvm.connected = true;
        for (var link : jvm.links) if (!link.open) sendOpen(link);
    }

    private void onProbeLost(long probeId) {
        var jvm = jvmForProbe(probeId);
        if (jvm == null) return;
        jvm.connected = false;
        unansweredSince.remove(jvm.address);
        for (var link : new ArrayList<>(jvm.links)) drop(link);
    }

    private @Nullable PeerJvm jvmForProbe(long probeId) {
        for (var jvm : jvms.values()) if (jvm.probeId == probeId) return jvm;
        return null;
    }

    private ActorRef<LinkMessage> resolve(String path) {
        return ActorRefResolver.get(getContext().getSystem()).resolveActorRef(path);
    }

    // ---- Listener callbacks and unexpected messages. ----

    /// Runs a listener callback and logs any exception, which must not crash the endpoint: after a
    /// restart it would have lost all its links.
    private void notifyListener(Runnable callback) {
        try {
            callback.run();
        } catch (RuntimeException e) {
            getContext().getLog().error("The node failed to handle a bus event", e);
        }
    }

    private void warnIgnored(String reason) {
        if (timers.isTimerActive(new WarningIntervalElapsed())) {
            suppressedWarnings++;
            return;
        }
        getContext().getLog().warn("Ignored on the bus: {}", reason);
        timers.startSingleTimer(new WarningIntervalElapsed(), WARNING_INTERVAL);
    }

    private void logSuppressedWarnings() {
        if (suppressedWarnings == 0) return;
        getContext()
                .getLog()
                .warn(
                        "Ignored on the bus in the last minute: {} more messages from unknown senders",
                        suppressedWarnings);
        suppressedWarnings = 0;
        timers.startSingleTimer(new WarningIntervalElapsed(), WARNING_INTERVAL);
    }
}
