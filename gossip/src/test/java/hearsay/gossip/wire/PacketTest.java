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
import hearsay.gossip.wire.PacketReader.Malformed;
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

@DisplayName("Packets of the cluster bus")
@Randomized
class PacketTest {

    private static final NodeId ID = new NodeId("a".repeat(40));

    private final PacketReader reader = new PacketReader();
    private final PacketWriter writer = new PacketWriter();

    @ParameterizedTest(name = "{0}")
    @EnumSource
    @DisplayName("14, 15: what redis-server sent is read, and written again to the byte")
    void packets_of_redis_server_are_written_again_to_the_byte(Type type) throws Malformed {
        var packet = CapturedPackets.of(type);
        assertThat(PacketReader.length(ByteBuffer.wrap(packet), 0)).isEqualTo(packet.length);
        var message = reader.read(ByteBuffer.wrap(packet));
        assertThat(message.type()).isEqualTo(type);
        assertThat(PacketWriter.length(message)).isEqualTo(packet.length);
        assertThat(bytes(message)).isEqualTo(packet);
    }

    @Test
    void packets_of_redis_server_are_understood() throws Malformed {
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
    void packets_carry_ipv6_addresses_both_ports_and_the_nofailover_flag() throws Malformed {
        var other =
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
                        Gossip.of(List.of(other)),
                        new Extensions("", "eight-ch", null, forgotten));
        assertThat(reader.read(writer.write(ping))).isEqualTo(ping);
    }

    @Test
    void a_packet_after_a_large_one_is_no_larger_than_needed() throws Malformed {
        var small = reader.read(ByteBuffer.wrap(CapturedPackets.of(Type.VOTE)));
        var large = new BusMessage.Publish(small.header(), payload(10), payload(1_000_000));
        assertThat(reader.read(writer.write(large))).isEqualTo(large);
        assertThat(bytes(small)).isEqualTo(CapturedPackets.of(Type.VOTE));
    }

    private static hearsay.gossip.bus.Payload payload(int length) {
        var bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return new hearsay.gossip.bus.Payload(bytes);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2255, -1})
    void an_impossible_packet_length_is_not_believed(int length) {
        var packet =
                ByteBuffer.wrap(CapturedPackets.of(Type.VOTE)).putInt(PacketLayout.LENGTH, length);
        long believed = length == -1 ? 0xFFFFFFFFL : 0;
        assertThat(PacketReader.length(packet, 0)).isEqualTo(believed);
    }

    @Test
    void packets_of_another_version_or_an_unknown_type_are_refused() {
        var later =
                ByteBuffer.wrap(CapturedPackets.of(Type.PING))
                        .putShort(PacketLayout.VERSION, (short) 2);
        assertThatThrownBy(() -> reader.read(later)).hasMessage("version 2");
        var unknown =
                ByteBuffer.wrap(CapturedPackets.of(Type.VOTE))
                        .putShort(PacketLayout.TYPE, (short) 11);
        assertThatThrownBy(() -> reader.read(unknown))
                .hasMessage("Received unknown packet type: 11");
    }

    @Test
    void packets_that_are_too_short_for_their_entries_are_refused() {
        var ping =
                ByteBuffer.wrap(CapturedPackets.of(Type.PING))
                        .putShort(PacketLayout.COUNT, (short) -1);
        assertThatThrownBy(() -> reader.read(ping)).isInstanceOf(Malformed.class);
        var publish =
                ByteBuffer.wrap(CapturedPackets.of(Type.PUBLISH)).putInt(PacketLayout.DATA, -9);
        assertThatThrownBy(() -> reader.read(publish))
                .hasMessageStartingWith("Received invalid publish packet of length");
    }

    @Test
    void random_packets_are_read_or_refused_and_can_be_written_again() throws Malformed {
        var packets = new CapturedPackets(new SplittableRandom(42));
        int understood = 0;
        for (int i = 0; i < CapturedPackets.TRIES; i++) {
            var packet = i % 4 == 0 ? packets.random() : packets.mutated();
            BusMessage message;
            try {
                message = reader.read(packet);
            } catch (Malformed refused) {
                continue;
            }
            understood++;
            assertThat(reader.read(writer.write(message))).isEqualTo(message);
        }
        assertThat(understood).isBetween(CapturedPackets.TRIES / 20, CapturedPackets.TRIES * 3 / 4);
    }

    private byte[] bytes(BusMessage message) {
        var packet = writer.write(message);
        return Arrays.copyOf(packet.array(), packet.limit());
    }
}
