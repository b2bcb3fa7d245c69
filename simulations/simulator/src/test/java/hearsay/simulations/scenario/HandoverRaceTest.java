package hearsay.simulations.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.check.InvariantResult;
import org.junit.jupiter.api.Test;

/// The race at the handover of an atomic slot migration, valkey#2724, with the manual's seed.
class HandoverRaceTest {

    @Test
    void promoted_source_replica_takes_the_slots_back_without_their_keys() {
        var result = ScenarioRun.of(ScenarioCatalogue.scenario("atomic-migration-race"), 5);

        assertThat(result.verdicts())
                .filteredOn(InvariantResult.Violated.class::isInstance)
                .extracting(verdict -> verdict.invariant().name())
                .contains("acknowledged-writes");
    }
}
