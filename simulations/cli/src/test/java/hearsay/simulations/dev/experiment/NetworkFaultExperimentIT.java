package hearsay.simulations.dev.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.Launcher;
import hearsay.simulations.launcher.packets.NetworkPrivileges;
import hearsay.tiers.ExternalTools;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("hearsay run --on network")
class NetworkFaultExperimentIT {

    private static final int PORT = FreePorts.reserveRangeWithBuses(6);

    private static final String SCENARIO =
            """
            about = "A redis-server is cut off in a slow network that loses packets."
            lasts = 12s
            settles = 60s
            world { node-timeout = 1s, network { latency = 20ms, loss = 1% } }
            workloads = [{ kind = counters, rate = 20, clients = 2 }]
            faults = [
              { at = 1s, isolate = master of slot 0, for = 9s }
              { at = 2s, delay = master of slot 16383, latency = 40ms, for = 2s }
            ]
            """;

    @TempDir private Path directory = Path.of("");

    @BeforeAll
    static void requireNetworkPrivileges() {
        Optional<String> missing = NetworkPrivileges.missingPrerequisite();
        if (missing.isPresent()) throw ExternalTools.skipOrFail(missing.orElseThrow());
        ExternalTools.require("redis-server");
    }

    @Test
    void injects_partitions_delay_and_loss_between_redis_servers() throws Exception {
        Path file = Files.writeString(directory.resolve("packets.conf"), SCENARIO);
        var output = new StringWriter();
        var commandLine = Launcher.commandLine();
        commandLine.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));

        int exitCode =
                commandLine.execute(
                        "run", file.toString(), "--on", "network", "--all", "--port", "" + PORT);

        assertThat(output.toString())
                .contains(
                        "cut off: " + PORT + " | " + (PORT + 1), "packets take 40ms, " + (PORT + 2))
                .containsPattern(
                        "[0-9]+ invariants held; [0-9]+ were not exercised; 3 were not observable; failover")
                .containsPattern("latency median +(([4-9][0-9]|[0-9]{3}) ms|[0-9.]+ s)");
        assertThat(exitCode).isZero();
    }
}
