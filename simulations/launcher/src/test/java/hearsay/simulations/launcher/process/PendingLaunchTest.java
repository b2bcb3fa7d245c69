package hearsay.simulations.launcher.process;

import static hearsay.simulations.launcher.process.PendingLaunch.withEnvironmentOptions;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PendingLaunchTest {

    @Test
    void environment_options_override_heap_options() {
        var heap = List.of("-Xmx2g", "-XX:+UseShenandoahGC");
        assertThat(withEnvironmentOptions(heap, " -XX:-UseShenandoahGC  -XX:+UseG1GC "))
                .containsExactly(
                        "-Xmx2g", "-XX:+UseShenandoahGC", "-XX:-UseShenandoahGC", "-XX:+UseG1GC");
        assertThat(withEnvironmentOptions(heap, null)).isEqualTo(heap);
        assertThat(withEnvironmentOptions(heap, " ")).isEqualTo(heap);
    }
}
