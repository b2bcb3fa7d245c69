package hearsay.simulations.simulator.world.network;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.model.Address;
import hearsay.node.bus.BusListener;
import org.jspecify.annotations.Nullable;

/// The cluster bus over the simulated network. Each link is a connection that carries messages.
final class SimulatedBus implements PacketBus, Kernel.PortAcceptor {

    /// Connect timeout of a link: that of Linux, with `tcp_syn_retries` 6.
    private static final long KERNEL_TIMEOUT_NANOS = 127_000_000_000L;

    private final Kernel kernel;
    private final Nat nat;
    private final OutgoingPaths paths;
    private final BusListener listener;
    private final LinkTable<BusSocket> links = new LinkTable<>();
    private long lastInboundId;

    SimulatedBus(Kernel kernel, Nat nat, OutgoingPaths paths, BusListener listener) {
        this.kernel = kernel;
        this.nat = nat;
        this.paths = paths;
        this.listener = listener;
    }

    @Override
    public void open(long linkId, Address peer) {
        if (!kernel.isAttached() || links.get(linkId) != null) return;
        if (peer.ip().isEmpty()) {
            kernel.dispatchLater(() -> listener.closed(linkId));
            return;
        }
        var target = nat.target(peer.ip(), peer.busPort());
        createSocket(linkId, paths.to(paths.machine(target.ip())), target.port())
                .connect(KERNEL_TIMEOUT_NANOS);
    }

    BusSocket createSocket(long linkId, Path path, int port) {
        var socket = new BusSocket(this, kernel, path, linkId, port);
        links.add(socket);
        return socket;
    }

    /// Returns the socket of a link, or null if the ID is unknown.
    @Nullable BusSocket socket(long linkId) {
        return links.get(linkId);
    }

    @Override
    public void close(long linkId) {
        var socket = links.remove(linkId);
        if (socket != null) socket.shutdown();
    }

    @Override
    public void send(long linkId, BusMessage message) {
        var socket = socket(linkId);
        if (socket != null && socket.isOpen()) socket.send(message);
    }

    @Override
    public void sendPacket(long linkId, byte[] packet, @Nullable BusMessage message) {
        var socket = socket(linkId);
        if (socket != null && socket.isOpen()) socket.sendPacket(packet, message);
    }

    @Override
    public long unsentBytes(long linkId) {
        var socket = links.get(linkId);
        return socket == null ? 0 : socket.unsentBytes();
    }

    BusListener listener() {
        return listener;
    }

    /// Returns a peer's IP as seen from this machine.
    String externalIp(String ip) {
        return nat.externalIp(ip);
    }

    /// Returns a socket that accepts a link opened by a peer.
    @Override
    public @Nullable BusSocket accept(Socket initiator) {
        return initiator instanceof BusSocket socket ? createAcceptedSocket(socket) : null;
    }

    BusSocket createAcceptedSocket(BusSocket initiator) {
        return createSocket(--lastInboundId, initiator.out.reverse(), 0);
    }

    boolean owns(BusSocket socket) {
        return links.get(socket.id()) == socket;
    }

    /// @return true unless the node had already closed the link itself
    boolean remove(BusSocket socket) {
        return owns(socket) && links.remove(socket.id()) != null;
    }
}
