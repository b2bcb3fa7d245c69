package hearsay.simulations.actors;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.testkit.ExplicitlyTriggeredScheduler;
import hearsay.client.actor.NodeMessage;
import hearsay.client.actor.NodeView;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.Slot;
import hearsay.simulations.observer.eventlog.NodeNames;
import hearsay.simulations.testkit.embedded.MemoryMachine;
import hearsay.simulations.testkit.group.CommonDirectives;
import hearsay.simulations.testkit.group.KitUser;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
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

    /// The master of each slot, whose replacement the next wait for a failover expects.
    private final int[] baselineMasters = new int[Slot.COUNT];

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

    /// Returns the port of an actor of this group, even if it has stopped.
    public final int port(ActorRef<NodeMessage> node) {
        Integer port = portByRef.get(node);
        if (port == null) throw new IllegalArgumentException(node + " is not in this group");
        return port;
    }

    /// Returns the running node that now serves a slot. Outside a cluster, the one master serves
    /// every slot.
    ///
    /// @throws IllegalStateException if there is none, or the group disagrees between several
    public final ActorRef<NodeMessage> masterOf(int slot) {
        return only(view().masters(checkSlot(slot)), "the master of slot " + slot);
    }

    /// Returns the first running node that now believes that its master serves a slot.
    ///
    /// @throws IllegalStateException if there is none
    public final ActorRef<NodeMessage> replicaOf(int slot) {
        return first(view().replicas(checkSlot(slot)), "a replica of slot " + slot);
    }

    /// Waits until a slot has a different master than when the test last killed its master or
    /// waited for its failover (or started), and all running cluster nodes or Sentinels agree.
    ///
    /// @return the new master
    /// @throws AssertionError with the reason, if that does not happen within 30 seconds
    public final ActorRef<NodeMessage> awaitFailoverOf(int slot) {
        return awaitFailoverOf(slot, ActorProcess.TIMEOUT);
    }

    /// Like [#awaitFailoverOf(int)], with another timeout.
    public final ActorRef<NodeMessage> awaitFailoverOf(int slot, Duration timeout) {
        if (timeout.isNegative())
            throw new IllegalArgumentException("timeout must not be negative, but was " + timeout);
        int former = baselineMasters[checkSlot(slot)];
        long startNanos = System.nanoTime();
        while (true) {
            GroupView view = view();
            int master = view.agreedMaster(slot).orElse(former);
            if (master != former) {
                recordBaseline(view, master);
                return node(master);
            }
            if (Duration.ofNanos(System.nanoTime() - startNanos).compareTo(timeout) >= 0)
                throw new AssertionError(
                        "%s; timed out after %s ms, waiting until another node takes over from %s"
                                .formatted(
                                        view.describeFailoverObstacle(former, slot),
                                        timeout.toMillis(),
                                        former));
            LockSupport.parkNanos(ActorProcess.POLL_PERIOD.toNanos());
        }
    }

    /// Kills a node, as with kill -9, once it has handled the messages that were sent to it before.
    /// Later messages become dead letters.
    ///
    /// @throws IllegalStateException if the actor has already stopped
    public final void kill(ActorRef<NodeMessage> node) {
        var process = process(port(node));
        if (!process.ref().equals(node) || process.view().isEmpty())
            throw new IllegalStateException(
                    "this actor of node " + port(node) + " has already stopped");
        crash(process);
    }

    /// Alias of [#kill]. The node does not shut down gracefully.
    public final void stop(ActorRef<NodeMessage> node) {
        kill(node);
    }

    /// Kills a node if it is running, starts it from its disk, and waits until it accepts commands.
    ///
    /// @return the new actor, which has no connections and no subscribers
    public final ActorRef<NodeMessage> restart(ActorRef<NodeMessage> node) {
        var process = process(port(node));
        crash(process);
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
            GroupView view = view();
            for (int port : latestByPort.keySet()) recordBaseline(view, port);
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

    final GroupView view() {
        var views = new TreeMap<Integer, NodeView>();
        latestByPort.forEach(
                (port, process) -> process.view().ifPresent(view -> views.put(port, view)));
        var sentinels = latestByPort.values().stream().filter(ActorProcess::isSentinel);
        return new GroupView(views, sentinels.map(ActorProcess::port).toList());
    }

    /// The next wait is for the successor of a crashed master, however that became the master.
    private void crash(ActorProcess process) {
        GroupView view = view();
        var ranges = view.slotsOf(process.port()).ranges();
        if (!ranges.isEmpty()
                && view.masters(ranges.getFirst().first()).equals(List.of(process.port())))
            recordBaseline(view, process.port());
        process.stop();
    }

    private void recordBaseline(GroupView view, int master) {
        for (var range : view.slotsOf(master).ranges())
            Arrays.fill(baselineMasters, range.first(), range.last() + 1, master);
    }

    private static int checkSlot(int slot) {
        if (!Slot.isValid(slot))
            throw new IllegalArgumentException("slot must be from 0 to 16383, but was " + slot);
        return slot;
    }

    final ActorRef<NodeMessage> first(List<Integer> ports, String role) {
        if (ports.isEmpty()) throw new IllegalStateException("no running node is " + role);
        return node(ports.getFirst());
    }

    final ActorRef<NodeMessage> only(List<Integer> ports, String role) {
        if (ports.size() > 1)
            throw new IllegalStateException(
                    "each of %s believes that it is %s; choose one with node(port)"
                            .formatted(ports, role));
        return first(ports, role);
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
