package hearsay.simulations.simulator.world.binary;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerLogTest {

    @ParameterizedTest
    @CsvSource({
        "POSIX clock_gettime, false",
        "ARM CNTVCT @ 1000 ticks/us, false",
        "X86 TSC @ 1000.01 ticks/us, false",
        "ARM CNTVCT @ 24 ticks/us, true",
        "X86 TSC @ 2445.30 ticks/us, true"
    })
    void hardware_clock_is_accepted_only_at_the_simulated_frequency(String clock, boolean isWrong) {
        assertThat(ServerLog.reportsWrongClock("monotonic clock: " + clock)).isEqualTo(isWrong);
    }
}
