package hearsay.simulations.simulator.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.answer.MetricExplanations;
import hearsay.simulations.simulator.answer.Verdict;
import hearsay.simulations.simulator.judge.invariant.InvariantResult;
import hearsay.simulations.simulator.judge.metric.MetricId;
import hearsay.simulations.simulator.run.scenario.Scenario;
import hearsay.simulations.simulator.run.syntax.ScenarioCatalogue;
import org.junit.jupiter.api.Test;

/// The race at the handover of an atomic slot migration, valkey#2724.
class HandoverRaceTest {
    private static final Scenario RACE = ScenarioCatalogue.scenario("atomic-migration-race");

    @Test
    void promoted_source_replica_takes_the_slots_back_without_their_keys() {
        var result = Races.find(RACE, run -> Verdict.of(run).exitCode() != 0);

        assertThat(result.verdicts())
                .filteredOn(InvariantResult.Violated.class::isInstance)
                .extracting(verdict -> verdict.invariant().name())
                .contains("acknowledged-writes");
    }

    @Test
    void failover_does_not_make_the_loss_of_a_moved_slot_count_as_held() {
        var result =
                Races.find(
                        RACE,
                        run ->
                                Verdict.of(run).exitCode() == 0
                                        && MetricId.LOST_WRITES.read(run.metrics()).seen() > 0);

        assertThat(result.verdicts())
                .filteredOn(verdict -> verdict.invariant().name().equals("acknowledged-writes"))
                .singleElement()
                .isInstanceOf(InvariantResult.NotObservable.class);
        assertThat(MetricExplanations.explain(MetricId.LOST_WRITES.of(1), result.verdicts()))
                .startsWith("cannot tell");
    }
}
