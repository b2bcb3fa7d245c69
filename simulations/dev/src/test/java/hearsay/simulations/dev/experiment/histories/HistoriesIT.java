package hearsay.simulations.dev.experiment.histories;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.host.FreePorts;
import hearsay.simulations.dev.experiment.DevCommand;
import hearsay.tiers.ExternalTools;
import hearsay.tiers.Soak;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// A small sample of what `hearsay dev histories --runs 200` checks.
@Execution(ExecutionMode.CONCURRENT)
@DisplayName("The same history on redis-servers and on Hearsay JVMs")
class HistoriesIT {

    private static final int PORT = FreePorts.reserveRangeWithBuses(20);

    private static final int SENTINEL_BASE_PORT = FreePorts.reserveRangeWithBuses(20);

    @Test
    @Soak
    void cluster_state_matches_redis_after_each_step() {
        ExternalTools.require("redis-server");
        assertThat(
                        run(
                                PORT,
                                "--schedule",
                                "kill 0, start 0, cut 1, failover 4, mend 1, move 5 slots from 3298 to 2",
                                "--node-timeout",
                                "2000"))
                .contains("1 histories: 0 with a difference")
                .endsWith("exit 0");
    }

    @Test
    @Soak
    void sentinel_state_matches_redis_after_each_step() {
        ExternalTools.require("redis-sentinel");
        assertThat(
                        run(
                                SENTINEL_BASE_PORT,
                                "--sentinels",
                                "--schedule",
                                "kill 0, failover by sentinel 1"))
                .contains("1 histories: 0 with a difference")
                .endsWith("exit 0");
    }

    /// The example of `docs/guides/compare-histories.md`.
    @Test
    @Soak
    void cluster_state_matches_redis_in_virtual_time() {
        ExternalTools.require("redis-server");
        assertThat(run(PORT, "--on", "virtual", "--schedule", "kill 0, start 0"))
                .contains("1 histories: 0 with a difference")
                .endsWith("exit 0");
    }

    @Test
    void rejects_unknown_step_with_an_example() {
        assertThat(run(PORT, "--schedule", "kill 0, dance 1"))
                .contains("'dance 1' is not a valid step", "failover 3 force")
                .endsWith("exit 2");
        assertThat(run(PORT, "--sentinels", "--schedule", "kill 0, failover 1"))
                .contains("'failover 1' is not a valid step", "failover by sentinel 0")
                .endsWith("exit 2");
    }

    private static String run(int port, String... extraArgs) {
        var output = new StringWriter();
        var commandLine = DevCommand.commandLine();
        commandLine.setOut(new PrintWriter(output, true)).setErr(new PrintWriter(output, true));
        var args = new ArrayList<>(List.of("dev", "histories"));
        args.addAll(List.of("--port", Integer.toString(port)));
        args.addAll(List.of(extraArgs));
        int exitCode = commandLine.execute(args.toArray(String[]::new));
        return output + "exit " + exitCode;
    }
}
