package hearsay.simulations.network;

import hearsay.gossip.model.Address;
import hearsay.node.bus.Bus;
import hearsay.node.bus.BusListener;
import hearsay.node.link.LinkListener;
import hearsay.node.link.Links;

/// One process's life on the network: its ports to the world, and what may happen to it. What is
/// below them is its [Kernel].
public final class Station {

    private final Kernel kernel;
    private final Nat nat;
    private final Ways ways;

    Station(Kernel kernel, Nat nat, Ways ways) {
        this.kernel = kernel;
        this.nat = nat;
        this.ways = ways;
    }

    public String ip() {
        return kernel.place().ip();
    }

    /// The way to open streams to others. Hosts are numeric IPs; `localhost` and `127.0.0.1` are
    /// this machine.
    public Links links() {
        return (host, port, timeoutMillis, listener) -> {
            var target = nat.target(host, port);
            var dialled = new Stream.Dialled(host + ":" + port, target.port());
            int localPort = kernel.place().nextPort();
            var way = ways.to(ways.place(target.ip()));
            var socket = new Stream(kernel, way, dialled, localPort, listener);
            kernel.say(() -> socket.knock(timeoutMillis * 1_000_000));
        };
    }

    /// Takes streams on a port: each is `opened` at the listener.
    ///
    /// @throws IllegalStateException if something listens there
    public void listen(int port, LinkListener listener) {
        kernel.open(
                port,
                opener ->
                        opener instanceof Stream stream
                                ? stream.answer(kernel, nat.seenAs(stream.ip()), listener)
                                : null);
    }

    /// The process's part of the cluster bus.
    ///
    /// @param listening whose `busPort` takes links from now on
    public Bus bus(Address listening, BusListener listener) {
        var bus = new SimulatedBus(kernel, nat, ways, listener);
        kernel.open(listening.busPort(), bus);
        return bus;
    }

    /// The process stands still, as in a long collection of garbage.
    public void pause() {
        kernel.pause();
    }

    /// The process goes on: it hears first what it has missed.
    public void resume() {
        kernel.resume();
    }

    /// The process is no more and hears nothing again.
    ///
    /// @param abruptly false for the end of the process alone: what it had flushed still gets to
    ///   the peers, then its streams end. True for that of its machine: peers hear nothing, and
    ///   what they send is lost until something is plugged in here; then they hear that their
    ///   streams are no more
    public void unplug(boolean abruptly) {
        kernel.unplug(abruptly);
    }
}
