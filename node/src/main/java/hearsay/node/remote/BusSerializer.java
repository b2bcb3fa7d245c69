package hearsay.node.remote;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import akka.serialization.ByteBufferSerializer;
import akka.serialization.SerializerWithStringManifest;
import hearsay.node.remote.LinkMessage.Accepted;
import hearsay.node.remote.LinkMessage.Ack;
import hearsay.node.remote.LinkMessage.Closed;
import hearsay.node.remote.LinkMessage.ConnectionId;
import hearsay.node.remote.LinkMessage.Envelope;
import hearsay.node.remote.LinkMessage.Fragment;
import hearsay.node.remote.LinkMessage.Open;
import hearsay.node.remote.LinkMessage.Refused;
import hearsay.node.remote.LinkMessage.Unreadable;
import hearsay.node.remote.WireReader.MalformedException;
import java.nio.ByteBuffer;

/// Serializes the messages between bus endpoints: a version byte, then the message. The manifest is
/// one letter that identifies the message type.
///
/// Deserialization never throws. Malformed bytes become [Unreadable], which the endpoint counts and
/// drops; an exception would log one line for every message from a foreign sender.
public final class BusSerializer extends SerializerWithStringManifest
        implements ByteBufferSerializer {

    /// The serializer ID. IDs below 40 are reserved by Akka.
    public static final int IDENTIFIER = 16384;

    /// The wire format version, to be incremented on every layout change. Other versions are
    /// rejected, because all nodes of a cluster run the same build.
    static final int VERSION = 5;

    private static final String OPEN = "O";
    private static final String ACCEPTED = "A";
    private static final String REFUSED = "R";
    private static final String CLOSED = "C";
    private static final String ENVELOPE = "M";
    private static final String FRAGMENT = "P";
    private static final String ACK = "T";

    private final ActorRefResolver resolver;

    /// Called by Akka through reflection. Serializers exist only in the classic API.
    public BusSerializer(ExtendedActorSystem system) {
        resolver = ActorRefResolver.get(Adapter.toTyped(system));
    }

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object message) {
        return switch ((LinkMessage) message) {
            case Open _ -> OPEN;
            case Accepted _ -> ACCEPTED;
            case Refused _ -> REFUSED;
            case Closed _ -> CLOSED;
            case Envelope _ -> ENVELOPE;
            case Fragment _ -> FRAGMENT;
            case Ack _ -> ACK;
            case Unreadable _ ->
                    throw new IllegalArgumentException("not a bus message: " + message);
        };
    }

    @Override
    public byte[] toBinary(Object message) {
        return write((LinkMessage) message).toBytes();
    }

    @Override
    public void toBinary(Object message, ByteBuffer buffer) {
        write((LinkMessage) message).copyTo(buffer);
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
        return fromBinary(ByteBuffer.wrap(bytes), manifest);
    }

    @Override
    public Object fromBinary(ByteBuffer buffer, String manifest) {
        try {
            var in = new WireReader(buffer);
            int version = in.readByte();
            if (version != VERSION)
                throw new MalformedException("unsupported bus version " + version);
            LinkMessage message = read(in, manifest);
            in.expectEnd();
            return message;
        } catch (MalformedException e) {
            return new Unreadable(String.valueOf(e.getMessage()));
        }
    }

    private WireWriter write(LinkMessage message) {
        return switch (message) {
            case Open open ->
                    newWriter(128, open.connection())
                            .writeVarint(open.port())
                            .writeString(serializeRef(open.opener()));
            case Accepted accepted ->
                    newWriter(128, accepted.connection())
                            .writeString(serializeRef(accepted.acceptor()));
            case Refused refused -> newWriter(32, refused.connection());
            case Closed closed ->
                    newWriter(32, closed.connection()).writeBoolean(closed.fromOpener());
            case Envelope envelope -> {
                var out = newWriter(512, envelope.connection());
                out.writeBoolean(envelope.fromOpener()).writeVarint(envelope.number());
                BusCodec.write(envelope.message(), out);
                yield out.writeString(serializeRef(envelope.replyTo()));
            }
            case Fragment fragment ->
                    newWriter(fragment.bytes().length + 160, fragment.connection())
                            .writeBoolean(fragment.fromOpener())
                            .writeVarint(fragment.number())
                            .writeBoolean(fragment.last())
                            .writeSizedBytes(fragment.bytes())
                            .writeString(serializeRef(fragment.replyTo()));
            case Ack ack ->
                    newWriter(32, ack.connection())
                            .writeBoolean(ack.fromOpener())
                            .writeVarint(ack.number());
            case Unreadable _ ->
                    throw new IllegalArgumentException("not a bus message: " + message);
        };
    }

    private static WireWriter newWriter(int expectedSize, ConnectionId connection) {
        return new WireWriter(expectedSize)
                .writeByte(VERSION)
                .writeFixedLong(connection.incarnation())
                .writeVarint(connection.number());
    }

    private LinkMessage read(WireReader in, String manifest) throws MalformedException {
        var connection = new ConnectionId(in.readFixedLong(), in.readVarint());
        return switch (manifest) {
            case OPEN -> new Open(connection, (int) in.readVarint(), readRef(in));
            case ACCEPTED -> new Accepted(connection, readRef(in));
            case REFUSED -> new Refused(connection);
            case CLOSED -> new Closed(connection, in.readBoolean());
            case ENVELOPE ->
                    new Envelope(
                            connection,
                            in.readBoolean(),
                            in.readVarint(),
                            BusCodec.read(in),
                            readRef(in));
            case FRAGMENT ->
                    new Fragment(
                            connection,
                            in.readBoolean(),
                            in.readVarint(),
                            in.readBoolean(),
                            in.readSizedBytes(),
                            readRef(in));
            case ACK -> new Ack(connection, in.readBoolean(), in.readVarint());
            default -> throw new MalformedException("unknown message kind " + manifest);
        };
    }

    private String serializeRef(ActorRef<LinkMessage> endpoint) {
        return resolver.toSerializationFormat(endpoint);
    }

    private ActorRef<LinkMessage> readRef(WireReader in) throws MalformedException {
        String path = in.readString();
        try {
            return resolver.resolveActorRef(path);
        } catch (IllegalArgumentException _) {
            throw new MalformedException("invalid actor path");
        }
    }
}
