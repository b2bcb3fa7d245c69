package hearsay.simulations.claims.calibrate;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.launcher.command.CommandLines;
import hearsay.tiers.ExternalTools;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

class CalibrateCommandIT {

    @Test
    void calibration_prints_a_rate_for_each_step() {
        ExternalTools.require("redis-server");
        var output = new StringWriter();
        var writer = new PrintWriter(output, true);

        int exitCode =
                CommandLines.of(new CalibrateCommand())
                        .setOut(writer)
                        .setErr(writer)
                        .execute("--size=10mb", "--runs=1", "--port=" + FreePorts.reserve());

        assertThat(output.toString())
                .containsPattern(
                        "--rates fork=\\d+mb,snapshot=\\d+mb,transfer=\\d+mb,load=\\d+mb,free=\\d+mb");
        assertThat(exitCode).isZero();
    }
}
