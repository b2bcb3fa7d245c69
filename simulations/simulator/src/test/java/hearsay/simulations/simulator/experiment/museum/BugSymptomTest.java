package hearsay.simulations.simulator.experiment.museum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import hearsay.simulations.simulator.judge.limit.Limit;
import org.junit.jupiter.api.Test;

class BugSymptomTest {

    @Test
    void rejects_unknown_metric_and_invariant_names() {
        assertThat(KnownBug.all()).isNotEmpty();
        assertThat(BugSymptom.parse("failovers < 1"))
                .isEqualTo(new BugSymptom.Threshold(Limit.parse("failovers < 1")));
        assertThatIllegalArgumentException().isThrownBy(() -> BugSymptom.parse("failowers < 1"));
        assertThatIllegalArgumentException().isThrownBy(() -> BugSymptom.parse("views-convrge"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new BehaviorTemplate("for {outtage}"));
    }
}
