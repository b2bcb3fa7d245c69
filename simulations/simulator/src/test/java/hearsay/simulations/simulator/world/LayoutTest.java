package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The layout of a world on machines and zones")
class LayoutTest {

    @Test
    void places_replica_on_different_machine_than_master() {
        assertThat(layout(3, 1, 3)).isEqualTo("1 2 3 2 3 1");
    }

    @Test
    void uses_one_machine_per_node_by_default() {
        assertThat(layout(3, 1, 0)).isEqualTo("1 2 3 4 5 6");
    }

    @Test
    void spreads_shards_evenly_across_zones() {
        assertThat(layout(3, 1, 0, "a", "b", "c")).isEqualTo("1a 2b 3c 4b 5c 6a");
        assertThat(layout(4, 1, 0, "a", "b")).isEqualTo("1a 2b 3a 4b 5b 6a 7b 8a");
        assertThat(layout(3, 2, 6, "a", "b", "c")).isEqualTo("1a 2b 3c 5b 6c 4a 6c 1a 2b");
    }

    @Test
    void places_one_sentinel_on_each_machine() {
        var plan =
                WorldPlan.ofSentinels(2, SentinelPlan.of(3, Duration.ofSeconds(2)))
                        .withLayout(new Layout(3, List.of(), Optional.empty()));

        assertThat(formatLocations(plan)).isEqualTo("1 2 3 1 2 3");
    }

    private static String layout(int masters, int replicas, int machines, String... zones) {
        return formatLocations(
                WorldPlan.of(masters, replicas, Duration.ofSeconds(2))
                        .withLayout(new Layout(machines, List.of(zones), Optional.empty())));
    }

    private static String formatLocations(WorldPlan plan) {
        return plan.locations().values().stream()
                .map(location -> location.machine() + location.zone())
                .collect(Collectors.joining(" "));
    }
}
