package hearsay.simulations.claims.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.simulator.command.sim.ServerOption;
import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

@ComputeOnly
class ClaimOnRealServerIT {

    private static final String CLAIM =
            """
            about = "Does a replica take over?"
            claim {
              statement = "It does.", verdict = holds, scenario = %s
              decides = "failovers > 0", answer = "It does."
            }
            """;

    @BeforeAll
    static void requireTools() {
        Stream.of("cc", "redis-server").forEach(ExternalTools::require);
    }

    @Test
    void simulated_claim_is_decided() throws InterruptedException {
        assertThat(run("failover-time").isAsExpected()).isTrue();
    }

    @Test
    void claim_that_needs_the_model_is_refused_instead_of_run_on_it() {
        assertThatThrownBy(() -> run("large-data"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("only the model");
    }

    private static ClaimOutcome run(String scenario) throws InterruptedException {
        return new ClaimExperiment(
                        ClaimParser.parse(CLAIM.formatted(scenario), "R99.conf"),
                        ClaimScale.SMALLEST,
                        OptionalLong.empty(),
                        List.of(),
                        _ -> {})
                .on(List.of(ServerOption.find("redis-server")))
                .run();
    }
}
