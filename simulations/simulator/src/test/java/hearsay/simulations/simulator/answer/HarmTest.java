package hearsay.simulations.simulator.answer;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.Harm.Kind;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HarmTest {
    @ParameterizedTest
    @CsvSource({"2, SYNC_LOOP", "200, LOST_WRITES"})
    void size_of_a_loss_decides_its_rank(int lostCount, Kind first) {
        var harms = Stream.of(Kind.LOST_WRITES.of(lostCount, ""), Kind.SYNC_LOOP.of(0, ""));

        assertThat(Harm.worstOfEach(harms).getFirst().kind()).isEqualTo(first);
    }
}
