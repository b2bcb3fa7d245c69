package hearsay.gossip.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.bus.BusMessage.Type;
import hearsay.gossip.bus.Extensions;
import hearsay.gossip.bus.Gossip;
import hearsay.gossip.bus.GossipEntry;
import hearsay.gossip.bus.Header;
import hearsay.gossip.model.NodeFlags;
import hearsay.gossip.model.NodeId;
import hearsay.gossip.model.SlotSet;
import hearsay.gossip.wire.PacketReader.MalformedPacketException;
import hearsay.tiers.Randomized;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Cluster bus packets")
@Randomized
class PacketTest {

    private static final NodeId ID = new NodeId("a".repeat(40));

    private final PacketReader reader = new PacketReader();
    private final PacketWriter writer = new PacketWriter();

    @ParameterizedTest(name = "{0}")
    @EnumSource
    @DisplayName("14, 15: packets captured from redis-server round-trip byte for byte")
    void round_trips_captured_packets_byte_for_byte(Type type) throws MalformedPacketException {
        var packet = CapturedPackets.of(type);
        assertThat(PacketReader.length(ByteBuffer.wrap(packet), 0)).isEqualTo(packet.length);
        var message = reader.read(ByteBuffer.wrap(packet));
        assertThat(message.type()).isEqualTo(type);
        assertThat(PacketWriter.length(message)).isEqualTo(packet.length);
        assertThat(encode(message)).isEqualTo(packet);
    }

    @Test
    void decodes_fields_of_captured_packets() throws MalformedPacketException {
        var ping = (BusMessage.Ping) reader.read(ByteBuffer.wrap(CapturedPackets.of(Type.PING)));
        assertThat(ping.extensions().hostname()).matches("host-\\d\\.example\\.com");
        assertThat(ping.extensions().nodename()).matches("node-\\d");
        assertThat(ping.extensions().shardId()).isNotNull();
        assertThat(ping.gossip()).isNotEmpty().allMatch(entry -> entry.ip().equals("127.0.0.1"));
        assertThat(ping.header().slots().size()).isBetween(5461, 5462);
        var pong = (BusMessage.Pong) reader.read(ByteBuffer.wrap(CapturedPackets.of(Type.PONG)));
        assertThat(pong.extensions().forgotten())
                .singleElement()
                .satisfies(forgotten -> assertThat(forgotten.ttlSeconds()).isBetween(50L, 60L));
    }

    @Test
    void round_trips_ipv6_both_ports_and_nofailover_flag() throws MalformedPacketException {
        var entry =
                new GossipEntry(ID, 5, 6, "2001:db8::7:1", 7001, 7101, 17001, NodeFlags.REPLICA);
        var header =
                new Header(
                        ID,
                        7,
                        6,
                        5,
                        SlotSet.of(0, 9, 16383),
                        new NodeId("b".repeat(40)),
                        "2001:db8:85a3:8d3:1319:8a2e:370:7348",
                        7000,
                        7100,
                        17000,
                        NodeFlags.REPLICA | NodeFlags.NOFAILOVER,
                        false,
                        Header.FORCEACK);
        var forgotten = List.of(new Extensions.Forgotten(ID, 59), new Extensions.Forgotten(ID, 1));
        var ping =
                new BusMessage.Ping(
                        header,
                        Gossip.of(List.of(entry)),
                        new Extensions("", "eight-ch", null, forgotten));
        assertThat(reader.read(writer.write(ping))).isEqualTo(ping);
    }

    @Test
    void encodes_small_packet_correctly_after_large_one() throws MalformedPacketException {
        var small = reader.read(ByteBuffer.wrap(CapturedPackets.of(Type.VOTE)));
        var large =
                new BusMessage.Publish(small.header(), randomPayload(10), randomPayload(1_000_000));
        assertThat(reader.read(writer.write(large))).isEqualTo(large);
        assertThat(encode(small)).isEqualTo(CapturedPackets.of(Type.VOTE));
    }

    private static hearsay.gossip.bus.Payload randomPayload(int length) {
        var bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return new hearsay.gossip.bus.Payload(bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2255, -1})
    void length_is_unsigned_and_zero_if_below_header_size(int length) {
        var packet =
                ByteBuffer.wrap(CapturedPackets.of(Type.VOTE)).putInt(PacketLayout.LENGTH, length);
        long expected = length == -1 ? 0xFFFFFFFFL : 0;
        assertThat(PacketReader.length(packet, 0)).isEqualTo(expected);
    }

    @Test
    void rejects_unknown_version_or_type() {
        var version2 =
                ByteBuffer.wrap(CapturedPackets.of(Type.PING))
                        .putShort(PacketLayout.VERSION, (short) 2);
        assertThatThrownBy(() -> reader.read(version2)).hasMessage("version 2");
        var unknown =
                ByteBuffer.wrap(CapturedPackets.of(Type.VOTE))
                        .putShort(PacketLayout.TYPE, (short) 11);
        assertThatThrownBy(() -> reader.read(unknown))
                .hasMessage("Received unknown packet type: 11");
    }

    @Test
    void rejects_packets_shorter_than_declared_contents() {
        var ping =
                ByteBuffer.wrap(CapturedPackets.of(Type.PING))
                        .putShort(PacketLayout.COUNT, (short) -1);
        assertThatThrownBy(() -> reader.read(ping)).isInstanceOf(MalformedPacketException.class);
        var publish =
                ByteBuffer.wrap(CapturedPackets.of(Type.PUBLISH)).putInt(PacketLayout.DATA, -9);
        assertThatThrownBy(() -> reader.read(publish))
                .hasMessageStartingWith("Received invalid publish packet of length");
    }

    @Test
    void fuzzed_packets_are_rejected_or_round_trip() throws MalformedPacketException {
        var packets = new CapturedPackets(new SplittableRandom(42));
        int parsed = 0;
        for (int i = 0; i < CapturedPackets.ITERATIONS; i++) {
            var packet = i % 4 == 0 ? packets.random() : packets.nextMutated();
            BusMessage message;
            try {
                message = reader.read(packet);
            } catch (MalformedPacketException _) {
                continue;
            }
            parsed++;
            assertThat(reader.read(writer.write(message))).isEqualTo(message);
        }
        assertThat(parsed)
                .isBetween(CapturedPackets.ITERATIONS / 20, CapturedPackets.ITERATIONS * 3 / 4);
    }

    private byte[] encode(BusMessage message) {
        var packet = writer.write(message);
        return Arrays.copyOf(packet.array(), packet.limit());
    }
}
