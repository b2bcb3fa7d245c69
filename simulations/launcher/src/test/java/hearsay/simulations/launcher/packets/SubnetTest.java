package hearsay.simulations.launcher.packets;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A cluster's subnet")
class SubnetTest {

    private static final Subnet SUBNET = new Subnet(7);

    /// Returns an IPv4 header with these two addresses.
    private static byte[] packet(String sender, String receiver) {
        return HexFormat.of().parseHex("450000140000400040060000" + sender + receiver);
    }

    @Test
    void routes_packet_by_last_destination_octet() {
        assertThat(SUBNET.destination(packet("0ac90702", "0ac907fe"), 20, 2)).isEqualTo(254);
    }

    @Test
    void drops_packet_addressed_outside_subnet() {
        assertThat(SUBNET.destination(packet("0ac90702", "0ac90803"), 20, 2))
                .isEqualTo(Subnet.NO_HOST);
    }

    @Test
    void drops_packet_with_forged_source() {
        byte[] packet = packet("0ac90702", "0ac90703");
        assertThat(SUBNET.destination(packet, 20, 4)).isEqualTo(Subnet.NO_HOST);
        assertThat(SUBNET.destination(packet("c0000202", "0ac90703"), 20, 1))
                .isEqualTo(Subnet.NO_HOST);
    }

    @Test
    void detects_overlapping_networks() {
        assertThat(SUBNET.overlaps(0x0ac90700, 0xffffff00)).isTrue();
        assertThat(SUBNET.overlaps(0x0a000000, 0xff000000)).isTrue();
        assertThat(SUBNET.overlaps(0x0ac90780, 0xffffff80)).isTrue();
        assertThat(SUBNET.overlaps(0x0ac90800, 0xffffff00)).isFalse();
    }
}
