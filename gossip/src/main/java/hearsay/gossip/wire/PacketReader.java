package hearsay.gossip.wire;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Type;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Extensions.Forgotten;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Header;
import hearsay.gossip.bus.Payload;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Decodes cluster bus packets of redis-server 7.2 and older, in place.
///
/// All length fields are checked against the packet's length before the contents are read. Packets
/// that redis-server ignores, such as those of another version or an unknown type, are reported as
/// [MalformedPacketException].
///
/// Each node has its own reader, which caches recurring ids in [NodeIdCache].
///
/// Source: see [PacketLayout], and `clusterProcessPacket` in cluster.c.
public final class PacketReader {

    /// Signals a packet that must be ignored. The message gives the reason, in Redis' wording where
    /// it has one.
    public static final class MalformedPacketException extends Exception {

        private static final long serialVersionUID = 1L;

        MalformedPacketException(String reason) {
            super(reason, null, false, false);
        }
    }

    /// Number of bytes that [#length] needs.
    public static final int LENGTH_PREFIX_BYTES = 8;

    private static final Type[] TYPES = Type.values();

    private final NodeIdCache idCache = new NodeIdCache();
    private final BooleanSupplier tlsCluster;

    /// True if the current packet has the TLS port in the primary port field.
    private boolean tlsPortIsPrimary;

    public PacketReader() {
        this(() -> false);
    }

    /// @param tlsCluster the `tls-cluster` setting: if true, the primary port field holds the TLS
    ///   port
    public PacketReader(BooleanSupplier tlsCluster) {
        this.tlsCluster = tlsCluster;
    }

    /// Returns the length of the packet starting at `offset`, or 0 if its signature or length is
    /// invalid.
    public static long length(ByteBuffer bytes, int offset) {
        if (bytes.getInt(offset + PacketLayout.SIGNATURE) != PacketLayout.RCMB) return 0;
        long length = Integer.toUnsignedLong(bytes.getInt(offset + PacketLayout.LENGTH));
        return length < PacketLayout.DATA ? 0 : length;
    }

    /// @param packet exactly one packet, from 0 to the limit, which must equal its length field
    public BusMessage read(ByteBuffer packet) throws MalformedPacketException {
        int version = readUnsignedShort(packet, PacketLayout.VERSION);
        if (version != PacketLayout.PROTOCOL_VERSION)
            throw new MalformedPacketException("version " + version);
        var type = typeOf(readUnsignedShort(packet, PacketLayout.TYPE));
        checkLength(type, packet);
        tlsPortIsPrimary = tlsCluster.getAsBoolean();
        var header = readHeader(packet);
        return switch (type) {
            case PING -> new BusMessage.Ping(header, gossip(packet), readExtensions(packet));
            case PONG -> new BusMessage.Pong(header, gossip(packet), readExtensions(packet));
            case MEET -> new BusMessage.Meet(header, gossip(packet), readExtensions(packet));
            case FAIL -> new BusMessage.Fail(header, readId(packet, PacketLayout.DATA));
            case PUBLISH ->
                    new BusMessage.Publish(header, readChannel(packet), readMessage(packet));
            case VOTE_REQUEST -> new BusMessage.VoteRequest(header);
            case VOTE -> new BusMessage.Vote(header);
            case UPDATE -> readUpdate(header, packet);
            case MANUAL_FAILOVER_START -> new BusMessage.ManualFailoverStart(header);
            case MODULE -> readModule(header, packet);
            case PUBLISH_SHARD ->
                    new BusMessage.PublishShard(header, readChannel(packet), readMessage(packet));
        };
    }

    private static Type typeOf(int code) throws MalformedPacketException {
        if (code >= TYPES.length)
            throw new MalformedPacketException("Received unknown packet type: " + code);
        return TYPES[code];
    }

    // ---- Length checks. After these, every read is within the packet. ----

    private static void checkLength(Type type, ByteBuffer packet) throws MalformedPacketException {
        long expected = PacketLayout.DATA + dataLength(type, packet);
        if (packet.limit() == expected) return;
        throw new MalformedPacketException(
                "Received invalid %s packet of length %s but expected length %s"
                        .formatted(type.word(), packet.limit(), expected));
    }

