package hearsay.simulations.dev.experiment.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class GossipCommandIT {

    private final StringWriter output = new StringWriter();

    @Test
    void measures_every_metric_in_both_heartbeat_modes() {
        assertThat(run("--on=virtual --masters=5 --runs=4 --seeds=2 --node-timeout=2000")).isZero();
        assertThat(output.toString())
                .containsPattern("pings per node and second +virtual, heartbeats = exact +2 ")
                .containsPattern("half know of a change after, s +\\D+ 8 +0\\.\\d+ ")
                .containsPattern("crash to FAIL, s +\\D+ 8 +[23]\\.\\d+ ")
                .containsPattern("crash to promotion, s +\\D+ 8 +[34]\\.\\d+ ")
                .containsPattern("heartbeats = fast +8 .* [+-]\\d+\\.\\d %");
    }

    @Test
    void rejects_more_crashes_than_masters() {
        assertThat(run("--on=virtual --masters=5 --runs=6")).isNotZero();
        assertThat(output.toString()).contains("--runs must be at most 5");
    }

    private int run(String arguments) {
        var writer = new PrintWriter(output, true);
        return new CommandLine(new GossipCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(writer)
                .setErr(writer)
                .execute(arguments.split(" ", -1));
    }
}
