package hearsay.simulations.simulator.world.network;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Ping;
import hearsay.gossip.bus.BusMessage.Pong;
import hearsay.gossip.member.Effect;
import hearsay.gossip.member.FastPath;
import hearsay.gossip.member.FastPathAccess;
import hearsay.gossip.model.Address;
import hearsay.gossip.view.ViewSummary;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The shortcuts of `heartbeats = fast` for one process. All nodes of a world share one thread, so
/// a node can read another's state instead of asking for it. `docs/results/simulations.md` gives
/// what each shortcut gains.
///
/// In a stable cluster a heartbeat carries only two facts: its sender is unchanged, and some other
/// nodes were heard at certain times. Once both ends of a link know each other's description, they
/// therefore merge some of each other's pong times directly, until either of them or the network
/// changes.
public final class FastHeartbeats implements FastPath {

    /// The process that takes the shortcuts.
    public interface Process {

        FastPathAccess member();

        /// Returns whether the member would handle an event at once, rather than queue or drop it.
        boolean isReady();

        /// Returns whether the process's clock shows the world's time. The pong times of other
        /// clocks need the checks of the usual path.
        boolean hasExactClock();

        long nowMillis();

        /// Executes effects of the member in a later turn of the process.
        void applyLater(List<Effect> effects);
    }

    private final Kernel kernel;
    private final DeliveryTracker deliveries;
    private final Nat nat;
    private final OutgoingPaths paths;
    private final Process process;
    private final RandomGenerator random;

    /// The running processes with fast heartbeats, indexed by machine number.
    private final List<@Nullable FastHeartbeats> peers;

    private final LazyLinks lazyLinks = new LazyLinks();

    /// Null until the node has created its bus.
    private @Nullable SimulatedBus bus;

    /// Null until the first check of [#isIdle].
    private @Nullable ViewSummary summary;

    private int gossipCount;
    private boolean isBusy;
    private long pingsSent;
    private long pingsAnswered;

    /// The tap and the version of the view with which this node last appeared in a full report.
    private long lastReported = -1;

    FastHeartbeats(
            Kernel kernel,
            Nat nat,
            OutgoingPaths paths,
            List<@Nullable FastHeartbeats> peers,
            Process process,
            RandomGenerator random) {
        this.kernel = kernel;
        this.nat = nat;
        this.paths = paths;
        this.peers = peers;
        this.process = process;
        this.random = random;
        deliveries = kernel.deliveries();
    }

    /// Creates the process's cluster bus; see [NetworkEndpoint#createBus].
    public Bus createBus(Address bindAddress, BusListener listener) {
        bus = new SimulatedBus(kernel, nat, paths, listener);
        kernel.listen(bindAddress.busPort(), bus);
        peers.set(kernel.machine().number(), this);
        return new LazyBus();
    }

    private SimulatedBus bus() {
        return Objects.requireNonNull(bus);
    }

    private ViewSummary summary() {
        return Objects.requireNonNull(summary);
    }

    // ---- Shortcuts that need no other node. ----

    /// The failure of hundreds of masters would log hundreds of millions of reports.
    @Override
    public boolean logsEveryReport() {
        return false;
    }

    /// Thousands of files with thousands of lines each would take more memory than the nodes.
    @Override
    public boolean writesNodesConfOnExit() {
        return true;
    }

    @Override
    public boolean allowsIdleTicks() {
        return process.hasExactClock();
    }

    @Override
    public void onTurnEnded(boolean isNowBusy) {
        isBusy = isNowBusy;
    }

    // ---- Heartbeats without packets. ----

    @Override
    public boolean tryExchangeHeartbeats(long link) {
        if (deliveries.needsFullPackets()) return false;
        var socket = bus().socket(link);
        if (socket == null) return tryFirstExchange(link);
        var remote = peers.get(socket.remoteNumber);
        if (remote == null || !(isConfirmed(socket, remote) || tryConfirm(socket, remote)))
            return false;
        if (!isQuiet() || !remote.isQuiet() || !summary().hasSameNodes(remote.summary()))
            return false;
        exchangePongTimes(link, remote);
        deliveries.countExchange();
        pingsSent++;
        remote.pingsAnswered++;
        var tap = deliveries.tap();
        if (tap != null) report(tap, socket, remote);
        return true;
    }

    /// Returns whether a heartbeat of this node would gossip about nothing but pong times.
    private boolean isQuiet() {
        return !isBusy && summary != null && !summary.hasSuspects() && summary.size() > gossipCount;
    }

