package hearsay.simulations.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.sentinel.model.Milestone;
import hearsay.simulations.simulator.world.disk.DiskSpeed;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Checks that a Sentinel does not announce a vote before it is on disk (D7.67, D7.79).
final class SlowVoteTest {

    private static final long SECOND = 1_000_000_000;

    @Test
    void sentinel_does_not_send_vote_before_persisting_it() throws Exception {
        var plan = WorldPlan.ofSentinels(2, SentinelPlan.of(3, Duration.ofSeconds(2)));
        try (var world = new World(plan, 4)) {
            world.runFor(20 * SECOND);
            var slowSentinel = world.sentinels().getFirst();
            slowSentinel.disk().slowDown(new DiskSpeed(_ -> 20 * SECOND, 0));
            world.host(7000).crash();
            world.runFor(10 * SECOND);

            var file =
                    new String(
                            slowSentinel.disk().read(Host.SENTINEL_CONF), StandardCharsets.UTF_8);
            assertThat(file).doesNotContain("sentinel current-epoch 1");
            assertThat(world.reached())
                    .as("votes of the slow Sentinel")
                    .noneMatch(reached ->
                            reached.sentinel().equals(slowSentinel.name())
                                    && reached.milestone() instanceof Milestone.Voted)
                    .as("other Sentinels were elected")
                    .anyMatch(reached -> reached.milestone() instanceof Milestone.Elected);
        }
    }
}
