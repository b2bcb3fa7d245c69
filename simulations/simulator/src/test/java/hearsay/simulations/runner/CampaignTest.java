package hearsay.simulations.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A campaign")
class CampaignTest {

    @Test
    void completed_returns_seeds_finished_so_far() throws Exception {
        var campaigns = new ArrayList<Campaign>();
        var completedSnapshots = new ArrayList<List<Long>>();
        var campaign =
                new Campaign(
                        new LocalSeedRunner(
                                seed -> {
                                    completedSnapshots.add(seeds(campaigns.getFirst().completed()));
                                    throw new IllegalStateException("no world is needed");
                                },
                                1),
                        new SeedRange(7, 9));
        campaigns.add(campaign);

        assertThat(seeds(campaign.run(summary -> {}))).containsExactly(7L, 8L, 9L);
        assertThat(completedSnapshots).containsExactly(List.of(), List.of(7L), List.of(7L, 8L));
    }

    private static List<Long> seeds(List<SeedResult> summaries) {
        return summaries.stream().map(SeedResult::seed).toList();
    }
}
