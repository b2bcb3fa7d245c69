package hearsay.simulations.dev.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.simulator.world.WorldPlan;
import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A cluster in which many masters crash at once")
class MassFailureRecoveryTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    @Test
    void recovers_if_majority_of_masters_survives() {
        var recovery =
                new MassFailureRecovery(
                        WorldPlan.of(7, 1, TIMEOUT),
                        3,
                        ServerVersion.REDIS_7_2_11,
                        1,
                        Duration.ZERO);
        recovery.run(_ -> {});
        assertThat(recovery.secondsSinceSuspicion()).isPositive();
        assertThat(recovery.recoverySeconds())
                .isFinite()
                .isGreaterThan(2 + recovery.secondsSinceSuspicion());
    }

    @Test
    void never_recovers_without_majority_of_masters() {
        var recovery =
                new MassFailureRecovery(
                        WorldPlan.of(5, 1, TIMEOUT),
                        3,
                        ServerVersion.REDIS_7_2_11,
                        1,
                        Duration.ZERO);
        var progress = new ArrayList<String>();
        recovery.run(progress::add);
        assertThat(progress.getLast())
                .endsWith(
                        "no master was flagged FAIL, which needs reports from 3 masters within"
                                + " 4.0 s; one node had 2 at most");
        assertThat(MassFailureRecovery.formatSeconds(recovery.recoverySeconds()))
                .isEqualTo("never");
        assertThat(MassFailureRecovery.formatSeconds(recovery.secondsSinceSuspicion()))
                .isEqualTo("never");
    }
}
