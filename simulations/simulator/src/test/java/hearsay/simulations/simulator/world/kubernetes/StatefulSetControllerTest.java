package hearsay.simulations.simulator.world.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.run.QuickScenario;
import hearsay.simulations.simulator.world.kubernetes.StatefulSetController.Effect;
import hearsay.simulations.simulator.world.kubernetes.StatefulSetController.Event;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StatefulSetControllerTest {

    private static final long SECOND = 1_000_000_000;

    private static StatefulSetController controller(String settings) {
        String text = "about = test, world.kubernetes { " + settings + " }";
        var world = QuickScenario.read(text, "test.conf", new TreeMap<>()).world();
        return new StatefulSetController(world.platform().kubernetes().orElseThrow(), 3);
    }

    @Test
    void an_update_goes_down_from_the_highest_ordinal_and_waits_for_readiness() {
        var set = controller("");
        var effects = set.on(new Event.UpdateRequested(List.of(0, 1, 2)), 0);
        for (int pod = 2; pod >= 0; pod--) {
            assertThat(effects).containsExactly(new Effect.DeletePod(pod));
            assertThat(set.on(new Event.PodRemoved(pod), 0))
                    .containsExactly(new Effect.CreatePod(pod));
            assertThat(set.on(new Event.TimerFired(), 0)).isEmpty();
            effects = set.on(new Event.ReadinessChanged(pod, true), 0);
        }
        assertThat(effects).containsExactly(new Effect.ReportUpdateComplete());
    }

    @Test
    void an_update_waits_for_min_ready() {
        var set = controller("min-ready = 20s");
        set.on(new Event.UpdateRequested(List.of(0, 1, 2)), 0);
        set.on(new Event.PodRemoved(2), 0);
        assertThat(set.on(new Event.ReadinessChanged(2, true), SECOND))
                .containsExactly(new Effect.SetTimer(Duration.ofSeconds(20)));
        assertThat(set.on(new Event.TimerFired(), 20 * SECOND)).isEmpty();
        assertThat(set.on(new Event.TimerFired(), 21 * SECOND))
                .containsExactly(new Effect.DeletePod(1));
    }

    @Test
    void only_ordered_management_waits_for_a_lower_pod() {
        var ordered = controller("");
        ordered.on(new Event.ReadinessChanged(0, false), 0);
        assertThat(ordered.on(new Event.PodRemoved(2), 0)).isEmpty();
        assertThat(ordered.on(new Event.ReadinessChanged(0, true), 0))
                .containsExactly(new Effect.CreatePod(2));

        var parallel = controller("pod-management = parallel");
        parallel.on(new Event.ReadinessChanged(0, false), 0);
        assertThat(parallel.on(new Event.PodRemoved(2), 0))
                .containsExactly(new Effect.CreatePod(2));
    }
}
