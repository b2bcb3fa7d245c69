package hearsay.simulations.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.tiers.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands as a user would, on two loopback addresses that the agents treat as two
/// machines.
@DisplayName("hearsay host")
@Soak
class HostsIT {

    private static final String SCENARIO =
            """
            about = "A master crashes and restarts."
            lasts = 6s
            settles = 10s
            world { masters = 3, replicas = 1, node-timeout = 1s }
            workloads = [{ kind = counters, clients = 2, rate = 50 }]
            faults = [{ at = 2s, crash = any 1 masters, for = 2s }]
            """;

    private final Path directory;
    private final CliProcesses commands;

    HostsIT(@TempDir Path directory) {
        this.directory = directory;
        commands = new CliProcesses(directory);
    }

    @AfterEach
    void stopAgents() throws InterruptedException {
        commands.close();
    }

    @Test
    void distributed_campaign_report_matches_local_run() throws Exception {
        Path scenario = Files.writeString(directory.resolve("short.conf"), SCENARIO);
        int port = FreePorts.reserveRange(2);
        commands.startOnOneCore("first", "host", "--bind", "127.0.0.3", "--port", "" + port);
        List<String> secondArgs = new ArrayList<>(List.of("host"));
        secondArgs.addAll(List.of(commands.awaitJoinArgs("first")));
        secondArgs.addAll(List.of("--bind", "127.0.0.4", "--port", "" + port));
        commands.startOnOneCore("second", secondArgs.toArray(String[]::new));
        commands.awaitText("first", "Host b has come, at 127.0.0.4:" + port);

        var localRun = commands.start("alone", "sim", scenario.toString(), "--seeds", "4");
        assertThat(localRun.waitFor()).isZero();
        var distributedRun =
                commands.start(
                        "together", "sim", scenario.toString(), "--seeds", "4", "--on", "hosts");
        assertThat(distributedRun.waitFor()).as(commands.output("together")).isZero();
        assertThat(outputWithoutTiming("together")).isEqualTo(outputWithoutTiming("alone"));
    }

    /// Returns a command's output without the elapsed time.
    private String outputWithoutTiming(String name) throws IOException {
        String text = Files.readString(directory.resolve(name + ".txt"));
        return text.replaceFirst(" runs in .* per second", "");
    }
}