    /// Returns whether the node is [quiet][#isQuiet] and can receive a message within this call.
    private boolean isIdle() {
        if (!kernel.canReceive() || !process.hasExactClock() || !process.isReady()) return false;
        summary = process.member().summary();
        gossipCount = process.member().gossipCount();
        return isQuiet();
    }

    private boolean isConfirmed(BusSocket socket, FastHeartbeats remote) {
        return socket.unchangedAt != BusSocket.UNCONFIRMED && socket.unchangedAt == version(remote);
    }

    /// Returns a number that changes whenever either node or the network changes.
    private int version(FastHeartbeats remote) {
        return summary().version() + remote.summary().version() + deliveries.changeCount();
    }

    /// Checks that packets on the link would arrive at once and tell neither node anything new
    /// about the other, and remembers that until the next change.
    private boolean tryConfirm(BusSocket socket, FastHeartbeats remote) {
        if (!isIdle()
                || !remote.isIdle()
                || !(socket.peer() instanceof BusSocket remoteSocket)
                || remoteSocket.kernel != remote.kernel
                || !deliversAtOnce(socket)
                || !deliversAtOnce(remoteSocket)) return false;
        var ping = process.member().ping();
        var pong = remote.process.member().pong();
        if (isSameShard(ping, pong)
                || !process.member().isUnchanged(socket.id(), pong)
                || !remote.process.member().isUnchanged(remoteSocket.id(), ping)) return false;
        socket.unchangedAt = version(remote);
        return true;
    }

    private static boolean deliversAtOnce(BusSocket socket) {
        return socket.out.isLowLatency() && socket.out.hasUnlimitedBandwidth() && socket.isIdle();
    }

    /// The nodes of one shard must keep exchanging packets, for their replication offsets.
    private static boolean isSameShard(Ping ping, Pong pong) {
        return ping.header().slots().equals(pong.header().slots());
    }

    private void exchangePongTimes(long link, FastHeartbeats remote) {
        sendPongTimes(remote);
        deliveries.recordGossip(link, remote.sendPongTimes(this));
    }

    /// Sends the pong times of a random run of neighbours in ID order. The run wraps around at the
    /// end, so that each node is mentioned as often as in Redis' gossip.
    ///
    /// @return the rank of its first node
    private int sendPongTimes(FastHeartbeats receiver) {
        int size = summary().size();
        int from = random.nextInt(size);
        int to = from + gossipCount;
        summary().mergePongTimesInto(receiver.summary(), from, Math.min(to, size));
        if (to > size) summary().mergePongTimesInto(receiver.summary(), 0, to - size);
        return from;
    }

    @Override
    public long pingsSent() {
        return pingsSent;
    }

    @Override
    public long pingsAnswered() {
        return pingsAnswered;
    }

    private void report(Tap tap, BusSocket socket, FastHeartbeats remote) {
        long sentNanos = kernel.eventQueue().nanos();
        long arrivedNanos = sentNanos + socket.out.minLatencyNanos();
        long returnedNanos = arrivedNanos + socket.out.reverse().minLatencyNanos();
        String ip = socket.ip();
        String remoteIp = socket.out.to().ip();
        if (tap.wantsRepeats() || (markReported() | remote.markReported())) {
            tap.onDelivered(sentNanos, arrivedNanos, ip, remoteIp, process.member().ping());
            var pong = remote.process.member().pong();
            tap.onDelivered(arrivedNanos, returnedNanos, remoteIp, ip, pong);
        } else {
            tap.onRepeated(arrivedNanos, ip, remoteIp);
            tap.onRepeated(returnedNanos, remoteIp, ip);
        }
    }

    /// Returns whether this node's description is new to the tap.
    private boolean markReported() {
        long reported = (long) deliveries.tapCount() << Integer.SIZE | summary().version();
        boolean isNew = reported != lastReported;
        lastReported = reported;
        return isNew;
    }

    // ---- Lazy links. ----

    /// At the start of a world all links open successfully, so their sockets and first messages can
    /// wait until a node has something to send.
    @Override
    public boolean tryOpen(long link, Address address) {
        if (deliveries.hasAnyExited() || !LazyLinks.isEligible(link) || !isIdle()) return false;
        var remote = paths.machine(nat.target(address.ip(), address.busPort()).ip());
        if (remote.isPoweredOff() || !paths.isLowLatency(remote)) return false;
        if (lazyLinks.to(remote) != 0 || !process.member().assumeAlive(link)) return false;
        lazyLinks.add(link, remote);
        return true;
    }

