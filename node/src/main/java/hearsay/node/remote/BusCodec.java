package hearsay.node.remote;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Type;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Header;
import hearsay.node.remote.WireReader.MalformedException;
import java.util.ArrayList;

/// Encodes cluster bus packets with Redis' fields in Redis' order, but more compactly than Redis'
/// 2256-byte header and 104 bytes per gossip entry. The layout is a type byte, the header, then the
/// type's payload.
final class BusCodec {

    private static final int MAX_PORT = 65535;

    /// Minimum encoded entry sizes: a format byte and 20 bytes for the node ID, plus at least one
    /// byte for each other field.
    private static final int MIN_GOSSIP_ENTRY_BYTES = 28, MIN_FORGOTTEN_BYTES = 22;

    private BusCodec() {}

    /// Returns an upper bound on a message's encoded size in bytes.
    static long estimateSize(BusMessage message) {
        long size = 2300 + message.header().ip().length() * 3L;
        return switch (message) {
            case BusMessage.Publish publish ->
                    size + publish.channel().bytes().length + publish.message().bytes().length;
            case BusMessage.PublishShard publish ->
                    size + publish.channel().bytes().length + publish.message().bytes().length;
            case BusMessage.Update _ -> size + 2200;
            case BusMessage.Heartbeat heartbeat -> size + estimateSize(heartbeat);
            case BusMessage.Fail _ -> size + 50;
            case BusMessage.VoteRequest _ -> size;
            case BusMessage.Vote _ -> size;
            case BusMessage.ManualFailoverStart _ -> size;
            case BusMessage.Module module -> size + module.payload().bytes().length;
        };
    }

    private static long estimateSize(BusMessage.Heartbeat heartbeat) {
        long size = 0;
        for (var entry : heartbeat.gossip()) size += 100 + entry.ip().length() * 3L;
        Extensions extensions = heartbeat.extensions();
        size +=
                100
                        + (extensions.hostname().length()
                                        + extensions.nodename().length()
                                        + extensions.zone().length())
                                * 3L;
        return size + extensions.forgotten().size() * 60L;
    }

    static void write(BusMessage message, WireWriter out) {
        out.writeByte(message.type().code());
        write(message.header(), out);
        switch (message) {
            case BusMessage.Heartbeat heartbeat -> {
                write(heartbeat.gossip(), out);
                write(heartbeat.extensions(), out);
            }
            case BusMessage.Fail fail -> out.writeNodeId(fail.failing());
            case BusMessage.Publish publish ->
                    out.writePayload(publish.channel()).writePayload(publish.message());
            case BusMessage.PublishShard publish ->
                    out.writePayload(publish.channel()).writePayload(publish.message());
            case BusMessage.Update update ->
                    out.writeNodeId(update.node())
                            .writeVarint(update.configEpoch())
                            .writeSlots(update.slots());
            case BusMessage.VoteRequest _ -> {}
            case BusMessage.Vote _ -> {}
            case BusMessage.ManualFailoverStart _ -> {}
            case BusMessage.Module module ->
                    out.writeFixedLong(module.module())
                            .writeByte(module.kind())
                            .writePayload(module.payload());
        }
    }

    static BusMessage read(WireReader in) throws MalformedException {
        Type type = typeForCode(in.readByte());
        Header header = readHeader(in);
        return switch (type) {
            case PING -> new BusMessage.Ping(header, gossip(in), readExtensions(in));
            case PONG -> new BusMessage.Pong(header, gossip(in), readExtensions(in));
            case MEET -> new BusMessage.Meet(header, gossip(in), readExtensions(in));
            case FAIL -> new BusMessage.Fail(header, in.readNodeId());
            case PUBLISH -> new BusMessage.Publish(header, in.readPayload(), in.readPayload());
            case VOTE_REQUEST -> new BusMessage.VoteRequest(header);
            case VOTE -> new BusMessage.Vote(header);
            case UPDATE ->
                    new BusMessage.Update(header, in.readNodeId(), in.readVarint(), in.readSlots());
            case MANUAL_FAILOVER_START -> new BusMessage.ManualFailoverStart(header);
            case PUBLISH_SHARD ->
                    new BusMessage.PublishShard(header, in.readPayload(), in.readPayload());
            case MODULE ->
                    new BusMessage.Module(
                            header, in.readFixedLong(), in.readByte(), in.readPayload());
        };
    }

    private static Type typeForCode(int code) throws MalformedException {
        for (Type type : Type.values()) if (type.code() == code) return type;
        throw new MalformedException("unknown packet type " + code);
    }

    private static void write(Header header, WireWriter out) {
        out.writeNodeId(header.sender())
                .writeVarint(header.currentEpoch())
                .writeVarint(header.configEpoch())
                .writeVarint(header.offset())
                .writeSlots(header.slots())
                .writeNodeId(header.master())
                .writeString(header.ip())
                .writeVarint(header.port())
                .writeVarint(header.tlsPort())
                .writeVarint(header.busPort())
                .writeVarint(header.flags())
                .writeBoolean(header.stateOk())
                .writeByte(header.mflags());
    }

    private static Header readHeader(WireReader in) throws MalformedException {
        return new Header(
                in.readNodeId(),
                in.readVarint(),
                in.readVarint(),
                in.readVarint(),
                in.readSlots(),
                in.readNullableNodeId(),
                in.readString(),
                in.readVarint(MAX_PORT),
                in.readVarint(MAX_PORT),
                in.readVarint(MAX_PORT),
                in.readVarint(0xFFFF),
                in.readBoolean(),
                in.readByte());
    }

    private static void write(Gossip gossip, WireWriter out) {
        out.writeVarint(gossip.size());
        for (var entry : gossip) {
            out.writeNodeId(entry.node())
                    .writeVarint(entry.pingSentSeconds())
                    .writeVarint(entry.pongReceivedSeconds())
                    .writeString(entry.ip())
                    .writeVarint(entry.port())
                    .writeVarint(entry.tlsPort())
                    .writeVarint(entry.busPort())
                    .writeVarint(entry.flags());
        }
    }

    private static Gossip gossip(WireReader in) throws MalformedException {
        int count = in.readCount(MIN_GOSSIP_ENTRY_BYTES);
        var gossip = new Gossip(count);
        for (int i = 0; i < count; i++) {
            gossip.tell(
                    new GossipEntry(
                            in.readNodeId(),
                            in.readSeconds(),
                            in.readSeconds(),
                            in.readString(),
                            in.readVarint(MAX_PORT),
                            in.readVarint(MAX_PORT),
                            in.readVarint(MAX_PORT),
                            in.readVarint(0xFFFF)));
        }
        return gossip;
    }

    private static void write(Extensions extensions, WireWriter out) {
        out.writeString(extensions.hostname())
                .writeString(extensions.nodename())
                .writeString(extensions.zone())
                .writeNodeId(extensions.shardId());
        out.writeVarint(extensions.forgotten().size());
        for (var forgotten : extensions.forgotten()) {
            out.writeNodeId(forgotten.node()).writeVarint(forgotten.ttlSeconds());
        }
    }

    private static Extensions readExtensions(WireReader in) throws MalformedException {
        String hostname = in.readString();
        String nodename = in.readString();
        String zone = in.readString();
        var shard = in.readNullableNodeId();
        int count = in.readCount(MIN_FORGOTTEN_BYTES);
        var forgotten = new ArrayList<Extensions.Forgotten>(count);
        for (int i = 0; i < count; i++) {
            forgotten.add(new Extensions.Forgotten(in.readNodeId(), in.readVarint()));
        }
        return new Extensions(hostname, nodename, shard, forgotten, zone);
    }
}
