package hearsay.simulations.launcher.process;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.packets.DirectedLink;
import hearsay.simulations.launcher.packets.Namespaces;
import hearsay.simulations.launcher.packets.NetworkPlan;
import hearsay.simulations.launcher.packets.PacketConditions;
import hearsay.simulations.launcher.packets.PacketRelay;
import hearsay.simulations.launcher.packets.SubnetClaims;
import hearsay.simulations.launcher.program.LocalSystem;
import hearsay.simulations.launcher.program.ProcessIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/// The private network of a launched cluster. Each node has its own address and namespace, and a
/// [PacketRelay] forwards the packets between them.
///
/// The [NetworkPlan] in the cluster directory is the source of truth, whatever happened to the
/// command that created it. Starting a node sets up anything that is missing, and stopping the
/// cluster uses the plan to find what is left.
public final class PrivateNetwork {

    private static final String LOG = "network.log";
    private static final int START_TIMEOUT_SECONDS = 60;
    private static final int STOP_TIMEOUT_SECONDS = 10;
    private static final int POLL_MILLIS = 10;

    private final Path directory;

    private PrivateNetwork(Path directory) {
        this.directory = directory;
    }

    /// Returns the network of the cluster in this directory; empty if its nodes use the host
    /// network.
    public static Optional<PrivateNetwork> of(Path directory) {
        return NetworkPlan.read(directory).map(_ -> new PrivateNetwork(directory));
    }

    /// Deletes the network of the cluster in this directory, if it has one.
    public static void deleteFrom(Path directory) throws IOException {
        Optional<PrivateNetwork> network = of(directory);
        if (network.isPresent()) network.get().delete();
    }

    /// Reserves a network for a cluster that will start in this directory.
    ///
    /// @param ports the ports of its nodes and Sentinels
    public static PrivateNetwork reserve(Path directory, Collection<Integer> ports) {
        var plan = new NetworkPlan(SubnetClaims.claimAny(directory));
        for (int port : ports) plan = plan.withNode(port);
        plan.write(directory);
        return new PrivateNetwork(directory);
    }

    /// Returns the IP address of a node.
    public String hostOf(int port) {
        return plan().addressOf(port);
    }

    /// Returns the command prefix that runs a node in its namespace.
    List<String> commandPrefix(int port) {
        run();
        return Namespaces.enterCommand(plan().subnet(), port);
    }

    /// Assigns an address to a new node and returns it.
    public String add(int port) {
        updatePlan(plan -> plan.withNode(port));
        return hostOf(port);
    }

    public void removeNode(int port) {
        updatePlan(plan -> plan.withoutNode(port));
    }

    public NetworkPlan plan() {
        return NetworkPlan.read(directory)
                .orElseThrow(() ->
                        new CommandFailedException("The network of " + directory + " is gone."));
    }

    /// Applies the given link conditions and resets all other links.
    public void setConditions(SortedMap<DirectedLink, PacketConditions> conditionsByLink) {
        updatePlan(plan -> plan.with(conditionsByLink));
    }

    /// Changes the conditions on the given links.
    public void setConditions(
            Collection<DirectedLink> links, UnaryOperator<PacketConditions> update) {
        updatePlan(plan -> {
            SortedMap<DirectedLink, PacketConditions> conditionsByLink =
                    new TreeMap<>(plan.links());
            for (DirectedLink link : links)
                conditionsByLink.put(link, update.apply(plan.conditionsOf(link)));
            return plan.with(conditionsByLink);
        });
    }

    /// Returns whether the relay is running and no link is cut, lossy or delayed.
    public boolean isHealthy() {
        return plan().links().isEmpty() && isRelayRunning();
    }

    /// Returns whether the relay is running.
    public boolean isRelayRunning() {
        return plan().relay().handle().isPresent();
    }

    /// Removes all cuts, packet loss and latency.
    public void heal() {
        updatePlan(plan -> plan.with(new TreeMap<>()));
    }

    /// Returns the links that are cut.
    SortedSet<DirectedLink> cuts() {
        var cuts = new TreeSet<DirectedLink>();
        plan().links()
                .forEach((link, value) -> {
                    if (value.cut()) cuts.add(link);
                });
        return cuts;
    }

    /// Cuts exactly the given links and reopens all others.
    void setCuts(SortedSet<DirectedLink> cuts) {
        updatePlan(plan -> {
            SortedMap<DirectedLink, PacketConditions> conditionsByLink =
                    new TreeMap<>(plan.links());
            conditionsByLink.replaceAll((_, value) -> value.withCut(false));
            for (DirectedLink link : cuts)
                conditionsByLink.put(link, plan.conditionsOf(link).withCut(true));
            return plan.with(conditionsByLink);
        });
    }

    private void updatePlan(UnaryOperator<NetworkPlan> value) {
        value.apply(plan()).write(directory);
        run();
    }

    /// Makes the relay apply the plan, starting the relay if necessary.
    private void run() {
        NetworkPlan plan = plan();
        SubnetClaims.claim(plan.subnet(), directory);
        Path socket = SubnetClaims.socketPath(plan.subnet());
        ProcessIdentity relay =
                plan.relay().handle().isPresent() ? plan.relay() : startRelay(socket);
        String failure = requestReload(socket, relay);
        if (!failure.isEmpty())
            throw new CommandFailedException("The cluster's own network: " + failure);
    }

    private ProcessIdentity startRelay(Path socket) {
        List<String> command =
                List.of(
                        LocalSystem.javaExecutable(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx256m",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path", ""),
                        PacketRelay.class.getName(),
                        directory.toString(),
                        socket.toString());
        try {
            Files.deleteIfExists(socket);
            var _ =
                    DetachedProcess.start(
                            new ProcessBuilder(command)
                                    .redirectErrorStream(true)
                                    .redirectOutput(log().toFile()),
                            relay -> plan().with(ProcessIdentity.of(relay)).write(directory));
            return plan().relay();
        } catch (IOException e) {
            throw new CommandFailedException(
                    "Cannot start the relay between the nodes: " + e.getMessage());
        }
    }

    /// @return the relay's error message; empty on success
    private String requestReload(Path socket, ProcessIdentity relay) {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_TIMEOUT_SECONDS);
        while (true) {
            try {
                return PacketRelay.requestReload(socket);
            } catch (IOException _) {
                if (relay.handle().isEmpty() || System.nanoTime() - deadlineNanos > 0)
                    throw new CommandFailedException(
                            "The relay between the nodes is not running. See its log, %s."
                                    .formatted(log()));
                sleepBriefly();
            }
        }
    }

    private static void sleepBriefly() {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        } catch (InterruptedException _) {
            throw CommandFailedException.interrupted();
        }
    }

    /// Shuts the network down after the nodes have stopped. The plan is kept, so the next node to
    /// start restores the network.
    public void stop() {
        NetworkPlan plan = plan();
        plan.relay().handle().ifPresent(relay -> stop(plan.relay(), relay));
        Namespaces.deleteAll(plan.subnet());
    }

    private static void stop(ProcessIdentity relay, ProcessHandle handle) {
        Signal.TERM.to(handle);
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(STOP_TIMEOUT_SECONDS);
        while (relay.handle().isPresent()) {
            if (System.nanoTime() - deadlineNanos > 0) Signal.KILL.to(handle);
            sleepBriefly();
        }
    }

    /// Shuts the network down and removes its claim and its files.
    public void delete() throws IOException {
        stop();
        SubnetClaims.release(plan().subnet());
        NetworkPlan.delete(directory);
        Files.deleteIfExists(log());
    }

    private Path log() {
        return directory.resolve(LOG);
    }
}