    /// Creates the sockets of a lazy link and exchanges the nodes' descriptions and pong times
    /// within this call, if both are idle. Most heartbeats in the first minutes of a large world
    /// are the first on their link.
    private boolean tryFirstExchange(long link) {
        var machine = lazyLinks.get(link);
        var remote = machine == null ? null : peers.get(machine.number());
        if (machine == null
                || remote == null
                || !paths.isLowLatency(machine)
                || !isIdle()
                || !remote.isIdle()
                || !summary().hasSameNodes(remote.summary())) return false;
        lazyLinks.remove(link);
        var socket = bus().createSocket(link, paths.to(machine), 0);
        var remoteSocket = remote.bus().createAcceptedSocket(socket);
        socket.openWith(remoteSocket);
        exchangePongTimes(link, remote);
        var ping = process.member().sendFirstPing();
        long arrivedNanos = socket.recordDelivery(ping, kernel.eventQueue().nanos());
        var pong = remote.acceptWithPing(remoteSocket.id(), socket.ip(), ping);
        if (pong == null) return true;
        remoteSocket.recordDelivery(pong, arrivedNanos);
        process.member().onFirstPong(link, pong);
        return true;
    }

    /// @return the PONG, or null if it is sent later, together with other effects
    private @Nullable Pong acceptWithPing(long link, String peerIp, Ping ping) {
        var member = process.member();
        var effects =
                member.acceptWithPing(link, nat.externalIp(peerIp), ping, process.nowMillis());
        if (effects.size() == 1
                && effects.getFirst() instanceof Effect.Send(long replyLink, Pong pong)
                && replyLink == link
                && member.isUnchanged(link, ping)) return pong;
        process.applyLater(effects);
        return null;
    }

    /// Returns the socket of an open link, or null if the ID is unknown.
    private @Nullable BusSocket socket(long link) {
        var socket = bus().socket(link);
        return socket == null ? materialize(link) : socket;
    }

    /// Creates the sockets of a lazy link, which the local node already considers open.
    private @Nullable BusSocket materialize(long link) {
        var machine = lazyLinks.remove(link);
        var remote = machine == null ? null : peers.get(machine.number());
        if (machine == null || remote == null) return null;
        var socket = bus().createSocket(link, paths.to(machine), 0);
        var remoteSocket = remote.bus().createAcceptedSocket(socket);
        socket.openWith(remoteSocket);
        remote.kernel.dispatch(remoteSocket::notifyOpened);
        return socket;
    }

    /// Creates the sockets of the lazy links that match the route in either direction.
    void materializeLinks(NetworkRoute route) {
        String ip = kernel.machine().ip();
        var links =
                lazyLinks.linkIdsMatching(
                        remote -> route.matches(ip, remote.ip()) || route.matches(remote.ip(), ip));
        for (long link : links) materialize(link);
    }

    /// Ends the lazy link to a process that is about to exit.
    ///
    /// @param abruptly true if its peers are not notified
    void onProcessExit(NetworkMachine remote, boolean abruptly) {
        long link = lazyLinks.to(remote);
        if (abruptly) {
            materialize(link);
        } else if (lazyLinks.remove(link) != null) {
            long nanos = paths.to(remote).reverse().minLatencyNanos();
            Runnable notify = () -> bus().listener().closed(link);
            kernel.eventQueue().after(nanos, () -> kernel.dispatch(notify));
        }
    }

    /// The bus as the node sees it, including the links that have no socket yet.
    private final class LazyBus implements Bus {

        @Override
        public void open(long linkId, Address peer) {
            bus().open(linkId, peer);
        }

        @Override
        public void close(long linkId) {
            lazyLinks.remove(linkId);
            bus().close(linkId);
        }

        @Override
        public void send(long linkId, BusMessage message) {
            var socket = socket(linkId);
            if (socket != null && socket.isOpen()) socket.send(message);
        }

        @Override
        public long unsentBytes(long linkId) {
            return bus().unsentBytes(linkId);
        }
    }

    // ---- Dead processes. ----

    /// A powered-off machine does not refuse connections: attempts time out instead.
    @Override
    public boolean refusesConnections(Address address) {
        if (!deliveries.hasAnyExited() || address.ip().isEmpty()) return false;
        var target = nat.target(address.ip(), address.busPort());
        var remote = paths.machine(target.ip());
        if (remote.isPoweredOff() || !paths.isLowLatency(remote)) return false;
        return kernel.acceptor(remote, target.port()) == null;
    }

    @Override
    public int listenerVersion() {
        return deliveries.reachabilityVersion();
    }
}
