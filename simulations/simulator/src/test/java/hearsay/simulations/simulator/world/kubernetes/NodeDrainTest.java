package hearsay.simulations.simulator.world.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.world.kubernetes.NodeDrain.Effect;
import hearsay.simulations.simulator.world.kubernetes.NodeDrain.Event;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeDrainTest {

    @Test
    void the_next_machine_starts_when_all_pods_of_one_are_gone() {
        var drain = new NodeDrain(List.of(List.of(1, 2), List.of(3)), 1);
        assertThat(drain.on(new Event.Started()))
                .containsExactly(
                        new Effect.Evict(1, Duration.ZERO), new Effect.Evict(2, Duration.ZERO));
        assertThat(drain.on(new Event.EvictionRefused(2)))
                .containsExactly(new Effect.Evict(2, Duration.ofSeconds(5)));
        assertThat(drain.on(new Event.PodRemoved(1))).isEmpty();
        assertThat(drain.on(new Event.PodRemoved(2)))
                .containsExactly(new Effect.Evict(3, Duration.ZERO));
    }

    @Test
    void a_drain_is_complete_when_the_replacements_of_its_pods_are_ready() {
        var drain = new NodeDrain(List.of(List.of(1, 2)), 1);
        assertThat(drain.on(new Event.Started())).hasSize(2);
        assertThat(drain.on(new Event.PodReady(2))).isEmpty();
        assertThat(drain.on(new Event.PodRemoved(1))).isEmpty();
        assertThat(drain.on(new Event.PodRemoved(2))).isEmpty();
        assertThat(drain.on(new Event.PodReady(1))).isEmpty();
        assertThat(drain.on(new Event.PodReady(2))).containsExactly(new Effect.ReportComplete());
    }

    @ParameterizedTest
    @CsvSource({
        "MAX_UNAVAILABLE, 1, 6, true,  true",
        "MAX_UNAVAILABLE, 1, 5, true,  false",
        "MAX_UNAVAILABLE, 1, 5, false, true",
        "MAX_UNAVAILABLE, 1, 4, false, false",
        "MAX_UNAVAILABLE, 0, 6, true,  false",
        "MIN_AVAILABLE,   4, 5, true,  true",
        "MIN_AVAILABLE,   4, 4, true,  false"
    })
    void a_budget_of_six_pods_decides_an_eviction(
            DisruptionBudget.Limit limit,
            int pods,
            int healthy,
            boolean isHealthy,
            boolean allowed) {
        var budget = new DisruptionBudget(limit, pods, DisruptionBudget.Scope.ALL);
        assertThat(budget.allowsEviction(6, healthy, isHealthy)).isEqualTo(allowed);
    }
}
