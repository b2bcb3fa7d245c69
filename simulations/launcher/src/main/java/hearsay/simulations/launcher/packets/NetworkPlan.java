package hearsay.simulations.launcher.packets;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.program.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/// The desired state of a launched cluster's network: the address of each node and the conditions
/// on each link. It is stored as `hearsay.network` in the cluster directory, and the relay applies
/// it.
///
/// ```
/// hearsay 1
/// network 0
/// relay 4711 1732096000123
/// node 7000 2
/// node 7001 3
/// way 7000 7001 cut 0.0 0s
/// way 7001 7000 open 0.01 about 5ms 0.5
/// ```
///
/// A `way` line describes one directed link: source, destination, state, loss and latency.
///
/// @param relay the process that forwards the packets
/// @param octets the last octet of each node's address, by port
/// @param links the links that are cut, lossy or delayed
public record NetworkPlan(
        Subnet subnet,
        ProcessIdentity relay,
        SortedMap<Integer, Integer> octets,
        SortedMap<DirectedLink, PacketConditions> links) {

    private static final String FILE_NAME = "hearsay.network";
    private static final String FORMAT_HEADER = "hearsay 1";
    private static final int LINK_FIELDS = 6;

    public NetworkPlan {
        octets = Collections.unmodifiableSortedMap(new TreeMap<>(octets));
        var degraded = new TreeMap<>(links);
        degraded.values().removeIf(PacketConditions.NONE::equals);
        links = Collections.unmodifiableSortedMap(degraded);
    }

    /// Creates a plan without nodes.
    public NetworkPlan(Subnet subnet) {
        this(subnet, ProcessIdentity.NONE, new TreeMap<>(), new TreeMap<>());
    }

    public NetworkPlan with(ProcessIdentity newRelay) {
        return new NetworkPlan(subnet, newRelay, octets, links);
    }

    public NetworkPlan with(SortedMap<DirectedLink, PacketConditions> newLinks) {
        return new NetworkPlan(subnet, relay, octets, newLinks);
    }

    /// Returns a copy with a node on that port, at the first free address.
    public NetworkPlan withNode(int port) {
        if (octets.containsKey(port)) return this;
        for (int octet = Subnet.FIRST_NODE; octet <= Subnet.LAST_NODE; octet++) {
            if (octets.containsValue(octet)) continue;
            var updated = new TreeMap<>(octets);
            updated.put(port, octet);
            return new NetworkPlan(subnet, relay, updated, links);
        }
        throw new CommandFailedException(
                "--own-network supports at most %s nodes."
                        .formatted(Subnet.LAST_NODE - Subnet.FIRST_NODE + 1));
    }

    /// Returns a copy without that node.
    public NetworkPlan withoutNode(int port) {
        var remainingOctets = new TreeMap<>(octets);
        remainingOctets.remove(port);
        var remainingLinks = new TreeMap<>(links);
        remainingLinks.keySet().removeIf(link -> link.from() == port || link.to() == port);
        return new NetworkPlan(subnet, relay, remainingOctets, remainingLinks);
    }

    /// Returns the IP address of a node or of this machine.
    ///
    /// @param port a node's port, or [DirectedLink#LOCAL]
    public String addressOf(int port) {
        return subnet.address(octetOf(port));
    }

    int octetOf(int port) {
        if (port == DirectedLink.LOCAL) return Subnet.LOCAL_HOST;
        Integer octet = octets.get(port);
        if (octet == null) throw new IllegalArgumentException("no node " + port);
        return octet;
    }

    /// Returns all links to and from the given nodes, including client links.
    ///
    /// @param oneWay true for outgoing links only
    public SortedSet<DirectedLink> linksOf(Collection<Integer> nodes, boolean oneWay) {
        var endpoints = new TreeSet<>(octets.keySet());
        endpoints.add(DirectedLink.LOCAL);
        return DirectedLink.between(nodes, endpoints, oneWay);
    }

    /// Returns the conditions on the given link.
    public PacketConditions conditionsOf(DirectedLink direction) {
        return links.getOrDefault(direction, PacketConditions.NONE);
    }

    /// Reads the plan of the cluster in this directory. Empty if its nodes use the host network.
    public static Optional<NetworkPlan> read(Path directory) {
        Path file = directory.resolve(FILE_NAME);
        try {
            return Optional.of(parse(Files.readAllLines(file)));
        } catch (NoSuchFileException _) {
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailedException(
                    "Cannot parse %s (%s).".formatted(file, e.getMessage()));
        }
    }

    static boolean existsIn(Path directory) {
        return Files.exists(directory.resolve(FILE_NAME));
    }

    /// Replaces the file atomically, so that no process reads a partial plan.
    public void write(Path directory) {
        LocalSystem.replaceAtomically(directory.resolve(FILE_NAME), lines());
    }

    public static void delete(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(FILE_NAME));
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(FORMAT_HEADER);
        lines.add("network " + subnet.number());
        lines.add("relay %s %s".formatted(relay.pid(), relay.formatStart()));
        octets.forEach((port, octet) -> lines.add("node %s %s".formatted(port, octet)));
        links.forEach((link, conditions) ->
                lines.add(
                        "way %s %s %s %s %s"
                                .formatted(
                                        link.from(),
                                        link.to(),
                                        conditions.cut() ? "cut" : "open",
                                        conditions.loss(),
                                        conditions.latency())));
        return lines;
    }

    static NetworkPlan parse(List<String> lines) {
        if (lines.isEmpty() || !lines.getFirst().equals(FORMAT_HEADER))
            throw new IllegalArgumentException("its first line is not '" + FORMAT_HEADER + "'");
        var subnet = new Subnet(0);
        var relay = ProcessIdentity.NONE;
        SortedMap<Integer, Integer> octets = new TreeMap<>();
        SortedMap<DirectedLink, PacketConditions> links = new TreeMap<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] fields = line.split(" ", LINK_FIELDS);
            switch (fields[0] + " " + fields.length) {
                case "network 2" -> subnet = new Subnet(Integer.parseInt(fields[1]));
                case "relay 3" -> relay = ProcessIdentity.parse(fields[1], fields[2]);
                case "node 3" ->
                        octets.put(Integer.parseInt(fields[1]), Integer.parseInt(fields[2]));
                case "way 6" ->
                        links.put(
                                new DirectedLink(
                                        Integer.parseInt(fields[1]), Integer.parseInt(fields[2])),
                                new PacketConditions(
                                        fields[3].equals("cut"),
                                        Double.parseDouble(fields[4]),
                                        Latency.parse(fields[5])));
                default -> throw new IllegalArgumentException("'" + line + "'");
            }
        }
        return new NetworkPlan(subnet, relay, octets, links);
    }
}
