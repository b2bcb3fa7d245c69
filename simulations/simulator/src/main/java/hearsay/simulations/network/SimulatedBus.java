package hearsay.simulations.network;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.model.Address;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The bus port over the simulated network: each link is a connection that carries messages.
final class SimulatedBus implements Bus, Kernel.Door, LinkOwner {

    /// How long a link may take to open, as with the bus over remoting.
    private static final long PATIENCE_NANOS = 1_400_000_000L;

    private final Kernel kernel;
    private final Nat nat;
    private final Function<String, Path> ways;
    private final BusListener listener;
    private final LinkTable<BusSocket> links = new LinkTable<>();
    private final UnusedLinks unused = new UnusedLinks();
    private long lastInbound;

    /// @param ways the way from here to a machine, by its IP
    SimulatedBus(Kernel kernel, Nat nat, Function<String, Path> ways, BusListener listener) {
        this.kernel = kernel;
        this.nat = nat;
        this.ways = ways;
        this.listener = listener;
        kernel.deliveries().linkOwners().add(this);
    }

    @Override
    public void open(long linkId, Address peer) {
        if (!kernel.isPlugged() || links.get(linkId) != null) return;
        if (peer.ip().isEmpty()) {
            kernel.tellSoon(() -> listener.closed(linkId));
            return;
        }
        dial(linkId, peer).knock(PATIENCE_NANOS);
    }

    private BusSocket dial(long linkId, Address peer) {
        var target = nat.target(peer.ip(), peer.busPort());
        var socket = new BusSocket(this, kernel, ways.apply(target.ip()), linkId, target.port());
        links.add(socket);
        return socket;
    }

    @Override
    public boolean greet(long linkId, Address peer) {
        if (!kernel.deliveries().areExchangesDirect() || !kernel.isPlugged() || !isAtEase())
            return false;
        if (isOpenAnyway(linkId, peer)) return true;
        var socket = dial(linkId, peer);
        if (kernel.door(socket.out.to(), socket.port()) instanceof SimulatedBus other
                && socket.greet(other)) return true;
        links.remove(linkId);
        kernel.remove(socket);
        return false;
    }

    /// At the start of a world all links open; what their nodes say first by them can wait until
    /// they have something to say.
    private boolean isOpenAnyway(long linkId, Address peer) {
        if (kernel.deliveries().hasAnyEnded() || !UnusedLinks.takes(linkId)) return false;
        var way = ways.apply(nat.target(peer.ip(), peer.busPort()).ip());
        if (!way.isShort() || way.to().isDark() || !way.back().isShort()) return false;
        if (unused.to(way.to()) != 0 || !listener.assumed(linkId)) return false;
        unused.add(linkId, way);
        return true;
    }

    /// The socket of a link that is open; null for an unknown number.
    private @Nullable BusSocket socket(long linkId) {
        var socket = links.get(linkId);
        return socket == null ? use(linkId) : socket;
    }

    private @Nullable BusSocket use(long linkId) {
        var way = unused.take(linkId);
        var other = way == null ? null : busOf(way.to());
        if (way == null || other == null) return null;
        var socket = new BusSocket(this, kernel, way, linkId, 0);
        links.add(socket);
        boolean mayBeBrief = isAtEase() && !kernel.deliveries().arePacketsWeighed();
        if (!mayBeBrief || !socket.greet(other)) socket.openFor(other);
        return socket;
    }

    /// The bus of the process on another machine.
    private @Nullable SimulatedBus busOf(Place there) {
        for (var door : kernel.doors(there)) if (door instanceof SimulatedBus bus) return bus;
        return null;
    }

    @Override
    public void useLinks(NetworkRoute route) {
        for (long id : unused.all(way -> isOn(route, way))) {
            var way = unused.take(id);
            if (way != null) open(id, way);
        }
    }

    private static boolean isOn(NetworkRoute route, Path way) {
        String here = way.from().ip();
        String there = way.to().ip();
        return route.leads(here, there) || route.leads(there, here);
    }

    private void open(long linkId, Path way) {
        var other = busOf(way.to());
        if (other == null) return;
        var socket = new BusSocket(this, kernel, way, linkId, 0);
        links.add(socket);
        socket.openFor(other);
    }

    @Override
    public void ends(Place there, boolean abruptly) {
        if (there == kernel.place()) kernel.deliveries().linkOwners().remove(this);
        long linkId = unused.to(there);
        var way = linkId == 0 ? null : unused.take(linkId);
        if (way == null) return;
        if (abruptly) open(linkId, way);
        else
            kernel.agenda()
                    .after(
                            way.back().shortestNanos(),
                            () -> kernel.tell(() -> listener.closed(linkId)));
    }

    /// A machine without power refuses nothing: there one waits in vain.
    @Override
    public boolean refuses(Address peer) {
        var deliveries = kernel.deliveries();
        if (!deliveries.areExchangesDirect() || !deliveries.hasAnyEnded()) return false;
        if (peer.ip().isEmpty()) return false;
        var target = nat.target(peer.ip(), peer.busPort());
        var way = ways.apply(target.ip());
        if (!way.isShort() || way.to().isDark() || !way.back().isShort()) return false;
        return kernel.door(way.to(), target.port()) == null;
    }

    @Override
    public int openings() {
        return kernel.deliveries().openings();
    }

    @Override
    public void close(long linkId) {
        var socket = links.remove(linkId);
        if (socket != null) socket.end();
        else unused.take(linkId);
    }

    @Override
    public void send(long linkId, BusMessage message) {
        var socket = socket(linkId);
        if (socket != null && socket.isOpen()) socket.send(message);
    }

    @Override
    public boolean exchange(long linkId) {
        var deliveries = kernel.deliveries();
        if (!deliveries.areExchangesDirect() || deliveries.arePacketsWeighed()) return false;
        var socket = socket(linkId);
        return socket != null && socket.exchange();
    }

    @Override
    public long unsentBytes(long linkId) {
        var socket = links.get(linkId);
        return socket == null ? 0 : socket.unsent();
    }

    /// Whether the node has nothing to tell its peers but when it heard others, and can be told
    /// something within this call.
    boolean isAtEase() {
        if (!kernel.isListening()) return false;
        var ease = listener.ease();
        return ease != null && ease.isFelt();
    }

    /// Whether both nodes know the same nodes, and of the same ones that they have failed.
    boolean knowsTheSame(SimulatedBus other) {
        var mine = listener.ease();
        var theirs = other.listener.ease();
        return mine != null && theirs != null && mine.knowsTheSame(theirs);
    }

    BusListener listener() {
        return listener;
    }

    /// The IP that a peer's machine has in the eyes of this one.
    String seenAs(String ip) {
        return nat.seenAs(ip);
    }

    /// The socket that takes a link which a peer opens.
    @Override
    public @Nullable BusSocket answer(Socket opener) {
        if (!(opener instanceof BusSocket)) return null;
        var socket = new BusSocket(this, kernel, opener.out.back(), --lastInbound, 0);
        links.add(socket);
        return socket;
    }

    boolean knows(BusSocket socket) {
        return links.get(socket.id()) == socket;
    }

    /// @return whether the node had not closed it itself
    boolean remove(BusSocket socket) {
        return knows(socket) && links.remove(socket.id()) != null;
    }
}
