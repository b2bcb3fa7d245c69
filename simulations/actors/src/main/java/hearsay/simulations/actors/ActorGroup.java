package hearsay.simulations.actors;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.testkit.ExplicitlyTriggeredScheduler;
import hearsay.client.actor.NodeMessage;
import hearsay.client.actor.NodeView;
import hearsay.gossip.model.NodeId;
import hearsay.simulations.embedded.MemoryMachine;
import hearsay.simulations.eventlog.NodeNames;
import hearsay.simulations.group.CommonDirectives;
import hearsay.simulations.group.KitUser;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Nodes that are actors in the user's test kit. Their network and disks are in memory, so their
/// ports, which count from 7000, are only names within the group.
///
/// The nodes stop when the group is closed or the test kit is shut down. Use a group from one
/// thread.
public abstract class ActorGroup implements AutoCloseable {

    static final int FIRST_PORT = 7000;
    static final int FAILURE_TIMEOUT_MILLIS = 1000;

    /// Matches the directives that need sockets or would change the shape of the group.
    private static final Pattern RESERVED_DIRECTIVE =
            Pattern.compile(
                    "(?i)(port|bind|unixsocket|tls-\\S+|cluster-(enabled|port|config-file)|replicaof|slaveof)\\s.*");

    /// Makes the names of actors unique, because several groups can share a test kit.
    private static final AtomicInteger SPAWN_COUNT = new AtomicInteger();

    private final ActorTestKit testKit;
    private final List<MemoryMachine> machines;
    private final MemoryNetwork network = new MemoryNetwork();
    private final NodeNames names = new NodeNames();
    private final Map<Integer, ActorProcess> latestByPort = new TreeMap<>();
    private final Map<ActorRef<NodeMessage>, Integer> portByRef = new LinkedHashMap<>();

    ActorGroup(ActorTestKit testKit, int size) {
        if (testKit.system().classicSystem().scheduler() instanceof ExplicitlyTriggeredScheduler)
            throw new IllegalArgumentException(
                    "the nodes run in real time, but this test kit has ManualTime; use @Simulated for virtual time");
        this.testKit = testKit;
        machines = MemoryMachine.onOneBus(FIRST_PORT, size);
    }

    /// Returns the latest actor of each node and Sentinel in the order of their ports, including
    /// those that have stopped.
    public final List<ActorRef<NodeMessage>> nodes() {
        return latestByPort.values().stream().map(ActorProcess::ref).toList();
    }

    /// Returns the latest actor of the node that a redirect, a view or an event names.
    public final ActorRef<NodeMessage> node(int port) {
        return process(port).ref();
    }

    public final int port(ActorRef<NodeMessage> node) {
        Integer port = portByRef.get(node);
        if (port == null) throw new IllegalArgumentException(node + " is not in this group");
        return port;
    }

    /// Stops a node as a crash would, once it has handled the messages that were sent to it before.
    /// Later messages become dead letters.
    ///
    /// @throws IllegalStateException if the actor has already stopped
    public final void stop(ActorRef<NodeMessage> node) {
        var process = process(port(node));
        if (!process.ref().equals(node) || process.view().isEmpty())
            throw new IllegalStateException(
                    "this actor of node " + port(node) + " has already stopped");
        process.stop();
    }

    /// Stops a node if it is running, starts it from its disk, and waits until it accepts commands.
    ///
    /// @return the new actor, which has no connections and no subscribers
    public final ActorRef<NodeMessage> restart(ActorRef<NodeMessage> node) {
        var process = process(port(node));
        process.stop();
        start(List.of(process.port()), process.isSentinel());
        return node(process.port());
    }

    /// Stops all nodes, and leaves the test kit running.
    @Override
    public final void close() {
        latestByPort.values().forEach(ActorProcess::stop);
    }

    /// Runs the start of the group, and leaves no actor behind if it fails.
    final void startOrClose(Runnable start) {
        try {
            start.run();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    final void startServers(List<Integer> ports, String directives, List<String> userLines) {
        String login = KitUser.defaultUserOf(userLines).directives();
        String config = CommonDirectives.SERVER + directives + login + String.join("\n", userLines);
        for (int port : ports) machine(port).writeConfig(config);
        start(ports, false);
    }

    final void start(List<Integer> ports, boolean areSentinels) {
        for (int port : ports) {
            var process = new ActorProcess(machine(port), areSentinels, network, names);
            process.spawn(testKit, "hearsay-" + port + "-" + SPAWN_COUNT.incrementAndGet());
            latestByPort.put(port, process);
            portByRef.put(process.ref(), port);
        }
        for (int port : ports) process(port).awaitServing();
    }

    /// Lets events name a node by its port. Call it before any node starts.
    final void register(NodeId id, int port) {
        names.put(id, Integer.toString(port));
    }

    final MemoryMachine machine(int port) {
        return machines.get(port - FIRST_PORT);
    }

    final ActorProcess process(int port) {
        var process = latestByPort.get(port);
        if (process == null)
            throw new IllegalArgumentException(
                    "no node has port " + port + "; the ports are " + latestByPort.keySet());
        return process;
    }

    /// Returns the running nodes whose own views meet a condition, in the order of their ports.
    final <V extends NodeView> List<ActorRef<NodeMessage>> select(
            Class<V> type, BiPredicate<Integer, V> condition) {
        var selected = new ArrayList<ActorRef<NodeMessage>>();
        for (var process : latestByPort.values()) {
            var view = process.view().filter(type::isInstance).map(type::cast);
            if (view.isPresent() && condition.test(process.port(), view.get()))
                selected.add(process.ref());
        }
        return selected;
    }

    static ActorRef<NodeMessage> first(List<ActorRef<NodeMessage>> nodes, String role) {
        if (nodes.isEmpty()) throw new IllegalStateException("no running node is " + role);
        return nodes.getFirst();
    }

    final ActorRef<NodeMessage> only(List<ActorRef<NodeMessage>> nodes, String role) {
        if (nodes.size() > 1)
            throw new IllegalStateException(
                    "each of %s believes that it is %s; choose one with node(port)"
                            .formatted(nodes.stream().map(this::port).toList(), role));
        return first(nodes, role);
    }

    static List<String> parseConfig(String... config) {
        var lines = Stream.of(config).flatMap(String::lines).map(String::strip).toList();
        for (String line : lines) {
            if (RESERVED_DIRECTIVE.matcher(line).matches())
                throw new IllegalArgumentException(
                        "remove '"
                                + line
                                + "': the group sets the addresses and roles of its nodes, and has no sockets");
        }
        return lines;
    }

    static void requireAtLeast(int minimum, int value, String name) {
        if (value < minimum)
            throw new IllegalArgumentException(
                    name + " must be at least " + minimum + ", but was " + value);
    }
}
