package hearsay.simulations.simulator.world.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class MemoryTimelineTest {

    private static final long SECOND = 1_000_000_000;

    @Test
    void a_short_peak_keeps_its_height_and_place_in_a_long_run() {
        var timeline = new MemoryTimeline("7000", OptionalLong.empty(), 0);
        for (long nanos = 0; nanos < 3000 * SECOND; nanos += SECOND / 10)
            timeline.add(nanos, new MemoryUse(10, 0, 0, 0, nanos == 100 * SECOND ? 5 : 0));

        assertThat(timeline.peakBetween(100 * SECOND, 101 * SECOND).total()).isEqualTo(15);
        assertThat(timeline.peakBetween(0, 95 * SECOND).total()).isEqualTo(10);
        assertThat(timeline.peakBetween(105 * SECOND, 4000 * SECOND).total()).isEqualTo(10);
    }
}
