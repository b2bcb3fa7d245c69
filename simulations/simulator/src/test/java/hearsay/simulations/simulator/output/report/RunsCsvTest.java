package hearsay.simulations.simulator.output.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RunsCsvTest {

    @Test
    void text_cannot_become_a_formula() {
        assertThat(Stream.of("=1+1", " @a", "-1+a", "a;=1", "-1.5", "5s").map(RunsCsv::escape))
                .containsExactly("'=1+1", "' @a", "'-1+a", "\"a;=1\"", "-1.5", "5s");
    }
}
