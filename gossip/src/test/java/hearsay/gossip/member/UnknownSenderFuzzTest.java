package hearsay.gossip.member;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.gossip.bus.BusMessage;
import hearsay.gossip.wire.CapturedPackets;
import hearsay.gossip.wire.PacketReader;
import hearsay.gossip.wire.PacketReader.MalformedPacketException;
import hearsay.tiers.Randomized;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

@Randomized
class UnknownSenderFuzzTest {

    /// MEET is excluded because it is the one packet that adds an unknown sender, as a node in
    /// handshake.
    @Test
    void non_meet_packets_from_unknown_senders_leave_view_unchanged() {
        var fixture = new MemberFixture();
        fixture.distributeSlots(fixture.addPeers(3));
        fixture.on(new Event.LinkAccepted(-99, "10.0.0.99", "10.0.0.100"));
        var before = fixture.member.nodes(false);
        var packets = new CapturedPackets(new SplittableRandom(7));
        var reader = new PacketReader();
        int delivered = 0;
        for (int i = 0; i < CapturedPackets.ITERATIONS; i++) {
            try {
                var message = reader.read(packets.nextMutated());
                if (message instanceof BusMessage.Meet) continue;
                fixture.on(new Event.Received(-99, message));
                delivered++;
            } catch (MalformedPacketException _) {
                continue;
            }
        }
        assertThat(delivered).isPositive();
        assertThat(fixture.member.nodes(false)).isEqualTo(before);
    }
}
