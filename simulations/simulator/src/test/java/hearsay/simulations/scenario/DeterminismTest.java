package hearsay.simulations.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.world.ProcessBehavior;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The seed determines the whole history")
class DeterminismTest {

    /// Scenarios that together cover the cluster, Sentinel, disks, resharding and worker threads.
    static final List<String> SAMPLE_SCENARIOS =
            List.of("kill-master", "sentinel-failover", "aof-everysec-crash", "reshard", "lock");

    @Test
    void different_seeds_give_different_hashes() {
        var scenario = ScenarioCatalogue.scenario("kill-master");
        assertThat(ScenarioRun.of(scenario, 1).hashText())
                .isNotEqualTo(ScenarioRun.of(scenario, 2).hashText());
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill-master", "pause-master", "aof-everysec-crash", "reshard"})
    void history_is_the_same_through_akkas_mailbox_as_through_the_bypass(String name) {
        var scenario = ScenarioCatalogue.scenario(name);
        assertThat(
                        ScenarioRun.of(scenario, 1, ProcessBehavior.DEFAULT.withAkkaMailbox())
                                .hashText())
                .isEqualTo(ScenarioRun.of(scenario, 1).hashText());
    }
}
