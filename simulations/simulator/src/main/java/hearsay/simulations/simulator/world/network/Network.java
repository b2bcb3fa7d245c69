package hearsay.simulations.simulator.world.network;

import hearsay.gossip.bus.BusMessage;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.faults.fault.LatencySampler;
import hearsay.simulations.observer.protocol.Wiretap;
import hearsay.simulations.simulator.world.scheduler.EventQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The simulated network between the machines of a world. A machine has one IP; a process on it is
/// a [NetworkEndpoint], attached when it starts and detached when it exits.
///
/// Underneath a node's ports is a simplified TCP that carries whole flushes and whole messages
/// instead of packets. Connections use a three-way handshake. Blocked data is retransmitted after
/// 200 ms, 400 ms and so on, until a timeout of fifteen minutes. Listeners are never notified
/// within the call that caused the event.
///
/// A network fault is an [ActiveNetworkFault]. Any number may be active at once; each is ended
/// individually, and [#heal] ends them all. Machines are identified by IP, and faults also apply to
/// machines that appear later.
public final class Network {

    private static final PathConditions LOOPBACK =
            PathConditions.of(Latency.fixed(Duration.ofNanos(10_000)));

    /// A machine that never runs, so that connections to it time out.
    private static final String NOBODY = "unassigned";

    private final EventQueue eventQueue;
    private final RandomGenerator rng;
    private final DeliveryTracker deliveries;
    private final Map<String, NetworkMachine> machinesByIp = new LinkedHashMap<>();
    private final List<NetworkMachine> machines = new ArrayList<>();
    private final Nat nat = new Nat();

    /// The kernel of the current or most recent process, indexed by machine number.
    private final List<@Nullable Kernel> kernels = new ArrayList<>();

    /// The running processes with fast heartbeats, indexed by machine number.
    private final List<@Nullable FastHeartbeats> fastPeers = new ArrayList<>();

    private final List<Rule> permanentRules = new ArrayList<>();
    private final List<Rule> rules = new ArrayList<>();
    private final Map<Latency, LatencySampler> samplers = new LinkedHashMap<>();
    private PathConditions conditions = PathConditions.DEFAULT;
    private long machineBandwidth;
    private boolean allPathsLowLatency = true;

    public Network(EventQueue eventQueue, RandomGenerator rng) {
        this.eventQueue = eventQueue;
        deliveries = new DeliveryTracker(eventQueue);
        this.rng = rng;
    }

    /// Attaches a new process to the machine with the given IP.
    ///
    /// @throws IllegalStateException if a process is already running there
    public NetworkEndpoint attach(String ip) {
        var machine = machine(ip);
        if (kernel(machine) != null) throw new IllegalStateException(ip + " is plugged in already");
        var kernel = new Kernel(machine, eventQueue, deliveries, this::kernel);
        kernels.set(machine.number(), kernel);
        machine.onAttached();
        return new NetworkEndpoint(kernel, nat, new PathsFromMachine(machine), fastPeers);
    }

    /// Returns the bandwidth from one machine to another, or `Long.MAX_VALUE` if it has no limit.
    public long bytesPerSecond(String fromIp, String toIp) {
        return path(machine(fromIp), machine(toIp)).bytesPerSecond();
    }

    /// Attaches an agent that runs on every machine, such as the kubelet. No fault affects it.
    public NetworkEndpoint attachEverywhere(String ip) {
        machine(ip).setEverywhere();
        return attach(ip);
    }

    /// Gives a machine another address. Routes and taps keep identifying it by its first one.
    ///
    /// @param ports maps the port that a peer connects to onto the one that is listened on
    public void assignAddress(String machineIp, String address, IntUnaryOperator ports) {
        machine(machineIp).setAddress(address);
        nat.masquerade(machineIp, address);
        nat.reassign(address, port -> new Nat.Target(machineIp, ports.applyAsInt(port)));
    }

    /// Takes an address from its machine. Connections to it time out until it is assigned again.
    public void releaseAddress(String address) {
        nat.reassign(address, port -> new Nat.Target(NOBODY, port));
    }

    /// Returns whether a fault stops the traffic between two machines in some direction.
    public boolean isBlocked(String ip, String otherIp) {
        var path = path(machine(ip), machine(otherIp));
        return path.isBlocked() || path.reverse().isBlocked();
    }

    private static boolean isLoopback(NetworkMachine from, NetworkMachine to) {
        return from == to || from.isEverywhere() || to.isEverywhere();
    }

    /// Returns the kernel of the process running on a machine, or null if there is none.
    private @Nullable Kernel kernel(NetworkMachine machine) {
        var last = kernels.get(machine.number());
        return last != null && last.isAttached() ? last : null;
    }

