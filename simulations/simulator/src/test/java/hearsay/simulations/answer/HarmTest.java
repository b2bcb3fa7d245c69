package hearsay.simulations.answer;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.answer.Harm.Kind;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HarmTest {
    @ParameterizedTest
    @CsvSource({"2, SYNC_LOOP", "200, LOST_WRITES"})
    void size_of_a_loss_decides_its_rank(int lostCount, Kind first) {
        var harms =
                Stream.of(
                        new Harm(Kind.LOST_WRITES, "writes were lost", lostCount),
                        new Harm(Kind.SYNC_LOOP, "a replica loops", 0));

        assertThat(Harm.worstOfEach(harms).getFirst().kind()).isEqualTo(first);
    }
}
