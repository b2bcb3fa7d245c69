package hearsay.simulations.observer.protocol;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Header;
import hearsay.gossip.model.NodeFlags;
import hearsay.simulations.faults.fault.MessageType;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A decoded message of the cluster bus, of Sentinel or of replication.
public record ProtocolMessage(MessageType type, Map<String, String> fields) {

    private static final String HEADER_FIELDS = "epoch config-epoch offset role master slots state";

    /// Matches the end of one argument of a command, and captures the next.
    private static final String ARGUMENT = "\r\n\\$\\d+\r\n([^\r]*)";

    private static final Pattern COMMAND =
            Pattern.compile(
                    "(?i)\\*\\d\r\n\\$\\d\r\n(publish|sentinel|psync|replconf|slaveof|replicaof)((?:"
                            + ARGUMENT
                            + "){2,5})");
    private static final Pattern DOWN_REPLY =
            Pattern.compile("\\*3\r\n:([01])" + ARGUMENT + "\r\n:(\\d+)\r");
    private static final Pattern RESTORE =
            Pattern.compile("\\$(?:7\r\nRESTORE|14\r\nRESTORE-ASKING)\r\n");

    /// Leaves out the acknowledgements, the settings, and what a master tells only its replicas.
    private static final Pattern SYNCSLOTS =
            Pattern.compile("(?i)\r\nSYNCSLOTS\r\n\\$\\d+\r\n(?!ACK|CAPA|CONF|FINISH)([\\w-]+)\r");

    private static final int HELLO_FIELD_COUNT = 8;
    private static final int LIGHT_FLAG = 0x8000;
    private static final int LIGHT_TYPE_OFFSET = 12;
    private static final int LIGHT_PAYLOAD_OFFSET = 24;

    /// Returns the names of the fields of a type. The [Wiretap] adds the last two.
    public static List<String> fieldsOf(MessageType type) {
        String names =
                switch (type) {
                    case PING, PONG, MEET ->
                            HEADER_FIELDS
                                    + " paused gossip-count gossip suspected failed forgotten hostname";
                    case FAIL -> "about epoch";
                    case PUBLISH, PUBLISHSHARD -> "channel message";
                    case AUTH_REQ -> HEADER_FIELDS + " forced";
                    case AUTH_ACK, MFSTART, MODULE -> HEADER_FIELDS;
                    case UPDATE -> "about config-epoch slots epoch";
                    case HELLO -> "master config-epoch epoch name";
                    case DOWN_QUERY, LEADER_REQ -> "epoch master";
                    case DOWN_REPLY -> "down";
                    case LEADER_ACK -> "leader epoch down";
                    case REPLICAOF -> "master";
                    case PSYNC, FULLRESYNC -> "offset replication-id";
                    case CONTINUE -> "replication-id";
                    case REPL_ACK -> "offset";
                    case SNAPSHOT -> "diskless";
                    case SYNCSLOTS -> "subcommand";
                    case DUAL_CHANNEL, SNAPSHOT_END, RESTORE -> "";
                };
        return List.of((names + " connection held").strip().split(" "));
    }

    /// @param values in the order of [#fieldsOf]
    static ProtocolMessage create(MessageType type, Object... values) {
        List<String> names = fieldsOf(type);
        Map<String, String> fields = new LinkedHashMap<>();
        for (int i = 0; i < values.length; i++) fields.put(names.get(i), values[i].toString());
        return new ProtocolMessage(type, fields);
    }

    public static ProtocolMessage of(BusMessage message) {
        var type = MessageType.of(message.type());
        Header header = message.header();
        return switch (message) {
            case BusMessage.Heartbeat beat ->
                    withHeader(
                            message,
                            FieldType.format(header.has(Header.PAUSED)),
                            beat.gossip().size(),
                            nodesWith(0, beat),
                            nodesWith(NodeFlags.PFAIL, beat),
                            nodesWith(NodeFlags.FAIL, beat),
                            FieldType.format(
                                    beat.extensions().forgotten().stream()
                                            .map(each -> each.node().hex())),
                            beat.extensions().hostname());
            case BusMessage.Fail fail -> create(type, fail.failing(), header.currentEpoch());
            case BusMessage.Publish publish -> create(type, publish.channel(), publish.message());
            case BusMessage.PublishShard publish ->
                    create(type, publish.channel(), publish.message());
            case BusMessage.Update update ->
                    create(
                            type,
                            update.node(),
                            update.configEpoch(),
                            FieldType.format(update.slots()),
                            header.currentEpoch());
            case BusMessage.VoteRequest _ ->
                    withHeader(message, FieldType.format(header.has(Header.FORCEACK)));
            default -> withHeader(message);
        };
    }

