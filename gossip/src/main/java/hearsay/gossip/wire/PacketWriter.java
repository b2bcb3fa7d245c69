package hearsay.gossip.wire;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.Header;
import hearsay.gossip.bus.Payload;
import hearsay.gossip.model.NodeId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Encodes messages byte for byte as redis-server 7.2 does, into a reused buffer.
///
/// Source: see [PacketLayout].
public final class PacketWriter {

    /// Default buffer size: enough for a heartbeat in a cluster of a thousand nodes. A published
    /// message may be larger.
    private static final int DEFAULT_CAPACITY = 16 * 1024;

    private final BooleanSupplier tlsCluster;
    private ByteBuffer packet = ByteBuffer.allocate(DEFAULT_CAPACITY);

    public PacketWriter() {
        this(() -> false);
    }

    /// @param tlsCluster the `tls-cluster` setting: if true, the primary port field holds the TLS
    ///   port
    public PacketWriter(BooleanSupplier tlsCluster) {
        this.tlsCluster = tlsCluster;
    }

    /// Returns the encoded packet, from 0 to the buffer's limit. It is valid until the next call.
    public ByteBuffer write(BusMessage message) {
        int length = length(message);
        resetBuffer(length);
        write(message.header());
        packet.putInt(PacketLayout.LENGTH, length)
                .putShort(PacketLayout.TYPE, (short) message.type().code());
        switch (message) {
            case BusMessage.Heartbeat heartbeat -> {
                write(heartbeat.gossip());
                write(heartbeat.extensions(), heartbeat.gossip().size());
            }
            case BusMessage.Fail fail -> write(fail.failing(), PacketLayout.DATA);
            case BusMessage.Update update -> write(update);
            case BusMessage.Publish publish -> write(publish.channel(), publish.message());
            case BusMessage.PublishShard publish -> write(publish.channel(), publish.message());
            case BusMessage.Module module -> write(module);
            case BusMessage.VoteRequest _ -> {}
            case BusMessage.Vote _ -> {}
            case BusMessage.ManualFailoverStart _ -> {}
        }
        return packet;
    }

    /// Returns the encoded size of a message in bytes.
    public static int length(BusMessage message) {
        return PacketLayout.DATA
                + switch (message) {
                    case BusMessage.Ping ping -> length(ping.gossip(), ping.extensions());
                    case BusMessage.Pong pong -> length(pong.gossip(), pong.extensions());
                    case BusMessage.Meet meet -> length(meet.gossip(), meet.extensions());
                    case BusMessage.Fail _ -> PacketLayout.ID_BYTES;
                    case BusMessage.Update _ -> PacketLayout.UPDATE_BYTES;
                    case BusMessage.Publish publish -> length(publish.channel(), publish.message());
                    case BusMessage.PublishShard publish ->
                            length(publish.channel(), publish.message());
                    case BusMessage.Module module ->
                            PacketLayout.MODULE_DATA + module.payload().bytes().length;
                    case BusMessage.VoteRequest _ -> 0;
                    case BusMessage.Vote _ -> 0;
                    case BusMessage.ManualFailoverStart _ -> 0;
                };
    }

    private static int length(Gossip gossip, Extensions extensions) {
        return PacketLayout.ENTRY_BYTES * gossip.size() + length(extensions);
    }

    private static int length(Payload channel, Payload message) {
        return PacketLayout.PUBLISH_HEADER_BYTES + channel.bytes().length + message.bytes().length;
    }

    private static int length(Extensions extensions) {
        int headerBytes = PacketLayout.EXTENSION_DATA;
        return lengthOfText(extensions.hostname())
                + lengthOfText(extensions.nodename())
                + lengthOfText(extensions.zone())
                + (headerBytes + PacketLayout.FORGOTTEN_BYTES) * extensions.forgotten().size()
                + (extensions.shardId() == null ? 0 : headerBytes + PacketLayout.ID_BYTES);
    }

    private static int lengthOfText(String text) {
        if (text.isEmpty()) return 0;
        return PacketLayout.EXTENSION_DATA + PacketLayout.align8(text.length() + 1);
    }

    private void resetBuffer(int length) {
        if (length > packet.capacity()) {
            packet = ByteBuffer.allocate(length);
        } else if (packet.capacity() > DEFAULT_CAPACITY && length <= DEFAULT_CAPACITY) {
            packet = ByteBuffer.allocate(DEFAULT_CAPACITY);
        }
        packet.clear().limit(length);
        Arrays.fill(packet.array(), 0, length, (byte) 0);
    }

    private void write(Header header) {
        packet.putInt(PacketLayout.SIGNATURE, PacketLayout.RCMB);
        packet.putShort(PacketLayout.VERSION, (short) PacketLayout.PROTOCOL_VERSION);
        writePorts(header.port(), header.tlsPort(), PacketLayout.PORT, PacketLayout.OTHER_PORT);
        packet.putLong(PacketLayout.CURRENT_EPOCH, header.currentEpoch());
        packet.putLong(PacketLayout.CONFIG_EPOCH, header.configEpoch());
        packet.putLong(PacketLayout.OFFSET, header.offset());
        write(header.sender(), PacketLayout.SENDER);
        header.slots().copyTo(packet.array(), PacketLayout.SLOTS);
        write(header.master(), PacketLayout.MASTER);
        writeIp(header.ip(), PacketLayout.IP);
        packet.putShort(PacketLayout.BUS_PORT, (short) header.busPort());
        packet.putShort(PacketLayout.FLAGS, (short) header.flags());
        packet.put(PacketLayout.STATE, (byte) (header.stateOk() ? 0 : PacketLayout.FAILED_STATE));
        packet.put(PacketLayout.MFLAGS, (byte) header.mflags());
    }

