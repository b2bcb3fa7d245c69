package hearsay.simulations.simulator.judge.limit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import hearsay.simulations.simulator.experiment.runner.SealedTypesModule;
import hearsay.simulations.simulator.judge.invariant.StandardMetrics;
import hearsay.simulations.simulator.judge.metric.Metric;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.judge.metric.Reading;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadingsTest {

    @ParameterizedTest
    @CsvSource({
        "< 5, HOLDS",
        "< 4, UNDECIDED",
        "<= 4, HOLDS",
        "< 2, FAILS",
        "<= 2, UNDECIDED",
        "> 1, HOLDS",
        "> 4, FAILS",
        "= 3, UNDECIDED",
        "= 2, UNDECIDED",
        "= 5, FAILS"
    })
    void bound_is_decided_only_by_the_whole_range(String bound, Judgement expected) {
        assertThat(Bound.parse("any " + bound).judge(Reading.between(2, 2, 4, "unsure")))
                .isEqualTo(expected);
    }

    @Test
    void missing_evidence_leaves_every_metric_unbounded_on_its_bad_side() {
        for (MetricId id : StandardMetrics.all()) {
            var others = EnumSet.complementOf(EnumSet.of(id.needs()));

            Reading reading = new Readings(List.of(id.of(7)), others).of(id);

            assertThat(reading.low()).as(id.name()).isEqualTo(id.isLowWorse() ? 0 : 7);
            assertThat(reading.high())
                    .as(id.name())
                    .isEqualTo(id.isLowWorse() ? 7 : Double.POSITIVE_INFINITY);
        }
    }

    @Test
    void readings_survive_a_journal() throws IOException {
        var json =
                JsonMapper.builder().addModules(new Jdk8Module(), new SealedTypesModule()).build();
        for (Reading reading :
                List.of(Reading.never(3), Reading.unmeasured(), Reading.notNeeded(2, "away"))) {
            Metric metric = MetricId.FAILOVER.of(reading);

            assertThat(json.readValue(json.writeValueAsString(metric), Metric.class))
                    .isEqualTo(metric);
        }
    }
}
