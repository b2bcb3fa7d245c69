package hearsay.simulations.virtual;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.run.RunCommand;
import hearsay.simulations.virtual.ExperimentContractIT.Case;
import hearsay.tiers.ExternalTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The part of [ExperimentContractIT] that runs on real processes, and needs the cores to itself.
class RealTimeContractIT {

    @ParameterizedTest
    @EnumSource(names = {"PASSING", "OVER_LIMIT", "FAILED_STEP"})
    void run_and_its_resumption(Case input, @TempDir Path directory) throws IOException {
        var _ = ExternalTools.require("redis-server");
        Path out = directory.resolve("out");
        Path page = directory.resolve("page.html");
        Object[] arguments = {
            ExperimentContractIT.writeFor(input, directory),
            "--on=redis-server",
            "--runs=2",
            "--parallel=2",
            "--port",
            FreePorts.reserveRangeWithBuses(12),
            "--out",
            out,
            "--report",
            page,
            "--resume"
        };

        for (boolean isResumed : List.of(false, true)) {
            var output = CommandOutput.of(new RunCommand(), arguments);

            ExperimentContractIT.assertOutput(input, output);
            ExperimentContractIT.assertOutcome(input, CommandOutput.readFigures(out));
            ExperimentContractIT.assertOutcome(input, CommandOutput.readPage(page));
            assertThat(output.text().contains("Reusing 2 runs")).isEqualTo(isResumed);
        }
    }
}