    /// Returns the address translation rules.
    public Nat nat() {
        return nat;
    }

    /// Returns whether an address belongs to a machine of this network, or is translated to one.
    public boolean isKnown(String ip, int port) {
        return machinesByIp.containsKey(ip) || nat.translates(ip, port);
    }

    /// Reports that a machine's clock has jumped or changed its rate.
    public void onClockChanged() {
        deliveries.recordChange();
    }

    /// Sets the observer of the cluster bus, or removes it if null.
    public void setTap(@Nullable Tap newTap) {
        deliveries.tap(newTap);
    }

    public void setStreamTap(StreamTap tap) {
        deliveries.setStreamTap(tap);
    }

    /// Passes the traffic between these machines through a wiretap, which knows them by their
    /// ports.
    public void setWiretap(Wiretap wiretap, Map<String, Integer> portsByIp) {
        deliveries.setWiretap(wiretap, portsByIp);
    }

    // Latency, loss and bandwidth.

    /// Returns the default conditions, which apply wherever no rule overrides them.
    public PathConditions conditions() {
        return conditions;
    }

    public void conditions(PathConditions defaults) {
        conditions = defaults;
        recomputePaths();
    }

    /// Limits the total outgoing bandwidth of each machine.
    ///
    /// @param bytesPerSecond the limit, or 0 for none
    public void setMachineBandwidth(long bytesPerSecond) {
        machineBandwidth = bytesPerSecond;
        deliveries.recordChange();
        for (var machine : machines) machine.setBandwidth(bytesPerSecond);
    }

    /// Permanently changes the conditions of a route, for example to model a long-distance link.
    /// Healing does not undo it.
    public void changePermanently(NetworkRoute route, UnaryOperator<PathConditions> transform) {
        permanentRules.add(new Rule.Change(route, _ -> {}, transform));
        recomputePaths();
    }

    /// Changes the conditions of a route. Later changes are applied on top of earlier ones.
    public ActiveNetworkFault change(NetworkRoute route, UnaryOperator<PathConditions> transform) {
        return begin(new Rule.Change(route, this::removeRule, transform));
    }

    // Partitions: connections stay open, and data waits until a retransmission gets through.

    /// Blocks all traffic on a route.
    public ActiveNetworkFault cut(NetworkRoute route) {
        return block(new Rule.Cut(route, this::removeRule));
    }

    /// Isolates the groups (halves, thirds) from each other. A node in no group still reaches all.
    public ActiveNetworkFault partition(List<? extends Collection<String>> groups) {
        return cut(NetworkRoute.across(groups));
    }

    /// Partitions the nodes into a ring in which each reaches only its two neighbors.
    public ActiveNetworkFault ring(List<String> ips) {
        return cut(NetworkRoute.acrossRing(ips));
    }

    /// Partitions two sides from each other, with one bridge node that reaches both.
    public ActiveNetworkFault bridge(
            Collection<String> left, String bridge, Collection<String> right) {
        return cut(NetworkRoute.between(left, right).except(List.of(bridge)));
    }

    /// Cuts a group of machines off from all others.
    public ActiveNetworkFault isolate(Collection<String> ips) {
        return cut(NetworkRoute.boundaryOf(ips));
    }

    // Message and connection faults.

    /// Drops bus messages at random.
    public ActiveNetworkFault drop(
            NetworkRoute route, Collection<BusMessage.Type> types, double probability) {
        return drop(route, types, probability, Integer.MAX_VALUE);
    }

    /// @param count the maximum number of messages to drop
    public ActiveNetworkFault drop(
            NetworkRoute route, Collection<BusMessage.Type> types, double probability, int count) {
        return begin(
                new Rule.Drop(
                        route, this::removeRule, rng, EnumSet.copyOf(types), probability, count));
    }

    /// Drops the bus messages that a predicate selects. It sees each message once.
    public ActiveNetworkFault dropIf(NetworkRoute route, Predicate<BusMessage> selector) {
        return begin(new Rule.DropIf(route, this::removeRule, selector));
    }

    /// Holds traffic on a route in the network and delivers it in order when the fault ends.
    public ActiveNetworkFault hold(NetworkRoute route) {
        return block(new Rule.Hold(route, this::removeRule));
    }

    /// Resets both ends of the connections that match the route in either direction.
    ///
    /// @return the number of connections reset
    public int reset(NetworkRoute route) {
        int count = 0;
        for (var socket : connections(route)) if (socket.abort()) count++;
        return count;
    }

