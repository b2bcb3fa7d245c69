package hearsay.simulations.simulator.world.binary;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.model.Address;
import hearsay.gossip.wire.PacketReader;
import hearsay.gossip.wire.PacketWriter;
import hearsay.simulations.simulator.world.network.NetworkEndpoint;
import hearsay.simulations.simulator.world.network.PacketBus;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Joins a real server's sockets to the simulated cluster bus. It splits their bytes into packets
/// and decodes them, so that faults and invariants see the same messages as from a modelled node.
final class BusConnections implements PacketBus.Listener {

    private final SocketTable sockets;
    private final Supplier<Address> address;
    private final PacketBus bus;
    private final PacketReader reader = new PacketReader();
    private final PacketWriter writer = new PacketWriter();
    private final Map<Long, BusConnection> byLink = new HashMap<>(); // never iterated
    private final Consumer<BusMessage> onSent;

    /// Starts accepting links.
    ///
    /// @param address returns the server's current address
    /// @param onSent receives each packet of the server that could be decoded
    BusConnections(
            SocketTable sockets,
            NetworkEndpoint endpoint,
            Supplier<Address> address,
            Consumer<BusMessage> onSent) {
        this.onSent = onSent;
        this.sockets = sockets;
        this.address = address;
        bus = endpoint.createPacketBus(address.get(), this);
    }

    void connect(int id, String ip, int port) {
        var connection = new BusConnection(id, ip + ":" + port);
        connection.id = id;
        byLink.put((long) id, connection);
        sockets.add(id, connection);
        bus.open(id, Address.NONE.withIp(ip).withBusPort(port));
    }

    @Override
    public void opened(long linkId) {
        var connection = byLink.get(linkId);
        if (connection == null) return;
        connection.isOpen = true;
        sockets.onConnected(connection.id, connection.peer, address.get().ip() + ":0");
    }

    @Override
    public void accepted(long linkId, String remoteIp) {
        var connection = new BusConnection(linkId, remoteIp + ":0");
        connection.isOpen = true;
        byLink.put(linkId, connection);
        String local = address.get().ip() + ":" + address.get().busPort();
        connection.id = sockets.accept(connection, connection.peer, local);
    }

    @Override
    public void received(long linkId, BusMessage message) {
        ByteBuffer packet = writer.write(message);
        receivedPacket(linkId, Arrays.copyOf(packet.array(), packet.limit()));
    }

    @Override
    public void receivedPacket(long linkId, byte[] packet) {
        var connection = byLink.get(linkId);
        if (connection != null) sockets.onReceived(connection.id, packet);
    }

    @Override
    public void closed(long linkId) {
        var connection = byLink.remove(linkId);
        if (connection != null)
            sockets.onDisconnected(connection.id, connection.isOpen ? null : Errno.ECONNREFUSED);
    }

    /// Returns null for a packet that Redis 7.2 does not know, such as Valkey's short PUBLISH.
    private @Nullable BusMessage decode(byte[] packet) {
        if (PacketReader.length(ByteBuffer.wrap(packet), 0) == 0) return null;
        try {
            BusMessage message = reader.read(ByteBuffer.wrap(packet));
            onSent.accept(message);
            return message;
        } catch (PacketReader.MalformedPacketException _) {
            return null;
        }
    }

    private final class BusConnection implements Connection {
        final long linkId;
        final String peer;
        int id;
        boolean isOpen;

        /// The start of a packet whose rest has not been written yet.
        private byte[] partial = Message.NO_PAYLOAD;

        BusConnection(long linkId, String peer) {
            this.linkId = linkId;
            this.peer = peer;
        }

        @Override
        public void write(byte[] bytes) {
            var stream =
                    ByteBuffer.allocate(partial.length + bytes.length)
                            .put(partial)
                            .put(bytes)
                            .flip();
            while (stream.remaining() >= PacketReader.LENGTH_PREFIX_BYTES) {
                int length = stream.getInt(stream.position() + Integer.BYTES);
                if (length < PacketReader.LENGTH_PREFIX_BYTES)
                    throw new ServerException(
                            "The server wrote something else than a packet to the cluster bus.");
                if (length > stream.remaining()) break;
                var packet = new byte[length];
                stream.get(packet);
                bus.sendPacket(linkId, packet, decode(packet));
            }
            partial = Arrays.copyOfRange(stream.array(), stream.position(), stream.limit());
        }

        @Override
        public long unsentBytes() {
            return bus.unsentBytes(linkId);
        }

        @Override
        public void close() {
            byLink.remove(linkId);
            bus.close(linkId);
        }
    }
}