    private static long dataLength(Type type, ByteBuffer packet) throws MalformedPacketException {
        return switch (type) {
            case PING, PONG, MEET -> {
                long gossip =
                        (long) PacketLayout.ENTRY_BYTES
                                * readUnsignedShort(packet, PacketLayout.COUNT);
                yield gossip + extensionsLength(type, packet, PacketLayout.DATA + gossip);
            }
            case FAIL -> PacketLayout.ID_BYTES;
            case UPDATE -> PacketLayout.UPDATE_BYTES;
            case PUBLISH, PUBLISH_SHARD ->
                    PacketLayout.PUBLISH_HEADER_BYTES
                            + lengthAt(packet, PacketLayout.DATA)
                            + lengthAt(packet, PacketLayout.DATA + Integer.BYTES);
            case MODULE ->
                    PacketLayout.MODULE_DATA
                            + lengthAt(packet, PacketLayout.DATA + PacketLayout.MODULE_LENGTH);
            case VOTE_REQUEST, VOTE, MANUAL_FAILOVER_START -> 0;
        };
    }

    /// Reads a length field from the payload. Returns 0 if the packet ends before the field, in
    /// which case it is too short anyway.
    private static long lengthAt(ByteBuffer packet, int offset) {
        if (offset + Integer.BYTES > packet.limit()) return 0;
        return Integer.toUnsignedLong(packet.getInt(offset));
    }

    private static long extensionsLength(Type type, ByteBuffer packet, long from)
            throws MalformedPacketException {
        long offset = from;
        for (int remaining = extensionCount(packet); remaining > 0; remaining--) {
            long available = packet.limit() - offset;
            long length =
                    available < PacketLayout.EXTENSION_DATA ? 0 : lengthAt(packet, (int) offset);
            if (length < PacketLayout.EXTENSION_DATA || length > available) {
                throw new MalformedPacketException(
                        "Received invalid %s packet with extension data that exceeds total packet length (%s)"
                                .formatted(type.word(), packet.limit()));
            }
            if (length % PacketLayout.EXTENSION_DATA != 0) {
                throw new MalformedPacketException(
                        "Received a %s packet without proper padding (%s bytes)"
                                .formatted(type.word(), length));
            }
            offset += length;
        }
        return offset - from;
    }

    private static int extensionCount(ByteBuffer packet) {
        boolean hasExtensions =
                (packet.get(PacketLayout.MFLAGS) & PacketLayout.HAS_EXTENSIONS) != 0;
        return hasExtensions ? readUnsignedShort(packet, PacketLayout.EXTENSIONS) : 0;
    }

    // ---- Contents. ----

    private Header readHeader(ByteBuffer packet) throws MalformedPacketException {
        var sender = idCache.lookup(packet, PacketLayout.SENDER);
        if (sender == null)
            throw new MalformedPacketException("Received a packet without a sender");
        return new Header(
                sender.id(),
                readEpoch(packet, PacketLayout.CURRENT_EPOCH),
                readEpoch(packet, PacketLayout.CONFIG_EPOCH),
                packet.getLong(PacketLayout.OFFSET),
                sender.decodeSlots(packet, PacketLayout.SLOTS),
                readIdOrNull(packet, PacketLayout.MASTER),
                readIp(packet, PacketLayout.IP),
                readPort(packet, PacketLayout.PORT, PacketLayout.OTHER_PORT),
                readTlsPort(packet, PacketLayout.PORT, PacketLayout.OTHER_PORT),
                readUnsignedShort(packet, PacketLayout.BUS_PORT),
                readUnsignedShort(packet, PacketLayout.FLAGS),
                packet.get(PacketLayout.STATE) == 0,
                packet.get(PacketLayout.MFLAGS) & (Header.PAUSED | Header.FORCEACK));
    }

