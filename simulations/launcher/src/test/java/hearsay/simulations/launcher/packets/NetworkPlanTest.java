package hearsay.simulations.launcher.packets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.simulations.console.CommandFailedException;
import hearsay.simulations.faults.fault.Latency;
import hearsay.simulations.launcher.program.ProcessIdentity;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The relay's network plan file")
class NetworkPlanTest {

    private static final NetworkPlan TWO_NODES =
            new NetworkPlan(new Subnet(3)).withNode(7000).withNode(7001);

    private static final DirectedLink LINK = new DirectedLink(7000, 7001);

    @Test
    void round_trips_through_text_format() {
        PacketConditions slow =
                PacketConditions.NONE.withLoss(0.01).withLatency(Latency.parse("about 5ms 0.5"));
        NetworkPlan plan =
                TWO_NODES
                        .with(new ProcessIdentity(4711, 1_732_096_000_123L))
                        .with(new TreeMap<>(Map.of(LINK, slow.withCut(true))));

        assertThat(plan.lines())
                .containsExactly(
                        "hearsay 1",
                        "network 3",
                        "relay 4711 1732096000123",
                        "node 7000 2",
                        "node 7001 3",
                        "way 7000 7001 cut 0.01 about 5ms 0.5");
        assertThat(NetworkPlan.parse(plan.lines())).isEqualTo(plan);
    }

    @Test
    void removing_node_clears_its_links_and_frees_its_address() {
        NetworkPlan plan =
                TWO_NODES.with(new TreeMap<>(Map.of(LINK, PacketConditions.NONE.withCut(true))));

        NetworkPlan updated = plan.withoutNode(7000).withNode(7002);

        assertThat(updated.links()).isEmpty();
        assertThat(updated.addressOf(7002)).isEqualTo("10.201.3.2");
        assertThat(updated.addressOf(7001)).isEqualTo("10.201.3.3");
    }

    @Test
    void supports_at_most_253_nodes() {
        var plan = new NetworkPlan(new Subnet(0));
        for (int port = 7000; port < 7253; port++) plan = plan.withNode(port);
        NetworkPlan full = plan;
        assertThatThrownBy(() -> full.withNode(7253))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("at most 253 nodes");
    }

    @Test
    void parse_error_quotes_invalid_line() {
        assertThatThrownBy(() -> NetworkPlan.parse(List.of("hearsay 1", "node 7000")))
                .hasMessageContaining("'node 7000'");
    }
}
