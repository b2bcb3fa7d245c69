package hearsay.simulations.simulator.run.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScenarioSubjectTest {

    @Test
    void every_scenario_has_exactly_one_subject() {
        assertThat(
                        Stream.of(ScenarioSubject.values())
                                .flatMap(subject -> subject.scenarios().stream()))
                .as("the name patterns in ScenarioSubject")
                .containsExactlyInAnyOrderElementsOf(ScenarioCatalogue.names());
    }
}