    private Gossip gossip(ByteBuffer packet) throws MalformedPacketException {
        int count = readUnsignedShort(packet, PacketLayout.COUNT);
        if (count == 0) return Gossip.NONE;
        var gossip = new Gossip(count);
        for (int i = 0, offset = PacketLayout.DATA;
                i < count;
                i++, offset += PacketLayout.ENTRY_BYTES) {
            var cached = idCache.lookup(packet, offset);
            if (cached == null)
                throw new MalformedPacketException("Received gossip about a node without an id");
            var entry = cached.entry();
            if (entry == null || !matchesAt(entry, packet, offset)) {
                entry = readEntry(cached.id(), packet, offset);
                cached.entry(entry);
            }
            gossip.tell(
                    entry,
                    entry.pingSentSeconds(),
                    readSeconds(packet, offset + PacketLayout.ENTRY_PONG));
        }
        return gossip;
    }

    private int readPort(ByteBuffer packet, int primaryOffset, int secondaryOffset) {
        return readUnsignedShort(packet, tlsPortIsPrimary ? secondaryOffset : primaryOffset);
    }

    private int readTlsPort(ByteBuffer packet, int primaryOffset, int secondaryOffset) {
        return readUnsignedShort(packet, tlsPortIsPrimary ? primaryOffset : secondaryOffset);
    }

    /// Returns whether the entry at `offset` equals the cached one, apart from its pong time.
    private boolean matchesAt(GossipEntry entry, ByteBuffer packet, int offset) {
        int primaryOffset = offset + PacketLayout.ENTRY_PORT;
        int secondaryOffset = offset + PacketLayout.ENTRY_OTHER_PORT;
        return entry.flags() == readUnsignedShort(packet, offset + PacketLayout.ENTRY_FLAGS)
                && entry.port() == readPort(packet, primaryOffset, secondaryOffset)
                && entry.busPort()
                        == readUnsignedShort(packet, offset + PacketLayout.ENTRY_BUS_PORT)
                && entry.tlsPort() == readTlsPort(packet, primaryOffset, secondaryOffset)
                && entry.pingSentSeconds() == readSeconds(packet, offset + PacketLayout.ENTRY_PING)
                && PacketText.matchesAt(
                        entry.ip(), packet, offset + PacketLayout.ENTRY_IP, PacketLayout.IP_BYTES);
    }

    private GossipEntry readEntry(NodeId node, ByteBuffer packet, int offset)
            throws MalformedPacketException {
        return new GossipEntry(
                node,
                readSeconds(packet, offset + PacketLayout.ENTRY_PING),
                readSeconds(packet, offset + PacketLayout.ENTRY_PONG),
                readIp(packet, offset + PacketLayout.ENTRY_IP),
                readPort(
                        packet,
                        offset + PacketLayout.ENTRY_PORT,
                        offset + PacketLayout.ENTRY_OTHER_PORT),
                readTlsPort(
                        packet,
                        offset + PacketLayout.ENTRY_PORT,
                        offset + PacketLayout.ENTRY_OTHER_PORT),
                readUnsignedShort(packet, offset + PacketLayout.ENTRY_BUS_PORT),
                readUnsignedShort(packet, offset + PacketLayout.ENTRY_FLAGS));
    }