    private void writePorts(int port, int tlsPort, int primaryOffset, int secondaryOffset) {
        boolean tlsPortIsPrimary = tlsCluster.getAsBoolean();
        packet.putShort(primaryOffset, (short) (tlsPortIsPrimary ? tlsPort : port));
        packet.putShort(secondaryOffset, (short) (tlsPortIsPrimary ? port : tlsPort));
    }

    private void write(Gossip gossip) {
        packet.putShort(PacketLayout.COUNT, (short) gossip.size());
        int offset = PacketLayout.DATA;
        for (int i = 0, size = gossip.size(); i < size; i++) {
            var entry = gossip.told(i);
            write(gossip.told(i).node(), offset);
            packet.putInt(offset + PacketLayout.ENTRY_PING, (int) gossip.pingSentSeconds(i));
            packet.putInt(offset + PacketLayout.ENTRY_PONG, (int) gossip.pongReceivedSeconds(i));
            writeIp(entry.ip(), offset + PacketLayout.ENTRY_IP);
            writePorts(
                    entry.port(),
                    entry.tlsPort(),
                    offset + PacketLayout.ENTRY_PORT,
                    offset + PacketLayout.ENTRY_OTHER_PORT);
            packet.putShort(offset + PacketLayout.ENTRY_BUS_PORT, (short) entry.busPort());
            packet.putShort(offset + PacketLayout.ENTRY_FLAGS, (short) entry.flags());
            offset += PacketLayout.ENTRY_BYTES;
        }
    }

    private void write(Extensions extensions, int entryCount) {
        int count = 0;
        int offset = PacketLayout.DATA + entryCount * PacketLayout.ENTRY_BYTES;
        if (!extensions.hostname().isEmpty()) {
            offset = writeText(PacketLayout.HOSTNAME, extensions.hostname(), offset);
            count++;
        }
        if (!extensions.zone().isEmpty()) {
            offset = writeText(PacketLayout.ZONE, extensions.zone(), offset);
            count++;
        }
        if (!extensions.nodename().isEmpty()) {
            offset = writeText(PacketLayout.NODENAME, extensions.nodename(), offset);
            count++;
        }
        for (var forgotten : extensions.forgotten()) {
            int dataOffset = begin(PacketLayout.FORGOTTEN, PacketLayout.FORGOTTEN_BYTES, offset);
            write(forgotten.node(), dataOffset);
            packet.putLong(dataOffset + PacketLayout.ID_BYTES, forgotten.ttlSeconds());
            offset = dataOffset + PacketLayout.FORGOTTEN_BYTES;
            count++;
        }
        if (extensions.shardId() != null) {
            write(
                    extensions.shardId(),
                    begin(PacketLayout.SHARD_ID, PacketLayout.ID_BYTES, offset));
            count++;
        }
        if (count == 0) return;
        packet.putShort(PacketLayout.EXTENSIONS, (short) count);
        packet.put(
                PacketLayout.MFLAGS,
                (byte) (packet.get(PacketLayout.MFLAGS) | PacketLayout.HAS_EXTENSIONS));
    }

    private int writeText(int type, String text, int offset) {
        var bytes = encode(text);
        int length = PacketLayout.align8(bytes.length + 1);
        int dataOffset = begin(type, length, offset);
        packet.put(dataOffset, bytes);
        return dataOffset + length;
    }

    /// Writes an extension's header and returns the offset of its data.
    private int begin(int type, int length, int offset) {
        packet.putInt(offset, PacketLayout.EXTENSION_DATA + length);
        packet.putShort(offset + PacketLayout.EXTENSION_TYPE, (short) type);
        return offset + PacketLayout.EXTENSION_DATA;
    }

    private void write(BusMessage.Update update) {
        packet.putLong(PacketLayout.DATA, update.configEpoch());
        write(update.node(), PacketLayout.DATA + Long.BYTES);
        update.slots()
                .copyTo(packet.array(), PacketLayout.DATA + Long.BYTES + PacketLayout.ID_BYTES);
    }

    private void write(Payload channel, Payload message) {
        int dataOffset = PacketLayout.DATA + PacketLayout.PUBLISH_HEADER_BYTES;
        packet.putInt(PacketLayout.DATA, channel.bytes().length);
        packet.putInt(PacketLayout.DATA + Integer.BYTES, message.bytes().length);
        packet.put(dataOffset, channel.bytes());
        packet.put(dataOffset + channel.bytes().length, message.bytes());
    }

    private void write(BusMessage.Module module) {
        packet.putLong(PacketLayout.DATA, module.module());
        packet.putInt(
                PacketLayout.DATA + PacketLayout.MODULE_LENGTH, module.payload().bytes().length);
        packet.put(PacketLayout.DATA + PacketLayout.MODULE_TYPE, (byte) module.kind());
        packet.put(PacketLayout.DATA + PacketLayout.MODULE_DATA, module.payload().bytes());
    }

    private void write(@Nullable NodeId id, int offset) {
        if (id != null) writeAscii(id.hex(), offset, PacketLayout.ID_BYTES);
    }

    private void writeIp(String ip, int offset) {
        writeAscii(ip, offset, PacketLayout.IP_BYTES - 1);
    }

    private void writeAscii(String text, int offset, int maxLength) {
        for (int i = 0, end = Math.min(text.length(), maxLength); i < end; i++) {
            packet.put(offset + i, (byte) text.charAt(i));
        }
    }

    /// Encodes a name with one byte per character, as it was read from redis.conf.
    private static byte[] encode(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