    /// Makes connections half-open: one side loses them and the other is not notified. Data written
    /// by the unaware side is lost until it times out.
    ///
    /// @return the number of connections affected
    public int makeHalfOpen(String closingIp, String unawareIp) {
        int count = 0;
        for (var socket :
                connections(NetworkRoute.oneWay(List.of(closingIp), List.of(unawareIp)))) {
            if (socket.ip().equals(closingIp) && socket.abortOneSided()) count++;
        }
        return count;
    }

    /// Ends all faults. Connections that were lost stay lost.
    public void heal() {
        var activeRules = List.copyOf(rules);
        rules.clear();
        for (var rule : activeRules) rule.end();
        recomputePaths();
    }

    /// Returns the active faults, oldest first.
    public List<ActiveNetworkFault> activeFaults() {
        return List.copyOf(rules);
    }

    // Statistics.

    /// Returns a hash of all deliveries so far (time, source, destination, kind and length). Two
    /// runs with the same fingerprint are identical.
    public long fingerprint() {
        return deliveries.fingerprint();
    }

    /// Returns the number of deliveries so far.
    public long deliveryCount() {
        return deliveries.deliveryCount();
    }

    /// An open connection counts as blocked even if it is idle, so that the effect of a partition
    /// does not depend on the times of heartbeats.
    private ActiveNetworkFault block(Rule rule) {
        begin(rule);
        for (var kernel : kernels)
            if (kernel != null)
                for (var socket : kernel.sockets()) socket.out.count(TrafficCount.Kind.BLOCKED);
        return rule;
    }

    private ActiveNetworkFault begin(Rule rule) {
        rules.add(rule);
        recomputePaths();
        return rule;
    }

    private void removeRule(Rule rule) {
        if (rules.remove(rule)) recomputePaths();
    }

    private void recomputePaths() {
        deliveries.recordChange();
        deliveries.recordReachabilityChange();
        allPathsLowLatency =
                permanentRules.isEmpty()
                        && rules.isEmpty()
                        && conditions.isReliable()
                        && sampler(conditions.latency()).isLowLatency();
        for (var machine : machines) machine.paths().forEach(this::recomputePaths);
    }

    private void recomputePaths(Path path) {
        if (isLoopback(path.from(), path.to())) return;
        path.reset(conditions);
        for (var rule : permanentRules) rule.applyIfMatches(path);
        for (var rule : rules) rule.applyIfMatches(path);
        path.finishUpdate(sampler(path.conditions().latency()));
    }

    private List<Socket> connections(NetworkRoute route) {
        for (var peer : fastPeers) if (peer != null) peer.materializeLinks(route);
        var matches = new ArrayList<Socket>();
        for (var machine : machines) {
            var kernel = kernel(machine);
            if (kernel == null) continue;
            for (var socket : kernel.sockets()) {
                if (machine.isEverywhere() || socket.out.to().isEverywhere()) continue;
                String remote = socket.out.to().ip();
                if (route.matches(machine.ip(), remote) || route.matches(remote, machine.ip()))
                    matches.add(socket);
            }
        }
        return matches;
    }

    private LatencySampler sampler(Latency latency) {
        return samplers.computeIfAbsent(latency, LatencySampler::new);
    }

    private NetworkMachine machine(String ip) {
        var machine = machinesByIp.get(ip);
        if (machine != null) return machine;
        var created = new NetworkMachine(ip, machines.size());
        created.setBandwidth(machineBandwidth);
        machinesByIp.put(ip, created);
        machines.add(created);
        kernels.add(null);
        fastPeers.add(null);
        return created;
    }

    /// Returns the path from one machine to another, creating it and its reverse if needed.
    private Path path(NetworkMachine from, NetworkMachine to) {
        var path = from.pathTo(to);
        if (path != null) return path;
        if (from != to) createPath(to, from);
        return createPath(from, to);
    }

    private final class PathsFromMachine implements OutgoingPaths {

        private final NetworkMachine local;

        PathsFromMachine(NetworkMachine local) {
            this.local = local;
        }

        @Override
        public NetworkMachine machine(String host) {
            boolean isLocal = host.equals("localhost") || host.startsWith("127.");
            return isLocal ? local : Network.this.machine(host);
        }

        @Override
        public Path to(NetworkMachine remote) {
            return path(local, remote);
        }

        /// Avoids creating a path just for this query: two thousand machines have four million
        /// paths.
        @Override
        public boolean isLowLatency(NetworkMachine remote) {
            if (allPathsLowLatency && remote != local) return true;
            var path = to(remote);
            return path.isLowLatency() && path.reverse().isLowLatency();
        }
    }

    private Path createPath(NetworkMachine from, NetworkMachine to) {
        var defaults = isLoopback(from, to) ? LOOPBACK : conditions;
        var created = new Path(from, to, eventQueue, rng, defaults, sampler(defaults.latency()));
        from.add(created);
        recomputePaths(created);
        return created;
    }
}