    /// Decodes the extensions, skipping unknown types from later versions.
    private Extensions readExtensions(ByteBuffer packet) throws MalformedPacketException {
        int remaining = extensionCount(packet);
        if (remaining == 0) return Extensions.NONE;
        String hostname = "";
        String nodename = "";
        String zone = "";
        NodeId shardId = null;
        var forgotten = new ArrayList<Forgotten>(0);
        int offset =
                PacketLayout.DATA
                        + PacketLayout.ENTRY_BYTES * readUnsignedShort(packet, PacketLayout.COUNT);
        for (; remaining > 0; remaining--) {
            int length = packet.getInt(offset);
            int dataOffset = offset + PacketLayout.EXTENSION_DATA;
            int available = length - PacketLayout.EXTENSION_DATA;
            switch (readUnsignedShort(packet, offset + PacketLayout.EXTENSION_TYPE)) {
                case PacketLayout.HOSTNAME ->
                        hostname = PacketText.readName(packet, dataOffset, available);
                case PacketLayout.NODENAME ->
                        nodename = PacketText.readName(packet, dataOffset, available);
                case PacketLayout.ZONE -> zone = PacketText.readName(packet, dataOffset, available);
                case PacketLayout.FORGOTTEN -> {
                    requireLength(available >= PacketLayout.FORGOTTEN_BYTES);
                    long ttlSeconds = packet.getLong(dataOffset + PacketLayout.ID_BYTES);
                    forgotten.add(new Forgotten(readId(packet, dataOffset), ttlSeconds));
                }
                case PacketLayout.SHARD_ID -> {
                    requireLength(available >= PacketLayout.ID_BYTES);
                    shardId = readId(packet, dataOffset);
                }
                default -> {}
            }
            offset += length;
        }
        return new Extensions(
                hostname, nodename, shardId, forgotten.isEmpty() ? List.of() : forgotten, zone);
    }

    private static void requireLength(boolean longEnough) throws MalformedPacketException {
        if (!longEnough)
            throw new MalformedPacketException("Received an extension that is too short");
    }

    private BusMessage readUpdate(Header header, ByteBuffer packet)
            throws MalformedPacketException {
        var bitmap = new byte[SlotSet.BYTES];
        packet.get(PacketLayout.DATA + Long.BYTES + PacketLayout.ID_BYTES, bitmap);
        return new BusMessage.Update(
                header,
                readId(packet, PacketLayout.DATA + Long.BYTES),
                readEpoch(packet, PacketLayout.DATA),
                SlotSet.fromBytes(bitmap, 0));
    }

    private static Payload readChannel(ByteBuffer packet) {
        return readPayload(
                packet,
                PacketLayout.DATA + PacketLayout.PUBLISH_HEADER_BYTES,
                packet.getInt(PacketLayout.DATA));
    }

    private static Payload readMessage(ByteBuffer packet) {
        int length = packet.getInt(PacketLayout.DATA + Integer.BYTES);
        return readPayload(packet, packet.limit() - length, length);
    }

    private static BusMessage readModule(Header header, ByteBuffer packet) {
        int dataOffset = PacketLayout.DATA + PacketLayout.MODULE_DATA;
        return new BusMessage.Module(
                header,
                packet.getLong(PacketLayout.DATA),
                Byte.toUnsignedInt(packet.get(PacketLayout.DATA + PacketLayout.MODULE_TYPE)),
                readPayload(packet, dataOffset, packet.limit() - dataOffset));
    }

    private static Payload readPayload(ByteBuffer packet, int offset, int length) {
        var bytes = new byte[length];
        packet.get(offset, bytes);
        return new Payload(bytes);
    }

    private NodeId readId(ByteBuffer packet, int offset) throws MalformedPacketException {
        var id = readIdOrNull(packet, offset);
        if (id == null)
            throw new MalformedPacketException("Received a packet in which a node's id is missing");
        return id;
    }

    private @Nullable NodeId readIdOrNull(ByteBuffer packet, int offset)
            throws MalformedPacketException {
        var node = idCache.lookup(packet, offset);
        return node == null ? null : node.id();
    }

    private static String readIp(ByteBuffer packet, int offset) throws MalformedPacketException {
        return PacketText.readAddress(packet, offset, PacketLayout.IP_BYTES);
    }

    /// Reads an epoch. Epochs start at 0 and grow by one, so a negative value is invalid.
    private static long readEpoch(ByteBuffer packet, int offset) throws MalformedPacketException {
        long epoch = packet.getLong(offset);
        if (epoch < 0) throw new MalformedPacketException("Received an epoch that is out of range");
        return epoch;
    }

    private static long readSeconds(ByteBuffer packet, int offset) {
        return Integer.toUnsignedLong(packet.getInt(offset));
    }

    private static int readUnsignedShort(ByteBuffer packet, int offset) {
        return Short.toUnsignedInt(packet.getShort(offset));
    }
}
