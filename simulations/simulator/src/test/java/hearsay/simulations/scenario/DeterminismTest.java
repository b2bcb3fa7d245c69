package hearsay.simulations.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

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
}
