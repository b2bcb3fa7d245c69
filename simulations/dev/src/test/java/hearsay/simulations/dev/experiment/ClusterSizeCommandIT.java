package hearsay.simulations.dev.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.simulations.simulator.world.WorldPlan;
import hearsay.tiers.ComputeOnly;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@DisplayName("An idle cluster")
@ComputeOnly
class ClusterSizeCommandIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    @Test
    void large_cluster_pings_less_often_than_specified() {
        var plan = WorldPlan.of(20, 1, TIMEOUT);
        var cost = GossipCostCommand.TrafficCounter.of(plan, 1);
        double specifiedPingRate =
                plan.nodeCount() * (plan.nodeCount() - 1) / (TIMEOUT.toSeconds() / 2.0);
        assertThat(cost.pingCount / cost.seconds)
                .isBetween(specifiedPingRate / 10, specifiedPingRate);
        assertThat(cost.packetCount).isBetween(2 * cost.pingCount - 40, 2 * cost.pingCount + 40);
        assertThat(cost.byteCount / cost.packetCount).isGreaterThan(2256);
    }

    /// A header is 2,256 bytes and a gossip entry is 104.
    @Test
    void heartbeat_size_includes_ten_gossip_entries_at_100_nodes() {
        var cost = GossipCostCommand.TrafficCounter.of(WorldPlan.of(50, 1, TIMEOUT), 1);
        assertThat(cost.byteCount / cost.packetCount).isGreaterThanOrEqualTo(2256 + 10 * 104);
    }

    @Test
    void replica_change_propagates_to_all_nodes() {
        var propagation = GossipPropagation.of(WorldPlan.of(10, 1, TIMEOUT), 1);
        assertThat(propagation.medianNanosToHalf())
                .isPositive()
                .isLessThan(propagation.medianNanosToAll());
        assertThat(propagation.maxNanosToAll())
                .isFinite()
                .isGreaterThanOrEqualTo(propagation.medianNanosToAll());
    }

    @Test
    void table_has_one_row_per_cluster_size() {
        var out = new StringWriter();
        var commandLine = new CommandLine(new GossipCostCommand()).setOut(new PrintWriter(out));
        assertThat(commandLine.execute("--nodes", "6,8", "--node-timeout", "2000")).isZero();
        assertThat(out.toString()).containsPattern("\n6 .*\n8 ");
    }
}
