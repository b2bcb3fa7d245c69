package hearsay.simulations.dev.experiment.histories;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.node.version.ServerVersion;
import hearsay.simulations.claims.plain.ServerProgram;
import hearsay.simulations.dev.experiment.histories.runner.HistoryKind;
import hearsay.simulations.dev.experiment.histories.servers.ServerSetup;
import hearsay.simulations.dev.experiment.histories.servers.VirtualServers;
import hearsay.tiers.ComputeOnly;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Runs histories in virtual time. The expected lines are those of the real servers.
@ComputeOnly
class VirtualHistoryIT {

    @Test
    void valkey_node_that_was_forgotten_while_down_sends_meet_and_redis_does_not()
            throws Exception {
        String schedule = "kill 3, forget 3, start 3";
        assertThat(lastOutput(ServerVersion.VALKEY_9_0_3, schedule))
                .anyMatch(line -> line.startsWith("[0, 1, 2, 3, 4, 5] state ok"));
        assertThat(lastOutput(ServerVersion.REDIS_7_2_11, schedule))
                .anyMatch(line -> line.startsWith("[0, 1, 2, 4, 5] state ok"));
    }

    @Test
    void valkey_replica_leaves_an_emptied_shard_without_acknowledging() throws Exception {
        assertThat(lastOutput(ServerVersion.VALKEY_9_0_3, "drain 1 to 2").getFirst())
                .endsWith("OK (error) NOREPLICAS Not enough good replicas to write.");
    }

    @Test
    void valkey_replica_keeps_open_slots_through_a_full_sync() throws Exception {
        String schedule = "pause 5, move 1 slots from 7365 to 2, kill 2, start 2, resume 5";
        assertThat(lastOutput(ServerVersion.VALKEY_9_0_3, schedule))
                .contains("open slots: [5] migrating {}, importing {7365=<1>}");
    }

    private static List<String> lastOutput(ServerVersion version, String schedule)
            throws Exception {
        var timeout = Duration.ofSeconds(1);
        var setup = new ServerSetup(List.of(new ServerProgram("", version.id(), version)), timeout);
        try (var side =
                new ClusterSide(new VirtualServers(setup), timeout, Duration.ofMinutes(1))) {
            return side.run(HistoryKind.CLUSTER.parse(schedule), 0).outputs().getLast();
        }
    }
}
