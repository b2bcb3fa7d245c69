package hearsay.simulations.dev.experiment.compare;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.tiers.ComputeOnly;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Randomized;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/// A short version of the comparison in docs/results/real-servers.md.
@ComputeOnly
@Randomized
@Timeout(900)
class CatalogueCommandIT {
    private static final int SCALE = Integer.getInteger("hearsay.draw.scale", 1);

    @ParameterizedTest
    @ValueSource(strings = {"redis-7.2", "valkey-9.1"})
    void exact_model_is_not_safer_than_its_binary(String version) {
        var _ = ExternalTools.require("cc");
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);
        String server = ExternalTools.requireServer(version).toString();
        String count = Integer.toString(4 * SCALE);

        new CommandLine(new CatalogueCommand())
                .setOut(writer)
                .setErr(writer)
                .execute("--draw", count, "--seeds", "3", "--seed", "1", "--server", server);

        assertThat(output.toString()).contains("0 are refused. In 0, the simulation is safer");
    }
}