    /// Decodes the short form in which Valkey sends publications; the result is empty for any other
    /// packet.
    public static List<ProtocolMessage> ofLightPacket(byte[] packet) {
        if (packet.length < LIGHT_PAYLOAD_OFFSET) return List.of();
        var bytes = ByteBuffer.wrap(packet);
        int code = Short.toUnsignedInt(bytes.getShort(LIGHT_TYPE_OFFSET)) - LIGHT_FLAG;
        int channelLength = bytes.getInt(LIGHT_PAYLOAD_OFFSET - 2 * Integer.BYTES);
        int messageOffset = LIGHT_PAYLOAD_OFFSET + channelLength;
        return Stream.of(BusMessage.Type.PUBLISH, BusMessage.Type.PUBLISH_SHARD)
                .filter(type -> type.code() == code)
                .map(type ->
                        create(
                                MessageType.of(type),
                                new String(
                                        packet,
                                        LIGHT_PAYLOAD_OFFSET,
                                        channelLength,
                                        StandardCharsets.UTF_8),
                                new String(
                                        packet,
                                        messageOffset,
                                        packet.length - messageOffset,
                                        StandardCharsets.UTF_8)))
                .toList();
    }

    private static ProtocolMessage withHeader(BusMessage message, Object... further) {
        Header header = message.header();
        Stream<Object> values =
                Stream.of(
                        header.currentEpoch(),
                        header.configEpoch(),
                        header.offset(),
                        (header.flags() & NodeFlags.MASTER) != 0 ? "master" : "replica",
                        FieldType.format(Stream.ofNullable(header.master())),
                        FieldType.format(header.slots()),
                        header.stateOk() ? "ok" : "fail");
        return create(
                MessageType.of(message.type()),
                Stream.concat(values, Stream.of(further)).toArray());
    }

    private static String nodesWith(int flags, BusMessage.Heartbeat heartbeat) {
        return FieldType.format(
                heartbeat.gossip().stream()
                        .filter(entry -> (entry.flags() & flags) == flags)
                        .map(GossipEntry::node));
    }

    /// Finds the messages in one write to a stream. Servers write each of them in one piece, so a
    /// tap can begin in the middle of a connection. [SyncDecoder] finds the replies to PSYNC.
    ///
    /// @param isOutbound whether the writer has opened the connection
    public static List<ProtocolMessage> findIn(String text, boolean isOutbound) {
        List<ProtocolMessage> found = new ArrayList<>();
        if (isOutbound) {
            COMMAND.matcher(text)
                    .results()
                    .map(match -> (match.group(1) + match.group(2)).split("\r\n\\$\\d+\r\n", -1))
                    .flatMap(words -> Stream.ofNullable(ofCommand(words)))
                    .forEach(found::add);
            if (RESTORE.matcher(text).find()) found.add(create(MessageType.RESTORE));
        } else {
            DOWN_REPLY.matcher(text).results().forEach(reply -> found.add(ofDownReply(reply)));
        }
        SYNCSLOTS
                .matcher(text)
                .results()
                .map(match -> match.group(1).toLowerCase(Locale.ROOT))
                // The target of a migration repeats ESTABLISH to its replicas.
                .filter(name -> isOutbound || !name.equals("establish"))
                .forEach(name -> found.add(create(MessageType.SYNCSLOTS, name)));
        return found;
    }

    private static ProtocolMessage ofDownReply(MatchResult reply) {
        String down = FieldType.format(reply.group(1).equals("1"));
        return reply.group(2).equals("*")
                ? create(MessageType.DOWN_REPLY, down)
                : create(MessageType.LEADER_ACK, reply.group(2), reply.group(3), down);
    }

    private static @Nullable ProtocolMessage ofCommand(String[] words) {
        String first = words[1].toLowerCase(Locale.ROOT);
        return switch (words[0].toLowerCase(Locale.ROOT)) {
            case "psync" -> create(MessageType.PSYNC, words[2], words[1]);
            case "replconf" -> first.equals("ack") ? create(MessageType.REPL_ACK, words[2]) : null;
            case "publish" -> {
                String[] hello = words[2].split(",", -1);
                yield first.equals("__sentinel__:hello") && hello.length == HELLO_FIELD_COUNT
                        ? create(MessageType.HELLO, hello[6], hello[7], hello[3], hello[4])
                        : null;
            }
            case "sentinel" ->
                    first.endsWith("-down-by-addr") && words.length == 6
                            ? create(
                                    words[5].equals("*")
                                            ? MessageType.DOWN_QUERY
                                            : MessageType.LEADER_REQ,
                                    words[4],
                                    words[3])
                            : null;
            default ->
                    create(MessageType.REPLICAOF, first.equals("no") ? FieldType.NONE : words[2]);
        };
    }
}
