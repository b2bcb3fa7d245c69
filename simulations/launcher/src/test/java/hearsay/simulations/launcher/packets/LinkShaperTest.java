package hearsay.simulations.launcher.packets;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.faults.fault.Latency;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The link from one node to another")
class LinkShaperTest {

    private static final long NANOS_PER_MILLI = 1_000_000;

    private static LinkShaper newShaper(PacketConditions conditions) {
        return new LinkShaper(conditions, RandomGenerator.of("L64X128MixRandom"));
    }

    @Test
    void delays_packets_without_reordering() {
        LinkShaper shaper =
                newShaper(PacketConditions.NONE.withLatency(Latency.parse("1ms..50ms")));
        long lastArrival = 0;
        for (long now = 0; now < 1000 * NANOS_PER_MILLI; now += NANOS_PER_MILLI) {
            long arrival = shaper.arrivalNanos(now);
            assertThat(arrival)
                    .isGreaterThanOrEqualTo(Math.max(lastArrival, now + NANOS_PER_MILLI))
                    .isLessThanOrEqualTo(now + 50 * NANOS_PER_MILLI);
            lastArrival = arrival;
        }
    }

    @Test
    void drops_configured_fraction_of_packets() {
        LinkShaper shaper = newShaper(PacketConditions.NONE.withLoss(0.1));
        int lost = 0;
        for (int i = 0; i < 100_000; i++) if (shaper.arrivalNanos(i) == LinkShaper.NEVER) lost++;
        // The range allows ten standard deviations.
        assertThat(lost).isBetween(9_000, 11_000);
    }

    @Test
    void cut_link_drops_packets() {
        assertThat(newShaper(PacketConditions.NONE.withCut(true)).arrivalNanos(0))
                .isEqualTo(LinkShaper.NEVER);
    }
}
