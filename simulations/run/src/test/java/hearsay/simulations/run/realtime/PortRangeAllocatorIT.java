package hearsay.simulations.run.realtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Ranges of free ports")
class PortRangeAllocatorIT {

    @Test
    void allocates_disjoint_ranges_from_high_first_port() {
        var allocator = new PortRangeAllocator(22_000);
        int firstRange = allocator.allocate(6);
        int secondRange = allocator.allocate(6);
        assertThat(firstRange).isGreaterThanOrEqualTo(22_000);
        assertThat(secondRange).isGreaterThanOrEqualTo(firstRange + 6);
    }
}
