package hearsay.simulations.dev.experiment.reviewcheck;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.dev.experiment.DevCommand;
import hearsay.tiers.Soak;
import hearsay.tiers.StoredData;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

@Soak
class ReviewExperimentIT {

    private static final int PORT = FreePorts.reserveRangeWithBuses(6);

    @Test
    void fatal_machine_loss_matches_between_simulation_and_redis() {
        Path file = StoredData.path("places/6dde047e/cluster-nodes.txt");
        var output = new StringWriter();
        int exitCode =
                DevCommand.commandLine()
                        .setOut(new PrintWriter(output))
                        .execute(
                                "dev",
                                "review",
                                file.toString(),
                                "--node-timeout=2000",
                                "--runs=1",
                                "--seeds=5",
                                "--port=" + PORT,
                                "--timeout=180");

        assertThat(output.toString())
                .contains("machine 10.2.0.3, run 1 of 1: never")
                .containsPattern("machine 10.2.0.1 +1 +[0-9.]+ s +[0-9.]+ s")
                .contains("The same failures are fatal in both.");
        assertThat(exitCode).isZero();
    }
}
