package hearsay.simulations.simulator.world.network;

import hearsay.gossip.model.Address;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The network interface of one process incarnation: its ports, and the faults it can suffer.
/// Backed by a [Kernel].
public final class NetworkEndpoint {

    private final Kernel kernel;
    private final Nat nat;
    private final OutgoingPaths paths;
    private final List<@Nullable FastHeartbeats> fastPeers;

    /// @param fastPeers the running processes with fast heartbeats, indexed by machine number
    NetworkEndpoint(
            Kernel kernel, Nat nat, OutgoingPaths paths, List<@Nullable FastHeartbeats> fastPeers) {
        this.kernel = kernel;
        this.nat = nat;
        this.paths = paths;
        this.fastPeers = fastPeers;
    }

    /// Returns links that also accept names. A lookup may outlast the process, which then connects
    /// nowhere.
    public Links links(@Nullable Dns dns, LongConsumer onLookup) {
        Links links = links();
        if (dns == null) return links;
        return dns.forServer(
                (host, port, timeoutMillis, listener) -> {
                    if (kernel.isAttached()) links.open(host, port, timeoutMillis, listener);
                },
                onLookup);
    }

    /// Returns the connector for outgoing streams. Hosts are numeric IPs; `localhost` and
    /// `127.0.0.1` denote this machine.
    public Links links() {
        return (host, port, timeoutMillis, listener) -> {
            if (host.equals(Dns.UNRESOLVED)) {
                kernel.dispatchLater(() -> listener.refused("Name or service not known"));
                return;
            }
            var target = nat.target(host, port);
            var destination = new Stream.Destination(host + ":" + port, target.port());
            int localPort = kernel.machine().nextPort();
            var path = paths.to(paths.machine(target.ip()));
            var socket = new Stream(kernel, path, destination, localPort, listener);
            kernel.runOrDefer(() -> socket.connect(timeoutMillis * 1_000_000));
        };
    }

    /// Returns the count of the bytes that the peer of an accepted stream has received. It stays 0
    /// if the stream is closed already.
    public ByteCount deliveryTo(String remoteAddress) {
        for (var socket : kernel.sockets())
            if (socket.remoteAddress().equals(remoteAddress)
                    && socket.peer() instanceof Stream peer) return peer.received;
        return new ByteCount();
    }

    /// Returns the interface for this process's blocking calls, which is paused separately.
    public NetworkEndpoint forBlockingCalls() {
        return new NetworkEndpoint(kernel.blockingSockets(), nat, paths, fastPeers);
    }

    /// Accepts streams on a port, calling the listener's `opened` for each.
    ///
    /// @throws IllegalStateException if the port is already in use
    public void listen(int port, LinkListener listener) {
        kernel.listen(
                port,
                new Kernel.PortAcceptor() {
                    @Override
                    public @Nullable Socket accept(Socket initiator) {
                        return initiator instanceof Stream stream
                                ? stream.accept(kernel, nat.externalIp(stream.ip()), listener)
                                : null;
                    }

                    @Override
                    public boolean isFull() {
                        var loop = kernel.timedLoop();
                        return loop != null && loop.isAcceptQueueFull();
                    }
                });
    }

    /// Creates the process's cluster bus endpoint.
    ///
    /// @param bindAddress the address whose `busPort` starts accepting links
    public Bus createBus(Address bindAddress, BusListener listener) {
        var bus = new SimulatedBus(kernel, nat, paths, listener);
        kernel.listen(bindAddress.busPort(), bus);
        return bus;
    }

    /// Creates the cluster bus endpoint of a real server.
    public PacketBus createPacketBus(Address bindAddress, PacketBus.Listener listener) {
        var bus = new SimulatedBus(kernel, nat, paths, listener);
        kernel.listen(bindAddress.busPort(), bus);
        return bus;
    }

    /// Returns the shortcuts of `heartbeats = fast`. They also create the process's bus.
    public FastHeartbeats fastHeartbeats(FastHeartbeats.Process process, RandomGenerator random) {
        return new FastHeartbeats(kernel, nat, paths, fastPeers, process, random);
    }

    /// Makes the process receive the events that it has missed as an event loop with epoll would.
    public void useEventLoop() {
        kernel.useEventLoop();
    }

    /// Hands all further events and output of the process to a loop.
    public void useTimedLoop(TimedLoop loop) {
        kernel.useTimedLoop(loop);
    }

    /// Runs a timer that is due: at once, unless a [TimedLoop] is in the middle of a round.
    public void runTimer(Runnable timer) {
        var loop = kernel.timedLoop();
        if (loop == null) timer.run();
        else loop.runTimer(timer);
    }

    /// Returns whether the process has received data since the last call.
    public boolean takeWakeUp() {
        return kernel.takeWakeUp();
    }

    /// Pauses the process, as in a long garbage collection.
    public void pause() {
        kernel.pause();
    }

    /// Resumes the process, which first receives the events it missed.
    public void resume() {
        kernel.resume();
    }

    /// Detaches the process permanently.
    ///
    /// @param abruptly false if only the process exits: flushed data still reaches the peers, and
    ///   then its streams close. True if the machine goes down: peers are not notified, and their
    ///   data is lost until a new process is attached here, at which point their streams are reset
    public void detach(boolean abruptly) {
        if (!kernel.isAttached()) return;
        for (var peer : fastPeers) if (peer != null) peer.onProcessExit(kernel.machine(), abruptly);
        fastPeers.set(kernel.machine().number(), null);
        kernel.detach(abruptly);
    }
}
