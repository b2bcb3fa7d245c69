package hearsay.simulations.launcher.packets;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.launcher.program.ProcessIdentity;
import java.io.IOException;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator.SplittableGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;

/// A process that forwards packets between the nodes of a cluster's private network, according to
/// the [NetworkPlan] in the cluster directory.
///
/// ```
///   node 7000 ──eth0──┐                       ┌──eth0── node 7001
///                     ├── drop? delay? ───────┤
///   clients ─hearsay0─┘                       └──eth0── node 7002
/// ```
///
/// The relay reads the plan at startup and whenever another process connects to its socket. It
/// replies with an error message, or with nothing on success. It records its own process in the
/// plan, and exits once the plan is gone.
///
/// Packets to other addresses and packets with a forged source are dropped, so no traffic enters or
/// leaves this network.
public final class PacketRelay {

    private static final int BACKLOG = 16;
    private static final int MAX_PACKET_BYTES = 65_536;

    private final ProcessIdentity ownProcess = ProcessIdentity.of(ProcessHandle.current());
    private final Path directory;
    private final SplittableGenerator rng =
            RandomGeneratorFactory.<SplittableGenerator>of("L64X128MixRandom").create();
    private final DelayQueue<DelayedPacket> delayQueue = new DelayQueue<>();
    private final AtomicLong nextSequence = new AtomicLong();

    /// TUN devices by node port.
    private final SortedMap<Integer, TunDevice> devices = new TreeMap<>();

    private volatile ForwardingTable table =
            new ForwardingTable(new TunDevice[0], new LinkShaper[0][0]);

    /// The forwarding table read by the forwarding threads, indexed by the last octet of an
    /// address.
    ///
    /// @param devices null for unused addresses
    /// @param shapers by source and destination; null for links without faults
    private record ForwardingTable(
            @Nullable TunDevice[] devices, @Nullable LinkShaper[][] shapers) {}

    private PacketRelay(Path directory) {
        this.directory = directory;
    }

    /// Forwards packets until the plan is deleted.
    ///
    /// @param arguments the cluster directory and the socket path
    public static void main(String[] arguments) throws IOException {
        var relay = new PacketRelay(Path.of(arguments[0]));
        Thread.ofPlatform().name("late packets").daemon().start(relay::deliverDelayed);
        relay.listen(Path.of(arguments[1]));
    }

    /// Asks the relay at that socket to reload its plan.
    ///
    /// @return an error message, or an empty string on success
    public static String requestReload(Path socket) throws IOException {
        try (var relay = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return new String(
                    Channels.newInputStream(relay).readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private void listen(Path socket) throws IOException {
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket), BACKLOG);
            reloadPlan();
            while (NetworkPlan.existsIn(directory)) handleReload(server.accept());
        }
    }

    private void handleReload(SocketChannel client) throws IOException {
        try (client) {
            var text = ByteBuffer.wrap(reloadPlan().getBytes(StandardCharsets.UTF_8));
            while (text.hasRemaining()) client.write(text);
        } catch (ClosedChannelException | SocketException _) {
            // The caller has disconnected.
        }
    }

    private String reloadPlan() {
        try {
            NetworkPlan plan =
                    NetworkPlan.read(directory)
                            .orElseThrow(() ->
                                    new CommandFailedException("There is no plan in " + directory));
            if (!plan.relay().equals(ownProcess)) plan.with(ownProcess).write(directory);
            applyPlan(plan);
            return "";
        } catch (CommandFailedException e) {
            return e.text();
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private void applyPlan(NetworkPlan plan) throws IOException {
        Subnet subnet = plan.subnet();
        for (int port : List.copyOf(devices.keySet()))
            if (port != DirectedLink.LOCAL && !plan.octets().containsKey(port)) {
                devices.remove(port);
                Namespaces.delete(subnet, port);
            }
        if (!devices.containsKey(DirectedLink.LOCAL)) {
            var device = new TunDevice(subnet.deviceName());
            Namespaces.begin(subnet.deviceName(), subnet.address(Subnet.LOCAL_HOST));
            add(DirectedLink.LOCAL, device, plan);
        }
        for (int port : plan.octets().keySet()) {
            if (devices.containsKey(port)) continue;
            var device = new TunDevice(subnet.deviceNameOf(port));
            Namespaces.add(subnet, port, plan.addressOf(port));
            add(port, device, plan);
        }
        table = buildTable(plan);
    }

    private void add(int port, TunDevice device, NetworkPlan plan) {
        devices.put(port, device);
        int hostNumber = plan.octetOf(port);
        Thread.ofPlatform()
                .name("packets of " + plan.addressOf(port))
                .daemon()
                .start(() -> forward(plan.subnet(), hostNumber, device));
    }

    private ForwardingTable buildTable(NetworkPlan plan) {
        var byHostNumber = new TunDevice[Subnet.LAST_NODE + 1];
        devices.forEach((port, device) -> byHostNumber[plan.octetOf(port)] = device);
        var shapers = new LinkShaper[byHostNumber.length][byHostNumber.length];
        plan.links()
                .forEach((link, conditions) ->
                        shapers[plan.octetOf(link.from())][plan.octetOf(link.to())] =
                                new LinkShaper(conditions, rng.split()));
        return new ForwardingTable(byHostNumber, shapers);
    }

    /// Forwards all packets from one address until its device is removed.
    private void forward(Subnet subnet, int from, TunDevice device) {
        var packet = new byte[MAX_PACKET_BYTES];
        try {
            while (true) {
                int length = device.read(packet);
                int to = subnet.destination(packet, length, from);
                if (to != Subnet.NO_HOST) forward(packet, length, from, to);
            }
        } catch (IOException _) {
            // The device was removed along with its node.
        }
    }

    private void forward(byte[] packet, int length, int from, int to) {
        ForwardingTable currentTable = table;
        if (to >= currentTable.devices.length) return;
        TunDevice receiver = currentTable.devices[to];
        if (receiver == null) return;
        LinkShaper link = currentTable.shapers[from][to];
        if (link == null) {
            receiver.write(packet, length);
            return;
        }
        long nowNanos = System.nanoTime();
        long arrivalNanos = link.arrivalNanos(nowNanos);
        if (arrivalNanos == LinkShaper.NEVER) return;
        if (arrivalNanos <= nowNanos) receiver.write(packet, length);
        else
            delayQueue.add(
                    new DelayedPacket(
                            Arrays.copyOf(packet, length),
                            receiver,
                            arrivalNanos,
                            nextSequence.incrementAndGet()));
    }

    private void deliverDelayed() {
        try {
            while (true) {
                DelayedPacket packet = delayQueue.take();
                packet.to().write(packet.bytes(), packet.bytes().length);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
