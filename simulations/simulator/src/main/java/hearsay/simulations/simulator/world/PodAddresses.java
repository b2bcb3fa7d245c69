package hearsay.simulations.simulator.world;

import hearsay.simulations.simulator.world.network.Dns;
import hearsay.simulations.simulator.world.network.Network;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The addresses and names of pods.
///
/// All pods of a real StatefulSet listen on the same port, while each simulated node has its own.
/// So an address leads to its present owner whichever node's port a peer connects to.
final class PodAddresses {

    private final Network network;
    private final Dns dns;
    private final List<Host> nodes;
    private final List<Host> sentinels;
    private final Set<String> inUse = new HashSet<>(); // never iterated
    private final Map<Integer, String> releasedByPort = new HashMap<>(); // never iterated
    private int freshCount;

    PodAddresses(Network network, Dns dns, List<Host> nodes, List<Host> sentinels) {
        this.network = network;
        this.dns = dns;
        this.nodes = nodes;
        this.sentinels = sentinels;
        for (var host : nodes) inUse.add(host.ip());
        for (var host : sentinels) inUse.add(host.ip());
    }

    void release(Host host) {
        String address = host.address().ip();
        inUse.remove(address);
        releasedByPort.put(host.port(), address);
        network.releaseAddress(address);
    }

    /// Gives a host the address that the node on a port has last released.
    ///
    /// @return false if there is none, or if it is in use again
    boolean assignReleased(Host host, int port) {
        String address = releasedByPort.get(port);
        if (address == null || inUse.contains(address)) return false;
        assign(host, address);
        return true;
    }

    void assignFresh(Host host) {
        assign(host, freshAddress(++freshCount));
    }

    /// Returns the nth of the addresses that no host has at first.
    static String freshAddress(int n) {
        return "10.%s.%s.%s".formatted(128 + (n >> 16), (n >> 8) & 0xff, n & 0xff);
    }

    private void assign(Host host, String address) {
        inUse.add(address);
        host.setAddress(address);
        var peers = sentinels.contains(host) ? sentinels : nodes;
        network.assignAddress(
                host.ip(),
                address,
                port -> {
                    for (var peer : peers) {
                        if (port == peer.port()) return host.port();
                        if (port == peer.address().busPort()) return host.address().busPort();
                    }
                    return port;
                });
    }

    void setPublished(String name, Host host, boolean isPublished) {
        if (isPublished) dns.publish(name, host.address().ip());
        else dns.withdraw(name);
    }
}
